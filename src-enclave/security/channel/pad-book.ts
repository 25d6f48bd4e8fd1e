// Manages pad books: one-time pad bytes that only two machines share, generated on one and carried to the other by hand. A book is a folder
// with book.json, pad.bin (one half for each direction) and a journal of its marks. Only one process may use it at a time, and bytes are
// overwritten once they are used. A book that was issued for a study also holds the key of the server's side (sealed-pad.ts).
// pad-records.ts encrypts a study's traffic with these bytes (docs/architecture.md#the-paper). Next, pad-marks.ts prevents their reuse.

import { randomBytes, randomFillSync } from 'node:crypto';
import { mkdir, open, readFile, rm, stat, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { asFailure, Failure, hasCode } from '../../common/base/failure.ts';
import { isFolderTaken, takeFolder, type FolderLock } from '../../common/base/folder-lock.ts';
import { openJournal, peekJournal, type JournalEntry } from '../../common/base/journal.ts';
import { writeAll } from '../../common/base/write-all.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { ChannelError } from './errors.ts';
import { PadMarks, type Marks, type MarksStore, type PadSizes } from './pad-marks.ts';

export const bookFile = 'book.json';
export const padFile = 'pad.bin';
export const serverKeyFile = 'server.key';
export const serverKeyBytes = 32;
const journalName = 'marks';
const marksBytes = 16;
const maxReadAttempts = 5;
const pieceBytes = 1 << 20;
const maxHalfBytes = 2 ** 40;
export const usualSizes: Omit<PadSizes, 'half'> = { block: 1 << 16, window: 1 << 22 };
/** The source of randomness that is recorded in books created by this program. */
export const systemSource = 'the operating system’s random number generator';

/** The study and the hospital for which a book was issued. */
export const ownerSchema = z.object({ termsHash: z.hex().length(64), hospital: z.string().max(128) });
export type Owner = z.infer<typeof ownerSchema>;

export const bookSchema = z.object({
  /** Schema 2 has an owner and a sealed server's side. */
  schema: z.literal([1, 2]),
  /** The book's ID, which is the same on both sides. */
  id: z.string().regex(/^[0-9a-f]{32}$/),
  /** Side `a` sends with the first half of the pad, and side `b` with the second. */
  side: z.enum(['a', 'b']),
  createdAt: z.iso.datetime(),
  /** Where the random bytes came from. */
  source: z.string().max(200),
  halfBytes: z.int().positive().max(maxHalfBytes),
  owner: ownerSchema.optional(),
});
export type Book = z.infer<typeof bookSchema>;
export type Side = Book['side'];

/** One side of a book, as a connection uses it. */
export type OpenPad = Pick<PadBook, 'marks' | 'take' | 'eraseSkipped' | 'close'> & {
  readonly book: Pick<Book, 'id' | 'side'>;
  /** The key of the server's side, if that is sealed and this is the hospital's. */
  readonly serverKey?: Uint8Array | undefined;
};

function damaged(options?: ErrorOptions): Failure {
  return failureFor('run-invalid', 'padDamaged', {}, options);
}

/**
 * Creates both sides of a book in folders that must not exist yet. Memory use is constant, whatever the size.
 * @param halfBytes The total number of bytes that each side can send.
 * @throws Failure run-exists, disk-full, no-permission.
 */
export async function createPadBook(
  folders: Readonly<Record<Side, string>>,
  halfBytes: number,
  createdAt: Date,
): Promise<void> {
  if (!Number.isSafeInteger(halfBytes) || halfBytes < 1 || halfBytes > maxHalfBytes)
    throw new RangeError(`each half of a pad book must have 1 to ${maxHalfBytes} bytes`);
  const id = randomBytes(16).toString('hex');
  const made: string[] = [];
  try {
    for (const folder of [folders.a, folders.b]) {
      await mkdir(folder, { mode: 0o700 });
      made.push(folder);
    }
    await fillBoth(folders, 2 * halfBytes);
    for (const side of ['a', 'b'] as const) {
      const book: Book = { schema: 1, id, side, createdAt: createdAt.toISOString(), source: systemSource, halfBytes };
      // book.json is written last, because a folder without it does not count as a book.
      await writeFileAtomically(join(folders[side], bookFile), `${JSON.stringify(book, null, 2)}\n`, 0o600);
    }
  } catch (error) {
    for (const folder of made) await rm(folder, { recursive: true, force: true });
    if (hasCode(error, 'EEXIST')) throw failureFor('run-exists', 'padNameTaken', {}, { cause: error });
    throw asFailure(error, 'creating the pad book', 'try again');
  }
}

/** Yields new pad bytes with their offset. Each piece is overwritten by the next, and the last is erased. */
export function* randomPieces(total: number): Generator<{ readonly at: number; readonly bytes: Uint8Array }> {
  const piece = Buffer.allocUnsafe(Math.min(pieceBytes, total));
  try {
    for (let at = 0; at < total; at += piece.length) yield { at, bytes: randomFillSync(piece.subarray(0, total - at)) };
  } finally {
    piece.fill(0);
  }
}

async function fillBoth(folders: Readonly<Record<Side, string>>, total: number): Promise<void> {
  const files = await Promise.all(
    [folders.a, folders.b].map(async (folder) => await open(join(folder, padFile), 'wx', 0o600)),
  );
  try {
    for (const { at, bytes } of randomPieces(total)) for (const file of files) await writeAll(file, bytes, at);
    for (const file of files) await file.sync();
  } finally {
    for (const file of files) await file.close();
  }
}

/**
 * Reads a book's metadata without checking that its pad file is complete.
 * @throws Failure run-missing, run-invalid.
 */
export async function readBook(folder: string): Promise<Book> {
  let text: string;
  try {
    text = await readFile(join(folder, bookFile), 'utf8');
  } catch (error) {
    throw failureFor('run-missing', 'padBookAbsent', {}, { cause: error });
  }
  try {
    return bookSchema.parse(JSON.parse(text));
  } catch (error) {
    throw damaged({ cause: error });
  }
}

/**
 * Reads a book's metadata and checks the size of its pad file.
 * @throws Failure run-missing, run-invalid.
 */
export async function inspectPadBook(folder: string): Promise<Book> {
  const book = await readBook(folder);
  try {
    const hasKey = book.owner === undefined || (await stat(join(folder, serverKeyFile))).size === serverKeyBytes;
    if (hasKey && (await stat(join(folder, padFile))).size === 2 * book.halfBytes) return book;
  } catch (error) {
    throw damaged({ cause: error });
  }
  throw damaged();
}

/**
 * Decodes and validates the saved send and receive offsets into the one-time pad. The pad book arrived on a drive, so its content is not
 * trusted.
 * @throws Failure run-invalid.
 */
function decodeMarks({ bytes }: JournalEntry): Marks {
  if (bytes.length !== marksBytes) throw damaged();
  const [send = 0, receive = 0] = new Float64Array(bytes.buffer);
  if (![send, receive].every((mark) => Number.isSafeInteger(mark) && mark >= 0)) throw damaged();
  return { send, receive };
}

/** Stores the send and receive offsets into the one-time pad (16 bytes) in a crash-safe journal. */
export async function journalledMarks(folder: string): Promise<MarksStore> {
  const journal = await openJournal(folder, journalName);
  return {
    read: async () => {
      const entry = await journal.read();
      return entry === null ? null : decodeMarks(entry);
    },
    write: async ({ send, receive }) => {
      await journal.write([new Uint8Array(Float64Array.of(send, receive).buffer)]);
    },
  };
}

export type PadStatus = {
  readonly book: Book;
  /** The number of bytes in each direction that are not yet used, reserved or discarded. */
  readonly left: Marks;
  readonly isInUse: boolean;
};

/**
 * Returns the status of a book that may be in use. It takes no lock and writes nothing.
 * @throws Failure run-missing, run-invalid, no-permission.
 */
export async function readPadBookStatus(folder: string): Promise<PadStatus> {
  const book = await inspectPadBook(folder);
  const isInUse = await isFolderTaken(folder);
  return { book, left: await readLeft(folder, book.halfBytes), isInUse };
}

/** Returns the unused bytes of each direction, by the marks in this folder. It takes no lock and writes nothing. */
export async function readLeft(folder: string, halfBytes: number): Promise<Marks> {
  const { send, receive } = await peekMarks(folder);
  return { send: Math.max(0, halfBytes - send), receive: Math.max(0, halfBytes - receive) };
}

/**
 * Reads the one-time pad's send and receive offsets without a lock. A process that uses the book may rewrite both journal slots during the
 * read, so an invalid result is retried.
 */
async function peekMarks(folder: string): Promise<Marks> {
  for (let look = 1; ; look++)
    try {
      const entry = await peekJournal(folder, journalName);
      return entry === null ? { send: 0, receive: 0 } : decodeMarks(entry);
    } catch (error) {
      if (!(error instanceof Failure) || error.code !== 'run-invalid' || look === maxReadAttempts) throw error;
    }
}

export class PadBook {
  readonly book: Book;
  readonly marks: PadMarks;
  serverKey: Uint8Array | undefined;
  readonly #file: FileHandle;
  readonly #lock: FolderLock;
  /** The offset below which the receiving half has been erased. */
  #erasedBelow: number;

  private constructor(book: Book, marks: PadMarks, file: FileHandle, lock: FolderLock, erasedBelow: number) {
    this.book = book;
    this.marks = marks;
    this.#file = file;
    this.#lock = lock;
    this.#erasedBelow = erasedBelow;
  }

  /**
   * Opens a book for exclusive use by this process.
   * @throws Failure run-missing, run-invalid, data-folder-in-use.
   */
  static async open(folder: string, sizes: Omit<PadSizes, 'half'> = usualSizes): Promise<PadBook> {
    const book = await inspectPadBook(folder);
    const lock = await takeFolder(folder, failureMessage('padInUse'));
    try {
      const marks = await PadMarks.open(await journalledMarks(folder), { half: book.halfBytes, ...sizes });
      const file = await open(join(folder, padFile), 'r+');
      // The previous process let the peer use at most `sizes.window` pad bytes ahead, so only that range can still need erasing.
      const opened = new PadBook(book, marks, file, lock, Math.max(0, marks.receivedBelow - sizes.window));
      if (book.owner) opened.serverKey = await readFile(join(folder, serverKeyFile));
      await opened.eraseSkipped();
      return opened;
    } catch (error) {
      lock.release();
      throw asFailure(error, 'opening the pad book', 'try again');
    }
  }

  /** True if the last process that used the book was killed. The bytes that it had reserved are skipped. */
  get wasAbandoned(): boolean {
    return this.#lock.wasAbandoned;
  }

  #startOf(direction: 'send' | 'receive'): number {
    return (direction === 'send') === (this.book.side === 'a') ? 0 : this.book.halfBytes;
  }

  /**
   * Overwrites the pad bytes up to `end` that the peer skipped. An eavesdropper may have recorded a message that never arrived, and could
   * decrypt it with these bytes.
   */
  async eraseSkipped(end = this.marks.receivedBelow): Promise<void> {
    const zeros = Buffer.alloc(Math.max(0, Math.min(pieceBytes, end - this.#erasedBelow)));
    for (let at = this.#erasedBelow; at < end; at += zeros.length) {
      const length = Math.min(zeros.length, end - at);
      await writeAll(this.#file, zeros.subarray(0, length), this.#startOf('receive') + at);
      this.#erasedBelow = Math.max(this.#erasedBelow, at + length);
    }
  }

  /** Reads pad bytes for one direction and overwrites them with zeros, so that each can be taken only once. */
  async take(direction: 'send' | 'receive', at: number, length: number): Promise<Uint8Array> {
    const start = this.#startOf(direction) + at;
    const bytes = Buffer.alloc(length);
    const { bytesRead } = await this.#file.read(bytes, 0, length, start);
    if (bytesRead !== length) throw damaged();
    // Used pad bytes are overwritten with zeros. If the saved pad offsets were lost, this check stops a record from being sent with an
    // all-zero pad.
    if (length >= 32 && bytes.subarray(0, 32).every((byte) => byte === 0)) throw new ChannelError('pad-reused');
    await writeAll(this.#file, Buffer.alloc(length), start);
    if (direction === 'receive' && at === this.#erasedBelow) this.#erasedBelow += length;
    return bytes;
  }

  async close(): Promise<void> {
    await this.#file.sync();
    await this.#file.close();
    this.#lock.release();
  }
}

async function overwrite(path: string, length: number): Promise<void> {
  const file = await open(path, 'r+');
  try {
    const zeros = Buffer.alloc(pieceBytes);
    for (let at = 0; at < length; at += zeros.length) await writeAll(file, zeros.subarray(0, length - at), at);
    await file.sync();
  } finally {
    await file.close();
  }
}

/**
 * Overwrites a whole book and deletes it. Flash drives relocate writes and may keep old copies, so the disk should be encrypted.
 * @throws Failure run-missing, data-folder-in-use, no-permission.
 */
export async function burnPadBook(folder: string): Promise<void> {
  const { halfBytes, owner } = await inspectPadBook(folder);
  const lock = await takeFolder(folder, failureMessage('padInUse'));
  try {
    await overwrite(join(folder, padFile), 2 * halfBytes);
    if (owner) await overwrite(join(folder, serverKeyFile), serverKeyBytes);
    await rm(folder, { recursive: true, force: true });
  } catch (error) {
    throw asFailure(error, 'destroying the pad book', 'try again');
  } finally {
    lock.release();
  }
}
