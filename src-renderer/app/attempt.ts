// Wraps calls that the user triggered, so that a failure is shown as a toast with the message for its code. Success shows nothing.

import { toasts } from '../components/toast.tsx';
import { describeFailure, failureOf } from './failures.ts';
import { go } from './places.ts';
import { currentTexts } from '../i18n/use-texts.ts';

/** Resolves to true if the call succeeded. Otherwise it shows a toast and resolves to false. */
export async function succeeds(call: Promise<unknown>): Promise<boolean> {
  return (await attempt(call.then(() => true))) === true;
}

/** Resolves to the call's result. If the call fails, it shows a toast and resolves to undefined. */
export async function attempt<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    showFailure(error);
    return undefined;
  }
}

export function showFailure(error: unknown): void {
  const { title, todo, code } = describeFailure(currentTexts().t, failureOf(error));
  toasts.show({
    message: `${title} ${todo}`,
    tone: 'caution',
    action: {
      label: currentTexts().t('components.error.aboutCode', { code }),
      onPress: () => go({ kind: 'help', topic: 'errors', code }),
    },
  });
}
