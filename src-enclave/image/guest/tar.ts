// The study disk is an archive (POSIX, "ustar Interchange Format"), which an operator can make anywhere. It is his, and he
// is not trusted: plain files only, and none outside of the folder.

import { closeSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Failure } from '../../base/failure.ts';
import { roundUp } from '../pe.ts';

const blockBytes = 512;
const chunkBytes = 1 << 24;

/** Shorter where the disk ends before. */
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
  new Failure('option-invalid', `The study disk ${what}. Make it again with tar --format=ustar, of plain files.`);

type Entry = { readonly name: string; readonly start: number; readonly size: number };

/** Its files; none where it is no archive. @throws Failure option-invalid. */
export function listArchive(disk: string): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; ;) {
    const header = readAt(disk, at, blockBytes);
    const text = (start: number, length: number): string =>
      header.toString('utf8', start, start + length).split('\0')[0] ?? '';
    if (at === 0 && !text(257, 6).startsWith('ustar')) return [];
    if (header.length === blockBytes && header.every((byte) => byte === 0)) return entries;
    const size = Number.parseInt(text(124, 12), 8);
    if (!(size >= 0) || Number.parseInt(text(148, 8), 8) !== checksumOf(header)) throw damaged('is damaged or cut off');
    const parts = `${text(345, 155)}/${text(0, 100)}`.split('/').filter((part) => part !== '' && part !== '.');
    const type = text(156, 1);
    if (parts.includes('..') || !['', '0', '5'].includes(type))
      throw damaged('has a link, or a name that is not taken');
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
