// Stores many texts for lookup by number, in bounded memory. Beyond a limit they spill to a temporary file, encrypted with a key that
// exists only in this process's memory. It is used where texts are kept apart from their rows, such as a workbook's shared strings and FHIR
// attachments.

import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import type { Cipheriv } from 'node:crypto';
import { mkdtemp, open, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { asFailure } from '../../base/failure.ts';

const inMemory = 4_000_000;
const writtenTogether = 1_000_000;
const readTogether = 256 * 1024;
const readApart = 4096;
const blockBytes = 16;
const algorithm = 'aes-256-ctr';

export class TextStore {
  readonly #limit: number;
  #texts: string[] | null = [];
  #characters = 0;
  /** The offset of each text in the file, followed by the offset where the next one will begin. */
  #starts = new Float64Array(1024);
  #count = 0;
  #file: EncryptedFile | null = null;
  #pending: Buffer[] = [];
  #pendingBytes = 0;

  constructor(limit = inMemory) {
    this.#limit = limit;
  }

  /**
   * Stores a text and returns its number.
   * @throws Failure disk-full, or another write failure.
   */
  async add(text: string): Promise<number> {
    if (this.#texts !== null) {
      this.#texts.push(text);
      this.#characters += text.length;
      if (this.#characters <= this.#limit) return this.#texts.length - 1;
      const texts = this.#texts;
      this.#texts = null;
      this.#file = await EncryptedFile.create();
      for (const one of texts) await this.#append(one);
      return this.#count - 1;
    }
    return await this.#append(text);
  }

  async #append(text: string): Promise<number> {
    const bytes = Buffer.from(text, 'utf8');
    if (this.#count + 2 > this.#starts.length) {
      const larger = new Float64Array(this.#starts.length * 2);
      larger.set(this.#starts);
      this.#starts = larger;
    }
    this.#starts[this.#count + 1] = (this.#starts[this.#count] ?? 0) + bytes.length;
    this.#pending.push(bytes);
    this.#pendingBytes += bytes.length;
    if (this.#pendingBytes >= writtenTogether) await this.#flush();
    return this.#count++;
  }

  async #flush(): Promise<void> {
    const bytes = Buffer.concat(this.#pending);
    this.#pending = [];
    this.#pendingBytes = 0;
    await this.#file?.append(bytes);
  }

  get size(): number {
    return this.#texts?.length ?? this.#count;
  }

  /**
   * Returns a text, or undefined for an unknown number. The result is synchronous if the text is cached, as it usually is for neighbouring
   * texts.
   */
  get(number: number): string | undefined | Promise<string> {
    if (this.#texts !== null) return this.#texts[number];
    if (!(number >= 0 && number < this.#count)) return undefined;
    const [start = 0, end = 0] = this.#starts.subarray(number, number + 2);
    return this.#file?.held(start, end) ?? this.#read(start, end);
  }

  async #read(start: number, end: number): Promise<string> {
    if (this.#pendingBytes > 0) await this.#flush();
    return (await this.#file?.read(start, end)) ?? '';
  }

  async close(): Promise<void> {
    this.#texts = null;
    this.#count = 0;
    await this.#file?.close();
    this.#file = null;
  }
}

/** An append-only encrypted file with random-access reads. AES in counter mode allows any block to be decrypted from its index. */
class EncryptedFile {
  readonly #folder: string;
  readonly #handle: FileHandle;
  readonly #key = randomBytes(32);
  readonly #cipher: Cipheriv;
  #size = 0;
  /**
   * The cached windows, most recently used first. Several are kept because a row often needs a short text from the start of the file as
   * well as its own.
   */
  #windows: readonly { readonly start: number; readonly bytes: Buffer }[] = [];

  private constructor(folder: string, handle: FileHandle) {
    this.#folder = folder;
    this.#handle = handle;
    this.#cipher = createCipheriv(algorithm, this.#key, counterAt(0));
  }

  static async create(): Promise<EncryptedFile> {
    try {
      const folder = await mkdtemp(join(tmpdir(), 'cloister-'));
      return new EncryptedFile(folder, await open(join(folder, 'texts'), 'wx+', 0o600));
    } catch (error) {
      throw asFailure(error, 'writing a temporary file', 'try again');
    }
  }

  async append(bytes: Buffer): Promise<void> {
    try {
      await this.#handle.appendFile(this.#cipher.update(bytes));
    } catch (error) {
      throw asFailure(error, 'writing a temporary file', 'try again');
    }
    this.#size += bytes.length;
  }

  held(start: number, end: number): string | null {
    const found = this.#windows.find(({ start: from, bytes }) => start >= from && end <= from + bytes.length);
    if (found === undefined) return null;
    if (found !== this.#windows[0]) this.#windows = [found, ...this.#windows.filter((one) => one !== found)];
    return found.bytes.toString('utf8', start - found.start, end - found.start);
  }

  async read(start: number, end: number): Promise<string> {
    const from = start - (start % blockBytes);
    // Reads far ahead only if the access continues from a cached window.
    const isNext = this.#windows.some(
      (held) => start >= held.start && start <= held.start + held.bytes.length + readApart,
    );
    const bytes = Buffer.alloc(Math.min(this.#size, Math.max(end, from + (isNext ? readTogether : readApart))) - from);
    for (let filled = 0; filled < bytes.length;) {
      const { bytesRead } = await this.#handle.read(bytes, filled, bytes.length - filled, from + filled);
      if (bytesRead === 0) throw new TypeError('a temporary file is shorter than the data written to it');
      filled += bytesRead;
    }
    const decipher = createDecipheriv(algorithm, this.#key, counterAt(from / blockBytes));
    this.#windows = [{ start: from, bytes: decipher.update(bytes) }, ...this.#windows.slice(0, 7)];
    return this.held(start, end) ?? '';
  }

  async close(): Promise<void> {
    this.#windows = [];
    await this.#handle.close();
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Returns the counter for a block. It can start at 0 because each key is used for only one file. */
function counterAt(block: number): Buffer {
  const counter = Buffer.alloc(blockBytes);
  counter.writeBigUInt64BE(BigInt(block), 8);
  return counter;
}
