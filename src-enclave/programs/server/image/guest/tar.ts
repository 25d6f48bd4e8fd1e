// Reads the study disk, which is a tar archive (POSIX, "ustar Interchange Format") that an operator can create anywhere. The operator is
// not trusted, so only regular files inside the target folder are extracted.

import { closeSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Failure } from '../../../../common/base/failure.ts';
import { roundUp } from '../pe.ts';

const blockBytes = 512;
const chunkBytes = 1 << 24;

/** Reads bytes at a position. The result is shorter if the disk ends first. */
export function readAt(path: string, position: number, length: number): Buffer {
  const [file, bytes] = [openSync(path, 'r'), Buffer.alloc(length)];
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, length, position));
  } finally {
    closeSync(file);
  }
}

const checksumOf = (header: Buffer): number =>
  header.reduce((sum, byte, at) => sum + (at >= 148 && at < 156 ? 32 : byte), 0);

const damaged = (what: string): Failure =>
  new Failure('option-invalid', `The study disk ${what}. Recreate it from regular files with tar --format=ustar.`);

type Entry = { readonly name: string; readonly start: number; readonly size: number };

/**
 * Lists the files in the archive. Returns an empty list if the disk is not an archive.
 * @throws Failure option-invalid.
 */
export function listArchive(disk: string): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; ;) {
    const header = readAt(disk, at, blockBytes);
    const text = (start: number, length: number): string =>
      header.toString('utf8', start, start + length).split('\0')[0] ?? '';
    if (at === 0 && !text(257, 6).startsWith('ustar')) return [];
    if (header.length === blockBytes && header.every((byte) => byte === 0)) return entries;
    const size = Number.parseInt(text(124, 12), 8);
    if (!(size >= 0) || Number.parseInt(text(148, 8), 8) !== checksumOf(header))
      throw damaged('is damaged or truncated');
    const parts = `${text(345, 155)}/${text(0, 100)}`.split('/').filter((part) => part !== '' && part !== '.');
    const type = text(156, 1);
    if (parts.includes('..') || !['', '0', '5'].includes(type))
      throw damaged('contains a link, a special file or a path with “..”');
    if (type !== '5') entries.push({ name: parts.join('/'), start: at + blockBytes, size });
    at += blockBytes + roundUp(size, blockBytes);
  }
}

/** @throws Failure option-invalid. */
export function unpack(disk: string, folder: string): void {
  for (const { name, start, size } of listArchive(disk)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    for (let at = 0; at < size; at += chunkBytes)
      writeFileSync(path, readAt(disk, start + at, Math.min(chunkBytes, size - at)), { flag: 'a' });
  }
}
