// Hands a file or folder that was just saved to the user: Electron shows it in its folder, and the browser shell offers it as a download.

import { basename, join } from 'node:path';
import type { Saved } from '../contract/index.ts';
import type { Shell } from './shell.ts';

/** Returns `saved` with its download ticket, if the shell issues one. */
export function deliverSaved(
  shell: Pick<Shell, 'deliver'>,
  folder: string,
  saved: Saved,
  onDeleted?: () => void,
): Saved {
  const { fileName } = saved;
  // The name may come from the enclave, which must not be able to point at anything but an entry of the folder.
  if (fileName !== basename(fileName) || ['', '.', '..'].includes(fileName))
    throw new TypeError('the name of the saved file is not a plain file name');
  const download = shell.deliver(join(folder, fileName), onDeleted);
  return download === undefined ? saved : { ...saved, folderName: 'Downloads', download };
}
