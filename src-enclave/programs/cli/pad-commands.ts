// Implements `cloister pad`, which manages the one-time pad books that are carried between machines by hand. It is loaded only when one of
// its commands runs.

import { stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { makeNewFolder } from '../../common/base/new-folder.ts';
import { movePadBook } from '../../security/channel/move-pad-book.ts';
import { burnPadBook, createPadBook, inspectPadBook, readPadBookStatus } from '../../security/channel/pad-book.ts';
import { formatBytes } from '../../reports/format.ts';
import type { Invocation } from './invocation.ts';
import { localTime } from '../../reports/local-time.ts';
import { shellWord } from './run-to-end.ts';

export type PadRequest = {
  readonly action: 'create' | 'split' | 'inspect' | 'status' | 'burn';
  readonly folder: string;
  /** The destination folder of the `split` action. */
  readonly to?: string;
};

const units: Readonly<Record<string, number>> = { '': 1, B: 1, KB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12 };
const minBytes = 1000;
const maxBytes = 1e12;

/** Parses a size into bytes, such as `200MB` into 200,000,000. @throws Failure option-invalid. */
export function parseSize(text: string): number {
  const [, digits = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(text.trim()) ?? [];
  const bytes = Math.round(Number(digits) * (units[unit.toUpperCase()] ?? Number.NaN));
  if (digits !== '' && bytes >= minBytes && bytes <= maxBytes) return bytes;
  throw new Failure('option-invalid', '--size must be from 1KB to 1TB, such as 200MB.');
}

/**
 * A pad book has two copies, `a` and `b`, one for each end of the channel. This moves `b` to another folder: it copies it, verifies the
 * copy, and overwrites the original.
 */
async function split(folder: string, to: string): Promise<string> {
  const from = join(folder, 'b');
  const target = join(to, `${basename(folder)}-b`);
  const { id } = await inspectPadBook(from);
  if ((await inspectPadBook(join(folder, 'a'))).id !== id)
    throw new Failure(
      'run-invalid',
      'Sides a and b in this folder belong to different pad books. Keep each pad book in its own folder.',
    );
  const isFolder = await stat(to).then(
    (found) => found.isDirectory(),
    () => false,
  );
  if (!isFolder)
    throw new Failure(
      'option-invalid',
      `The folder ${to} does not exist. Connect the drive, or choose another folder.`,
    );
  await movePadBook(from, target);
  return target;
}

/** @throws Failure. */
export async function runPadCommand(
  { action, folder, to = '' }: PadRequest,
  { given, print }: Invocation,
): Promise<void> {
  switch (action) {
    case 'create': {
      const halfBytes = parseSize(typeof given['size'] === 'string' ? given['size'] : '200MB');
      const folders = { a: join(folder, 'a'), b: join(folder, 'b') };
      await makeNewFolder(folder);
      await createPadBook(folders, halfBytes, new Date());
      const { id, source } = await inspectPadBook(folders.a);
      print({ id, halfBytes, source, folders }, [
        `Created pad book ${id.slice(0, 8)} with ${formatBytes(halfBytes)} for each direction.`,
        `Source of randomness: ${source}.`,
        `Keep ${folders.a} on this machine. To move ${folders.b} to a drive for the other machine, run: cloister pad split ${shellWord(folder)} DRIVE`,
        'Do not back up either side: a one-time pad must never be reused.',
      ]);
      break;
    }
    case 'split': {
      const target = await split(folder, to);
      print({ folder: target }, `Moved side b to ${target} and overwrote the original.`);
      break;
    }
    case 'inspect': {
      const book = await inspectPadBook(folder);
      print(book, [
        `Pad book ${book.id.slice(0, 8)}, side ${book.side}`,
        `Created   ${localTime(book.createdAt)}`,
        `Source    ${book.source}`,
        `Size      ${formatBytes(book.halfBytes)} in each direction`,
      ]);
      break;
    }
    case 'status': {
      const { book, left } = await readPadBookStatus(folder);
      const { id, side, halfBytes } = book;
      print({ id, side, halfBytes, left }, [
        `Pad book ${id.slice(0, 8)}, side ${side}`,
        `Left to send     ${formatBytes(left.send)} of ${formatBytes(halfBytes)}`,
        `Left to receive  ${formatBytes(left.receive)} of ${formatBytes(halfBytes)}`,
      ]);
      break;
    }
    case 'burn':
      await burnPadBook(folder);
      print({}, 'Overwrote and deleted this side of the pad book.');
      break;
  }
}
