// Lists the files in a tar archive (POSIX, "ustar Interchange Format"), which may be a whole disk. Its maker is not trusted, so it may hold
// only folders and regular files with paths inside it.

import { basename } from 'node:path';
import { Failure } from './failure.ts';
import { readAt } from './read-at.ts';
import { roundUp } from './round-up.ts';

const blockBytes = 512;

const checksumOf = (header: Buffer): number =>
  header.reduce((sum, byte, at) => sum + (at >= 148 && at < 156 ? 32 : byte), 0);

const damaged = (disk: string, what: string): Failure =>
  new Failure(
    'option-invalid',
    `The tar archive on ${basename(disk)} ${what}. Recreate it from regular files with tar --format=ustar.`,
  );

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
      throw damaged(disk, 'is damaged or truncated');
    const parts = `${text(345, 155)}/${text(0, 100)}`.split('/').filter((part) => part !== '' && part !== '.');
    const type = text(156, 1);
    if (parts.includes('..') || !['', '0', '5'].includes(type))
      throw damaged(disk, 'contains a link, a special file or a path with “..”');
    if (type !== '5') entries.push({ name: parts.join('/'), start: at + blockBytes, size });
    at += blockBytes + roundUp(size, blockBytes);
  }
}
