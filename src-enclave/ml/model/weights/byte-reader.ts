// Reads consecutive little-endian fields through a small buffer, for files whose header length is unknown. Every length is checked against
// the rest of the file before memory is allocated for it.

import { corrupt, type ByteSource } from './byte-source.ts';

const WINDOW_BYTES = 1 << 18;

export type NumberGetter = Extract<keyof DataView, `get${string}`>;

export class ByteReader {
  readonly #source: ByteSource;
  #position = 0;
  #window: Buffer;
  #view: DataView;
  #windowStart = 0;

  constructor(source: ByteSource, position = 0) {
    this.#source = source;
    this.#position = position;
    this.#window = Buffer.alloc(0);
    this.#view = new DataView(new ArrayBuffer(0));
  }

  get position(): number {
    return this.#position;
  }

  get remainingBytes(): number {
    return this.#source.sizeBytes - this.#position;
  }

  /** Reads a number of `bytes` bytes with the given DataView getter. */
  number(bytes: number, getter: NumberGetter): number | bigint {
    const start = this.#advance(bytes);
    return this.#view[getter](start, true);
  }

  uint32(): number {
    const start = this.#advance(4);
    return this.#view.getUint32(start, true);
  }

  uint64(): bigint {
    const start = this.#advance(8);
    return this.#view.getBigUint64(start, true);
  }

  /** Reads a 64-bit count, and checks that this many items of at least `minBytes` each fit in the rest of the file. */
  count(what: string, minBytes: number): number {
    const value = this.uint64();
    if (value * BigInt(minBytes) > BigInt(this.remainingBytes))
      throw corrupt(this.#source.name, `${what} is too large for the size of the file`);
    return Number(value);
  }

  /** Reads a string that is prefixed with a 64-bit length. Invalid UTF-8 becomes replacement characters. */
  string(what: string): string {
    const length = this.count(`the length of ${what}`, 1);
    const start = this.#advance(length);
    return this.#window.toString('utf8', start, start + length);
  }

  bytes(length: number): Buffer {
    const start = this.#advance(length);
    return this.#window.subarray(start, start + length);
  }

  // Consumes `length` bytes and returns their offset in the window, refilling it if necessary.
  #advance(length: number): number {
    if (length > this.remainingBytes) throw corrupt(this.#source.name, 'the file ends in the middle of its header');
    const start = this.#position - this.#windowStart;
    if (start + length > this.#window.length) return this.#refill(length);
    this.#position += length;
    return start;
  }

  #refill(length: number): number {
    const size = Math.min(Math.max(WINDOW_BYTES, length), this.remainingBytes);
    this.#window = Buffer.alloc(size);
    this.#view = new DataView(this.#window.buffer, this.#window.byteOffset, size);
    this.#windowStart = this.#position;
    this.#source.readInto(this.#window, this.#position);
    this.#position += length;
    return 0;
  }
}
