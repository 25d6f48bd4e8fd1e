// An append-only temporary file with random-access reads, encrypted with a key that exists only in this process's memory. The file is
// unlinked as soon as it is open, so the system frees it even if the process is killed. AES in counter mode allows any block to be
// decrypted from its index.

import { createCipheriv, createDecipheriv, randomBytes, randomUUID } from 'node:crypto';
import { appendFileSync, closeSync, openSync, readSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { asFailure } from '../../common/base/failure.ts';

const writtenTogether = 1 << 20;
const readTogether = 1 << 18;
const blockBytes = 16;
const algorithm = 'aes-256-ctr';

const unreachable = new FinalizationRegistry<number>((descriptor) => closeSync(descriptor));

/** Returns the counter for a block. It can start at 0 because each key is used for only one file. */
function counterAt(block: number): Buffer {
  const counter = Buffer.alloc(blockBytes);
  counter.writeBigUInt64BE(BigInt(block), 8);
  return counter;
}

function writing<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw asFailure(error, `writing a temporary file in ${tmpdir()}`, 'try again');
  }
}

export class ScratchFile {
  readonly #descriptor: number;
  readonly #key = randomBytes(32);
  readonly #cipher = createCipheriv(algorithm, this.#key, counterAt(0));
  #size = 0;
  #written = 0;
  #pending: Uint8Array[] = [];
  /** The ranges that were decrypted, most recently used first. Several are kept because a reader may alternate between places. */
  #ranges: readonly { readonly start: number; readonly bytes: Buffer }[] = [];

  /** @throws Failure disk-full, or another write failure. */
  constructor() {
    const path = join(tmpdir(), `cloister-${randomUUID()}`);
    this.#descriptor = writing(() => openSync(path, 'ax+', 0o600));
    unreachable.register(this, this.#descriptor, this);
    writing(() => unlinkSync(path));
  }

  get size(): number {
    return this.#size;
  }

  /** The caller must not change the bytes afterwards. @throws Failure disk-full, or another write failure. */
  append(bytes: Uint8Array): void {
    this.#pending.push(bytes);
    this.#size += bytes.length;
    if (this.#size - this.#written >= writtenTogether) this.#flush();
  }

  #flush(): void {
    writing(() => appendFileSync(this.#descriptor, this.#cipher.update(Buffer.concat(this.#pending))));
    [this.#pending, this.#written] = [[], this.#size];
  }

  /** The caller must not change the result. Its alignment in memory is that of `start`, up to 16 bytes. */
  read(start: number, end: number): Buffer {
    const range =
      this.#ranges.find((one) => start >= one.start && end <= one.start + one.bytes.length) ??
      this.#decrypt(start, end);
    if (range !== this.#ranges[0]) this.#ranges = [range, ...this.#ranges.filter((one) => one !== range).slice(0, 7)];
    return range.bytes.subarray(start - range.start, end - range.start);
  }

  #decrypt(start: number, end: number) {
    if (end > this.#written) this.#flush();
    const from = start - (start % blockBytes);
    // Reads ahead only if the access continues from a known range.
    const isNext = this.#ranges.some((one) => start >= one.start && start <= one.start + one.bytes.length);
    const bytes = Buffer.allocUnsafe(Math.max(end, isNext ? Math.min(this.#written, from + readTogether) : 0) - from);
    for (let filled = 0; filled < bytes.length;) {
      const count = readSync(this.#descriptor, bytes, filled, bytes.length - filled, from + filled);
      if (count === 0) throw new TypeError('a temporary file is shorter than the data written to it');
      filled += count;
    }
    return { start: from, bytes: createDecipheriv(algorithm, this.#key, counterAt(from / blockBytes)).update(bytes) };
  }

  /** Frees the file at once. Otherwise it is freed when this object is garbage-collected. */
  close(): void {
    if (unreachable.unregister(this)) closeSync(this.#descriptor);
  }
}
