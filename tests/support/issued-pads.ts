// Pad books as a study office issues them, in temporary folders.

import { statSync } from 'node:fs';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { issuePadBook, type IssuedBook } from '../../src-enclave/security/channel/issue-pad-book.ts';
import type { OpenPad } from '../../src-enclave/security/channel/pad-book.ts';
import type { PadRequest } from '../../src-enclave/security/channel/pad-greeting.ts';
import { openSealedPad, readSealedHeader } from '../../src-enclave/security/channel/sealed-pad.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const owner = { termsHash: 'ab'.repeat(32), hospital: 'ash' };
/** Small grants, so that a small book lasts for many connections. */
export const smallSizes = { block: 256, window: 4096 };

export const issuedBook = async (halfBytes: number, shelf = temporaryFolder(), to = owner): Promise<IssuedBook> =>
  await issuePadBook({ hospital: shelf, server: temporaryFolder() }, to, halfBytes, new Date());

/** Opens the server's side as a server does when a hospital has sent this request. */
export async function serverSide(file: string, request: PadRequest | null, marksFolder: string): Promise<OpenPad> {
  const range = { path: file, start: 0, size: statSync(file).size };
  const key = Buffer.from(expectDefined(request?.key, 'key'), 'hex');
  return await openSealedPad(range, expectDefined(readSealedHeader(range), 'header'), key, marksFolder, smallSizes);
}
