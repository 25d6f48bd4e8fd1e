// Finds a hospital's pad books for one study. Its folder is either a single book, or a shelf: a folder of books, of which the oldest with
// pads left is used.

import { existsSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { ChannelError } from './errors.ts';
import { bookFile, PadBook, readBook, readPadBookStatus, type Owner, type PadStatus } from './pad-book.ts';
import { usableBytes } from './pad-marks.ts';
import { belongsTo } from '../../common/schemas/study/pad-use.ts';

/** The name of the shelf beside an invitation, beside a server's file, and in the data folder. */
export const shelfName = 'pads';

/** Returns the shelf in a folder or beside a file, or null if there is none. */
export function shelfBeside(path: string): string | null {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const shelf = join(isFolder ? path : dirname(path), shelfName);
  return existsSync(shelf) ? shelf : null;
}

export type ShelvedBook = PadStatus & { readonly folder: string };

/** Returns the folders on a shelf whose metadata names this owner. */
export async function foldersOnShelf(shelf: string, owner: Owner): Promise<readonly string[]> {
  const folders = (await readdir(shelf).catch(() => [])).map((name) => join(shelf, name));
  const books = await Promise.all(folders.map(async (folder) => await readBook(folder).catch(() => null)));
  return folders.filter((_, place) => books[place] && belongsTo(books[place], owner));
}

async function singleBook(folder: string, owner: Owner): Promise<ShelvedBook> {
  const status = await readPadBookStatus(folder);
  const issuedFor = status.book.owner;
  if (issuedFor === undefined || belongsTo(status.book, owner)) return { ...status, folder };
  throw issuedFor.termsHash === owner.termsHash
    ? failureFor('pad-unusable', 'padOfOtherHospital', { hospital: issuedFor.hospital })
    : failureFor('pad-unusable', 'padOfOtherStudy');
}

/**
 * Returns the owner's books, oldest first. A damaged book is left out if there is another, because it may still be on its way to the shelf.
 * @throws Failure pad-unusable, run-invalid if there is no whole book of this owner.
 */
export async function booksIn(folder: string, owner: Owner): Promise<readonly ShelvedBook[]> {
  if (existsSync(join(folder, bookFile))) return [await singleBook(folder, owner)];
  const read = await Promise.allSettled((await foldersOnShelf(folder, owner)).map((one) => singleBook(one, owner)));
  const books = read.flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
  if (new Set(books.map(({ book }) => book.id)).size < books.length)
    throw failureFor('pad-unusable', 'padTwiceInFolder', { folder });
  if (books.length > 0) return books.toSorted((one, other) => one.book.createdAt.localeCompare(other.book.createdAt));
  throw (
    read.find((one) => one.status === 'rejected')?.reason ?? failureFor('pad-unusable', 'padNotInFolder', { folder })
  );
}

/**
 * @param mayWait False to use the remainder of the last book, although it may run out within a message.
 * @throws As `booksIn` and `PadBook.open` do, and ChannelError pad-empty.
 */
export async function openNextBook(folder: string, owner: Owner, mayWait: boolean): Promise<PadBook> {
  const books = await booksIn(folder, owner);
  const next = books.find(({ left }) => usableBytes(left) > 0) ?? (mayWait ? undefined : books.at(-1));
  if (next === undefined) throw new ChannelError('pad-empty');
  return await PadBook.open(next.folder);
}
