// Lists and copies the files that a study office sends to others or keeps as results.

import { cp, readdir } from 'node:fs/promises';
import { basename, extname, join } from 'node:path';
import { asFailure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { officeFolders } from '../../../src-enclave/common/schemas/study/office-work.ts';
import { freeName } from '../../../src-enclave/workflows/host/save-place.ts';
import type { Saved } from '../../contract/index.ts';

export async function filesToSend(folder: string): Promise<string[]> {
  const names = await readdir(join(folder, officeFolders.send)).catch(() => []);
  return names.filter((name) => /\.cloister-(?:study|server)$/.test(name)).toSorted();
}

/** Returns the path of a file in the study's `send` folder. @throws Failure option-invalid if there is no such file to send. */
export async function fileToSend(folder: string, file: string): Promise<string> {
  if ((await filesToSend(folder)).includes(file)) return join(folder, officeFolders.send, file);
  throw failureFor('option-invalid', 'invitationFileMissing', { file });
}

/** Copies a file or subfolder of the office's folder into `target`, under a name that is not yet taken. */
export async function saveFromOffice(
  folder: string,
  what: 'send' | 'results' | { readonly file: string },
  target: string,
): Promise<Saved> {
  const isFolder = typeof what === 'string';
  const source = isFolder ? join(folder, officeFolders[what]) : await fileToSend(folder, what.file);
  const extension = extname(source);
  const fileName = freeName(target, isFolder ? `${basename(folder)}-${what}` : basename(source, extension), extension);
  await cp(source, join(target, fileName), { recursive: true, errorOnExist: true, force: false }).catch(
    (error: unknown) => {
      throw asFailure(error, 'saving', 'try again');
    },
  );
  return { folderName: basename(target), fileName, checkedAccuracy: null };
}
