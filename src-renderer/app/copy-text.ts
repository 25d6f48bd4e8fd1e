// Copies text to the clipboard and shows a toast with the outcome. Use it only for text that contains no patient records, paths or keys.

import { toasts } from '../components/toast.tsx';
import { currentTexts } from '../i18n/use-texts.ts';

/** @param message The toast to show on success. */
export async function copyText(text: string, message: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    toasts.show({ message });
  } catch {
    toasts.show({ message: currentTexts().t('components.chart.copyFailed'), tone: 'caution' });
  }
}
