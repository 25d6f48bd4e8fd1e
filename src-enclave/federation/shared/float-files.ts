// Stores arrays that are too large for a message or a journal entry, each in a file that is named after its SHA-256.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { Failure, orFail, whileDoing, type FailureMessage } from '../../common/base/failure.ts';
import { fromStored } from '../../common/base/sealed-folders.ts';

export const digestBytes = 32;

const bytesOf = ({ buffer, byteOffset, byteLength }: Float32Array) => new Uint8Array(buffer, byteOffset, byteLength);
const sha256 = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest();
const nameOf = (digest: Uint8Array): string => Buffer.from(digest).toString('hex');

export const digestOfFloats = (values: Float32Array): Buffer => sha256(bytesOf(values));

export class FloatFiles {
  readonly #folder: string;
  readonly #damaged: string | FailureMessage;

  /** @param damaged The error message for a file that is missing or damaged. */
  constructor(folder: string, damaged: string | FailureMessage) {
    this.#folder = folder;
    this.#damaged = damaged;
  }

  has(digest: Uint8Array): boolean {
    return existsSync(join(this.#folder, nameOf(digest)));
  }

  /** Stores values unless they are already here, and returns their digest. @throws Failure disk-full, no-permission. */
  async store(values: Float32Array, digest = digestOfFloats(values)): Promise<Buffer> {
    if (this.has(digest)) return digest;
    await whileDoing(`creating ${this.#folder}`, mkdir(this.#folder, { recursive: true, mode: 0o700 }));
    await writeFileAtomically(join(this.#folder, nameOf(digest)), bytesOf(values), 0o600);
    return digest;
  }

  /** @throws Failure run-invalid. */
  read(digest: Uint8Array, length: number): Float32Array {
    const path = join(this.#folder, nameOf(digest));
    const bytes = orFail('run-invalid', this.#damaged, () => fromStored(path, readFileSync(path)));
    if (bytes.length !== Float32Array.BYTES_PER_ELEMENT * length || !sha256(bytes).equals(digest))
      throw new Failure('run-invalid', this.#damaged);
    // Node aligns the buffers that it allocates to eight bytes (`alignPool` in lib/buffer.js).
    return new Float32Array(bytes.buffer, bytes.byteOffset, length);
  }

  /** Deletes all other files, including any that an interrupted write has left. */
  async keepOnly(digests: readonly Uint8Array[]): Promise<void> {
    if (!existsSync(this.#folder)) return;
    const kept = new Set(digests.map(nameOf));
    for (const name of await readdir(this.#folder)) if (!kept.has(name)) await rm(join(this.#folder, name));
  }

  async remove(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
  }
}
