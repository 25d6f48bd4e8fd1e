// Tracks this computer's pad books: those that the user added, whose paths are in pads.json, and those inside the data folder's `pads`
// folder. A book is never copied, because a copy could reuse one-time pad bytes, and inspecting it neither locks nor changes it. A folder
// that cannot be identified as a book is not listed.

import { mkdir, readdir, readFile, realpath } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure, failureFromRecord, hasCode, recordOfFailure, type Phrase } from '../../common/base/failure.ts';
import { failureWith } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import {
  bookSchema,
  inspectPadBook,
  readPadBookStatus,
  readBook,
  systemSource,
  type Book,
} from '../../security/channel/pad-book.ts';
import { shelfName } from '../../security/channel/pad-shelf.ts';
import type { PadBookRecord } from '../../common/ipc/app-records.ts';

const lowShare = 0.1;
const maxBooks = 200;

const registerSchema = z.object({
  schema: z.literal(1),
  /** Each book's metadata from when it was added, so that it can still be listed while its drive is disconnected. */
  books: z.array(bookSchema.omit({ schema: true }).extend({ path: z.string().min(1).max(4096) })).max(maxBooks),
});
type Registered = z.infer<typeof registerSchema>['books'][number];

export type Pads = {
  /** Lists each book once. @throws Failure pad-unusable if pads.json cannot be read. */
  readonly list: () => Promise<readonly PadBookRecord[]>;
  /**
   * Registers a book's folder. It is not an error if the book is already registered or has been moved.
   * @throws Failure pad-unusable if the folder is not a pad book or is a copy of a listed one; disk-full, no-permission.
   */
  readonly add: (path: string) => Promise<{ readonly id: string }>;
  /** Removes a book from the list without touching the book itself. @throws Failure pad-unusable, disk-full, no-permission. */
  readonly forget: (id: string) => Promise<void>;
  /** Creates the data folder's shelf, and returns its path. */
  readonly shelf: () => Promise<string>;
  /**
   * Returns a book's folder, or its shelf if the book was issued for a study, so that the study continues with that shelf's other books.
   * The path never leaves this process. @throws Failure pad-unusable if the book cannot be used for sending.
   */
  readonly folderOf: (id: string) => Promise<string>;
};

type Place = { readonly path: string; readonly record: PadBookRecord };

/** @param root The data folder. */
export function openPads(root: string): Pads {
  const registerPath = join(root, 'pads.json');
  const shelf = dataFolders(root).pads;
  const inTurn = createSerialQueue();

  const readRegister = async (): Promise<readonly Registered[]> => {
    try {
      return registerSchema.parse(JSON.parse(await readFile(registerPath, 'utf8'))).books;
    } catch (error) {
      if (hasCode(error, 'ENOENT')) return [];
      throw unusable(sentence('failures.padListUnreadable'), error);
    }
  };
  const writeRegister = async (books: readonly Registered[]): Promise<void> => {
    const text = JSON.stringify({ schema: 1, books }, null, 2);
    await writeFileAtomically(registerPath, `${text}\n`, 0o600);
  };

  const places = async (): Promise<readonly Place[]> => {
    const added = await Promise.all(
      (await readRegister()).map(async ({ path, ...book }) => ({ path, record: await recordAt(path, book, true) })),
    );
    // A study continues with the further books that are put beside an issued one.
    const issued = added.filter(({ path, record }) => record.owner && basename(dirname(path)) === shelfName);
    const shelves = new Set([shelf, ...issued.map(({ path }) => dirname(path))]);
    const shelved = (await Promise.all([...shelves].map(booksOn))).flat();
    const found = await Promise.all(shelved.map(async ([path, book]) => await foundAt(path, book)));
    return [...added, ...found];
  };

  const foundAt = async (path: string, book: Book): Promise<Place> => ({
    path,
    record: await recordAt(path, book, false),
  });

  const find = async (id: string): Promise<Place> => {
    const [place] = await deduplicateBooks((await places()).filter(({ record }) => record.id === id));
    if (place === undefined) throw unusable(sentence('failures.padGone'));
    return place;
  };

  return {
    list: async () => (await deduplicateBooks(await places())).map(({ record }) => record),

    add: async (given) =>
      await inTurn(async () => {
        const path = resolve(given);
        const { schema: _schema, ...book } = await expectBook(path);
        const { id } = book;
        const real = await realpath(path);
        for (const other of await places())
          if (other.record.id === id && other.record.state !== 'missing' && (await realOf(other.path)) !== real)
            throw unusable(sentence('failures.padCopy', { name: other.record.name }));
        if (dirname(real) === (await realOf(shelf))) return { id };
        const others = (await readRegister()).filter((known) => known.id !== id);
        if (others.length >= maxBooks) throw unusable(sentence('failures.padListFull', { limit: maxBooks }));
        await writeRegister([...others, { ...book, path }]);
        return { id };
      }),

    forget: async (id) =>
      await inTurn(async () => {
        const books = await readRegister();
        const kept = books.filter((book) => book.id !== id);
        if (kept.length < books.length) {
          await writeRegister(kept);
          return;
        }
        await find(id);
        throw unusable(sentence('failures.padListed'));
      }),

    shelf: async () => {
      await mkdir(shelf, { recursive: true, mode: 0o700 });
      return resolve(shelf);
    },

    folderOf: async (id) => {
      const { path, record } = await find(id);
      const reason = reasons[record.state];
      const isOnShelf = record.owner !== undefined && basename(dirname(path)) === shelfName;
      if (reason !== null && !(isOnShelf && record.state === 'empty')) throw unusable(reason);
      return isOnShelf ? dirname(path) : path;
    },
  };
}

/**
 * The reason why a book in each state cannot be used, or null if it can. A book that is in use is reported later, by the code that opens
 * it.
 */
const reasons: Readonly<Record<PadBookRecord['state'], Phrase | null>> = {
  ready: null,
  low: null,
  'in-use': null,
  empty: sentence('failures.padEmpty'),
  missing: sentence('failures.padMissing'),
  damaged: sentence('failures.padDamaged'),
  cloned: sentence('failures.padCloned'),
};

function unusable(message: Phrase, cause?: unknown): Failure {
  return failureWith('pad-unusable', message, { cause });
}

async function expectBook(path: string): Promise<Book> {
  try {
    return await inspectPadBook(path);
  } catch (error) {
    throw error instanceof Failure && error.code === 'run-invalid'
      ? failureFromRecord({ ...recordOfFailure(error), code: 'pad-unusable' }, { cause: error })
      : unusable(sentence('failures.notAPadBook'), error);
  }
}

/** Resolves a path's symbolic links. Returns null if the path does not exist. */
async function realOf(path: string): Promise<string | null> {
  return await realpath(path).catch(() => null);
}

/** Returns the direct subfolders of `shelf` that have readable pad book metadata. */
async function booksOn(shelf: string): Promise<readonly (readonly [string, Book])[]> {
  const names: readonly string[] = await readdir(shelf).catch(() => []);
  const read = names.toSorted().map(async (name) => {
    const path = join(shelf, name);
    const book = await readBook(path).catch(() => null);
    return book === null ? [] : [[path, book] as const];
  });
  return (await Promise.all(read)).flat();
}

/** @param known The book's metadata, either current or from when it was added. */
async function recordAt(path: string, known: Omit<Book, 'schema'>, canForget: boolean): Promise<PadBookRecord> {
  const { id, side, createdAt, halfBytes, owner } = known;
  const source = known.source === systemSource ? null : known.source;
  const facts = { id, name: basename(path), side, createdAt, source, halfBytes, canForget, ...(owner && { owner }) };
  try {
    const { book, left, isInUse } = await readPadBookStatus(path);
    // A different book is at this path, for example on another drive.
    if (book.id !== id || book.side !== side) return { ...facts, ...nothingLeft, state: 'missing' };
    const least = Math.min(left.send, left.receive);
    const state = least === 0 ? 'empty' : least < lowShare * halfBytes ? 'low' : 'ready';
    return {
      ...facts,
      leftToSend: left.send,
      leftToReceive: left.receive,
      state: isInUse ? 'in-use' : state,
    };
  } catch (error) {
    // Any other system error about the folder or the drive means that the book cannot be reached now.
    if (!(error instanceof Error && 'code' in error)) throw error;
    return { ...facts, ...nothingLeft, state: error.code === 'run-invalid' ? 'damaged' : 'missing' };
  }
}

const nothingLeft = { leftToSend: null, leftToReceive: null } as const;

/** Keeps one entry per book. A book that exists in two folders is marked as cloned, and neither copy can be used. */
async function deduplicateBooks(places: readonly Place[]): Promise<readonly Place[]> {
  const merged = new Map<string, Place>();
  for (const place of places) {
    const { id, state } = place.record;
    const before = merged.get(id);
    if (before === undefined || before.record.state === 'missing')
      merged.set(
        id,
        before?.record.canForget === true ? { ...place, record: { ...place.record, canForget: true } } : place,
      );
    else if (state !== 'missing' && (await realOf(before.path)) !== (await realOf(place.path)))
      merged.set(id, { ...before, record: { ...before.record, ...nothingLeft, state: 'cloned' } });
  }
  return [...merged.values()];
}
