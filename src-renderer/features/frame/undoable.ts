// Delays an irreversible action by a few seconds and shows a toast with an Undo button. If the window is closed in the meantime, the action
// never happens.

import { toasts } from '../../components/toast.tsx';
import { succeeds } from '../../app/attempt.ts';
import { readAll } from '../../app/use-app.ts';
import { currentTexts } from '../../i18n/use-texts.ts';

const undoDelayMs = 8000;

type Undoable = {
  readonly message: string;
  /**
   * Performs the action. The caller has already removed the item from the screen, so the state is reloaded if the action is undone or
   * fails.
   */
  readonly act: () => Promise<void>;
};

export function undoable({ message, act }: Undoable): void {
  const timer = window.setTimeout(() => {
    toasts.dismiss(toast);
    void succeeds(act()).then((isDone) => (isDone ? undefined : void readAll()));
  }, undoDelayMs);
  const toast = toasts.show({
    message,
    timeoutMs: undoDelayMs,
    action: {
      label: currentTexts().t('common.undo'),
      onPress: () => {
        window.clearTimeout(timer);
        void readAll();
      },
    },
  });
}
