// Unpacks the study disk, which is a tar archive that an operator can create anywhere.

import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Failure } from '../../../../common/base/failure.ts';
import { readAt } from '../../../../common/base/read-at.ts';
import { listArchive } from '../../../../common/base/tar-archive.ts';
import { padFile } from '../../../../security/channel/pad-book.ts';
import { sealedPadSuffix } from '../../../../security/channel/sealed-pad.ts';

const chunkBytes = 1 << 24;

/** Sealed pad books may exceed the memory, so they stay on the disk. @throws Failure option-invalid. */
export function unpack(disk: string, folder: string): void {
  for (const { name, start, size } of listArchive(disk)) {
    if (name.endsWith(sealedPadSuffix)) continue;
    // An unpacked book would forget its used bytes at every boot.
    if (basename(name) === padFile)
      throw new Failure(
        'option-invalid',
        `The study disk holds a readable pad book (${name}). A hospital’s book belongs in the folder pads on its home disk, and a server needs the files of cloister pad issue.`,
      );
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    for (let at = 0; at < size; at += chunkBytes)
      writeFileSync(path, readAt(disk, start + at, Math.min(chunkBytes, size - at)), { flag: 'a' });
  }
}
