// Creates a hospital's pad book for one study. Both sides are written straight to their destinations, so the study office keeps no pad and
// no key.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, rm, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { asFailure } from '../../common/base/failure.ts';
import { isFolderTaken, isLockFile, withFolderLock } from '../../common/base/folder-lock.ts';
import { writeAll } from '../../common/base/write-all.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import {
  bookFile,
  bookSchema,
  padFile,
  randomPieces,
  serverKeyBytes,
  serverKeyFile,
  systemSource,
  type Owner,
} from './pad-book.ts';
import { sealedPadSuffix, writeSealedHeader, writeSealedPieces, type SealedHeader } from './sealed-pad.ts';

export type IssuedBook = {
  readonly id: string;
  /** The folder of the hospital's side. */
  readonly folder: string;
  /** The file of the server's side. */
  readonly file: string;
};

type Shelves = { readonly hospital: string; readonly server: string };

/** Deletes both sides of the books whose issue was killed. Such a book has an abandoned lock, unlike one that is being copied to the shelf. */
export async function removeUnfinishedBooks(shelves: Shelves): Promise<void> {
  for (const name of await readdir(shelves.hospital).catch(() => [])) {
    const folder = join(shelves.hospital, name);
    const files = await readdir(folder).catch((): string[] => []);
    const isUnfinished = files.includes(padFile) && files.some(isLockFile) && !(await isFolderTaken(folder));
    if (!isUnfinished || existsSync(join(folder, bookFile))) continue;
    await rm(join(shelves.server, name + sealedPadSuffix), { force: true });
    await rm(folder, { recursive: true, force: true });
  }
}

async function writePads({ folder, file }: IssuedBook, key: Uint8Array, header: SealedHeader): Promise<void> {
  const plain = await open(join(folder, padFile), 'wx', 0o600);
  let sealed: FileHandle | undefined;
  try {
    sealed = await open(file, 'wx', 0o644);
    for (const { at, bytes } of randomPieces(2 * header.halfBytes)) {
      await writeAll(plain, bytes, at);
      await writeSealedPieces(sealed, key, bytes, at);
    }
    // A server ignores a file without a header, so it never takes an incomplete one for a book.
    await writeSealedHeader(sealed, key, header);
    for (const side of [plain, sealed]) await side.sync();
  } finally {
    for (const side of [plain, sealed]) await side?.close();
  }
}

/**
 * @param shelves The existing folders that receive the two sides.
 * @param halfBytes The total number of bytes that each side can send.
 * @throws Failure disk-full, no-permission.
 */
export async function issuePadBook(
  shelves: Shelves,
  owner: Owner,
  halfBytes: number,
  createdAt: Date,
): Promise<IssuedBook> {
  const [id, key] = [randomBytes(16).toString('hex'), randomBytes(serverKeyBytes)];
  const header = { id, createdAt: createdAt.toISOString(), halfBytes, owner };
  const book = bookSchema.parse({ ...header, schema: 2, side: 'a', source: systemSource });
  const name = `${owner.hospital}-${id.slice(0, 8)}`;
  const issued = { id, folder: join(shelves.hospital, name), file: join(shelves.server, name + sealedPadSuffix) };
  try {
    await mkdir(issued.folder, { mode: 0o700 });
    try {
      await withFolderLock(issued.folder, failureMessage('padInUse'), async () => {
        await writePads(issued, key, header);
        await writeFileAtomically(join(issued.folder, serverKeyFile), key, 0o600);
        await writeFileAtomically(join(issued.folder, bookFile), `${JSON.stringify(book, null, 2)}\n`, 0o600);
      });
    } catch (error) {
      for (const side of [issued.folder, issued.file]) await rm(side, { recursive: true, force: true });
      throw error;
    }
    return issued;
  } catch (error) {
    throw asFailure(error, 'creating the pad book', 'try again');
  } finally {
    key.fill(0);
  }
}
