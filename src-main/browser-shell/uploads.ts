// Receives files that the browser page uploads, independently of HTTP. Each upload gets its own folder under downloads/uploads, accepts
// only the files it declared, and is deleted if it fails, is aborted or goes idle. The caller that receives the path of a completed upload
// owns its files.

import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Transform, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { expectRoom, freeDiskBytes, type FreeBytes } from '../../src-enclave/common/base/disk-space.ts';
import { asFailure, Failure } from '../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';
import type { UploadBegin } from '../contract/uploads.ts';
import { uploadSegments } from './upload-names.ts';

export type UploadsOptions = {
  /** The parent folder of all uploads. It is created on demand. */
  readonly folder: string;
  readonly freeBytes?: FreeBytes;
  readonly idleMs?: number;
  readonly maxParallel?: number;
};

type Part = { readonly path: string; readonly sizeBytes: number; state: 'waiting' | 'arriving' | 'done' };
type Upload = {
  readonly id: string;
  readonly folder: string;
  readonly chosen: string;
  readonly parts: readonly Part[];
  readonly cancel: AbortController;
  failure: Failure | null;
  idle: NodeJS.Timeout | null;
};

const tryAgain = 'choose the file or folder again';

export class Uploads {
  readonly #folder: string;
  readonly #freeBytes: FreeBytes;
  readonly #idleMs: number;
  readonly #maxConcurrent: number;
  readonly #uploads = new Map<string, Upload>();
  /** The IDs of completed uploads. Their files have a new owner and must not be deleted as leftovers. */
  readonly #handedOver = new Set<string>();

  constructor({ folder, freeBytes = freeDiskBytes, idleMs = 120_000, maxParallel = 4 }: UploadsOptions) {
    this.#folder = folder;
    this.#freeBytes = freeBytes;
    this.#idleMs = idleMs;
    this.#maxConcurrent = maxParallel;
  }

  /** @throws Failure option-invalid, disk-full, no-permission. */
  async begin(wanted: UploadBegin): Promise<string> {
    const names = uploadSegments(wanted);
    if (this.#uploads.size >= this.#maxConcurrent) throw failureFor('option-invalid', 'uploadsTooMany');
    const id = randomBytes(16).toString('hex');
    const folder = join(this.#folder, id);
    const parts = names.map((segments, index): Part => ({
      path: join(folder, ...segments),
      sizeBytes: wanted.files[index]?.sizeBytes ?? 0,
      state: 'waiting',
    }));
    const upload: Upload = {
      id,
      folder,
      chosen: join(folder, names[0]?.[0] ?? ''),
      parts,
      cancel: new AbortController(),
      failure: null,
      idle: null,
    };
    this.#uploads.set(id, upload);
    try {
      await expectRoom(this.#folder, this.#pendingBytes(), 'The upload', this.#freeBytes);
      for (const path of new Set([folder, ...parts.map((part) => dirname(part.path))]))
        await mkdir(path, { recursive: true, mode: 0o700 });
    } catch (error) {
      await this.#discard(upload);
      throw asFailure(error, 'receiving the upload', tryAgain);
    }
    this.#resetIdleTimer(upload);
    return id;
  }

  /**
   * Writes one file of an upload. If that fails, all files of the upload are deleted and `end` reports the reason.
   * @param declaredBytes The size that the request declares, or null if it declares none.
   * @throws Failure
   */
  async receive(id: string, index: number, bytes: Readable, declaredBytes: number | null): Promise<void> {
    const upload = this.#find(id);
    const part = upload.parts[index];
    if (part === undefined || part.state !== 'waiting' || upload.failure !== null)
      throw failureFor('message-invalid', 'uploadUnexpected');
    part.state = 'arriving';
    if (upload.idle !== null) clearTimeout(upload.idle);
    try {
      if (declaredBytes !== part.sizeBytes) throw changedSize();
      await pipeline(bytes, exactly(part.sizeBytes), createWriteStream(part.path, { flags: 'wx', mode: 0o600 }), {
        signal: upload.cancel.signal,
      });
      part.state = 'done';
    } catch (error) {
      const failure = asFailure(error, 'receiving the upload', tryAgain);
      upload.failure = failure instanceof Failure ? failure : failureFor('cancelled', 'uploadInterrupted');
      await rm(upload.folder, { recursive: true, force: true });
      throw upload.failure;
    } finally {
      this.#resetIdleTimer(upload);
    }
  }

  /**
   * Completes an upload and passes its path to `handOver`, the new owner. The files are deleted if `handOver` throws.
   * @throws Failure if the upload failed or is incomplete, and whatever `handOver` throws.
   */
  async end<T>(id: string, handOver: (path: string) => Promise<T>): Promise<T> {
    const upload = this.#find(id);
    const failure =
      upload.failure ??
      (upload.parts.every(({ state }) => state === 'done') ? null : failureFor('cancelled', 'uploadIncomplete'));
    if (failure !== null) {
      await this.#discard(upload);
      throw failure;
    }
    if (upload.idle !== null) clearTimeout(upload.idle);
    this.#uploads.delete(id);
    this.#handedOver.add(id);
    try {
      return await handOver(upload.chosen);
    } catch (error) {
      this.#handedOver.delete(id);
      await this.#discard(upload);
      throw error;
    }
  }

  /** Cancels an upload and deletes its files. An unknown ID is ignored. */
  async abort(id: string): Promise<void> {
    const upload = this.#uploads.get(id);
    if (upload !== undefined) await this.#discard(upload);
  }

  /** Deletes uploads left over from earlier launches. Call it only if no other process is using the data folder. */
  async removeLeftovers(): Promise<void> {
    const names = await readdir(this.#folder).catch(() => []);
    const old = names.filter((name) => !this.#uploads.has(name) && !this.#handedOver.has(name));
    await Promise.all(old.map((name) => rm(join(this.#folder, name), { recursive: true, force: true })));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#uploads.values()].map((upload) => this.#discard(upload)));
  }

  #find(id: string): Upload {
    const upload = this.#uploads.get(id);
    if (upload === undefined) throw failureFor('cancelled', 'uploadCancelled');
    return upload;
  }

  /**
   * Returns the total size of the files that all uploads have yet to finish. Finished files are excluded, because the free disk space
   * already reflects them.
   */
  #pendingBytes(): number {
    const parts = [...this.#uploads.values()].flatMap((upload) => (upload.failure === null ? upload.parts : []));
    return parts.reduce((sum, { state, sizeBytes }) => sum + (state === 'done' ? 0 : sizeBytes), 0);
  }

  #resetIdleTimer(upload: Upload): void {
    if (!this.#uploads.has(upload.id)) return;
    if (upload.idle !== null) clearTimeout(upload.idle);
    if (upload.parts.some(({ state }) => state === 'arriving') && upload.failure === null) return;
    upload.idle = setTimeout(() => void this.#discard(upload), this.#idleMs);
    upload.idle.unref();
  }

  async #discard(upload: Upload): Promise<void> {
    this.#uploads.delete(upload.id);
    if (upload.idle !== null) clearTimeout(upload.idle);
    upload.cancel.abort();
    await rm(upload.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function changedSize(): Failure {
  return failureFor('data-invalid', 'uploadChanged');
}

function exactly(sizeBytes: number): Transform {
  let seen = 0;
  return new Transform({
    transform(chunk: Uint8Array, _encoding, done) {
      seen += chunk.length;
      if (seen > sizeBytes) done(changedSize());
      else done(null, chunk);
    },
    flush(done) {
      done(seen === sizeBytes ? null : changedSize());
    },
  });
}
