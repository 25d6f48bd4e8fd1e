// Shows a toast that tells the user where a file was saved. In a browser, it also downloads the file.

import type { Saved } from '../../src-main/contract/index.ts';
import { toasts } from '../components/toast.tsx';
import { downloadSaved } from './download.ts';
import { currentTexts } from '../i18n/use-texts.ts';

type SavedText =
  | 'common.savedTo'
  | `runs.exported.${'report' | 'adapter' | 'adapterPlain'}`
  | 'settings.stored.sheetSaved'
  | 'trust.server.saved';

/**
 * @param saved Null if the user cancelled, or undefined if saving failed and the error was already shown. Neither shows a toast.
 * @param accuracy The formatted accuracy of an exported adapter, for the text that states it.
 */
export function showSavedToast(saved: Saved | null | undefined, text: SavedText, timeoutMs = 0, accuracy = ''): void {
  if (saved === undefined || saved === null) return;
  downloadSaved(saved);
  toasts.show({
    message: currentTexts().t(text, { accuracy, file: saved.fileName, folder: saved.folderName }),
    timeoutMs,
  });
}
