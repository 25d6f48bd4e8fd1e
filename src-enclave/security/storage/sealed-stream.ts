// A sealed file: bytes under AES-256-GCM in chunks of 64 KiB, written and read in constant memory. Each file has a key of its
// own, made of the given key and a random salt in its header; a chunk's nonce is its number and whether it is the last (the
// STREAM construction: Hoang, Reyhanitabar, Rogaway, Vizár, CRYPTO 2015). A chunk that was changed, moved, cut off or taken
// from another file is refused before any of its plaintext is given out. Sizes are not hidden.

import { createCipheriv, createDecipheriv, createHash, hkdfSync, randomBytes } from 'node:crypto';
import { open, rm, type FileHandle } from 'node:fs/promises';
import { asFailure, hasCode, whileDoing, type Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

const magic = Buffer.from('CLSEAL01', 'latin1');
const saltBytes = 32;
const headerBytes = magic.length + saltBytes;
const chunkBytes = 65_536;
const tagBytes = 16;

export type Sealed = {
  /** The hash of the plaintext, in hexadecimal. */
  readonly sha256: string;
  readonly bytes: number;
};

export type SealedWriter = {
  /** Rejects with Failure disk-full or no-permission, after which the caller must call `discard`. */
  write(bytes: Uint8Array): Promise<void>;
  /** Completes the file, which is on disk once this resolves. */
  finish(): Promise<Sealed>;
  discard(): Promise<void>;
};

export function fileKeyOf(key: Uint8Array, salt: Uint8Array): Buffer {
  return Buffer.from(hkdfSync('sha256', key, salt, 'cloister sealed file v1', 32));
}

/**
 * Starts a new file.
 * @throws Failure disk-full, no-permission, or run-exists if the path is taken.
 */
export async function createSealed(path: string, key: Uint8Array): Promise<SealedWriter> {
  const salt = randomBytes(saltBytes);
  const fileKey = fileKeyOf(key, salt);
  const file = await open(path, 'wx', 0o600).catch((error: unknown) => {
    if (hasCode(error, 'EEXIST')) throw failureFor('run-exists', 'sealedNameTaken');
    throw asFailure(error, 'writing stored data', 'try again');
  });
  const hash = createHash('sha256');
  let isOpen = true;
  let chunk = 0;
  let bytes = 0;
  const rest = Buffer.alloc(chunkBytes);
  let filled = 0;
  const put = async (content: Uint8Array): Promise<void> =>
    await whileDoing('writing stored data', file.appendFile(content), 'try again');
  const seal = (plain: Uint8Array, isLast: boolean): Buffer => {
    const cipher = createCipheriv('aes-256-gcm', fileKey, nonceOf(chunk++, isLast));
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  await put(Buffer.concat([magic, salt]));
  return {
    write: async (added) => {
      hash.update(added);
      bytes += added.length;
      const sealed: Buffer[] = [];
      for (let start = 0; start < added.length;) {
        // A full chunk is held back until more data arrives, so the last chunk is empty only if the whole file is.
        if (filled === chunkBytes) {
          sealed.push(seal(rest, false));
          filled = 0;
        }
        const taken = Math.min(chunkBytes - filled, added.length - start);
        rest.set(added.subarray(start, start + taken), filled);
        filled += taken;
        start += taken;
      }
      if (sealed.length > 0) await put(Buffer.concat(sealed));
    },
    finish: async () => {
      await put(seal(rest.subarray(0, filled), true));
      try {
        await file.sync();
      } catch (error) {
        throw asFailure(error, 'writing stored data', 'try again');
      } finally {
        isOpen = false;
        await file.close();
      }
      return { sha256: hash.digest('hex'), bytes };
    },
    discard: async () => {
      if (isOpen) await file.close();
      isOpen = false;
      await rm(path, { force: true });
    },
  };
}

/**
 * Yields the plaintext in order, authenticating each chunk first. Chunks before a damaged one are genuine, so a caller that needs the whole
 * file must read to the end before using it.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function* readSealed(path: string, key: Uint8Array): AsyncGenerator<Buffer, void, undefined> {
  const file = await openToRead(path);
  try {
    yield* chunksOf(file, await fileKeyIn(file, key));
  } finally {
    await file.close();
  }
}

/** Like `readSealed`, but takes this file's own key, for a process that may read no other file. */
export async function* readSealedWithFileKey(
  path: string,
  fileKey: Uint8Array,
): AsyncGenerator<Buffer, void, undefined> {
  const file = await openToRead(path);
  try {
    yield* chunksOf(file, fileKey);
  } finally {
    await file.close();
  }
}

/**
 * Returns one file's own key, for a process that may read no other file.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function fileKeyOfFile(path: string, key: Uint8Array): Promise<Buffer> {
  const file = await openToRead(path);
  try {
    return await fileKeyIn(file, key);
  } finally {
    await file.close();
  }
}

async function fileKeyIn(file: FileHandle, key: Uint8Array): Promise<Buffer> {
  const header = await readExactly(file, 0, headerBytes);
  if (header === null || !header.subarray(0, magic.length).equals(magic)) throw damaged();
  return fileKeyOf(key, header.subarray(magic.length));
}

async function* chunksOf(file: FileHandle, fileKey: Uint8Array): AsyncGenerator<Buffer, void, undefined> {
  const { size } = await file.stat();
  let offset = headerBytes;
  for (let chunk = 0; ; chunk++) {
    const length = Math.min(chunkBytes + tagBytes, size - offset);
    const sealed = length < tagBytes ? null : await readExactly(file, offset, length);
    if (sealed === null) throw damaged();
    offset += length;
    const isLast = offset === size;
    const plain = opened(sealed, fileKey, nonceOf(chunk, isLast));
    if (plain.length > 0) yield plain;
    if (isLast) return;
  }
}

function opened(sealed: Buffer, fileKey: Uint8Array, nonce: Uint8Array): Buffer {
  try {
    const decipher = createDecipheriv('aes-256-gcm', fileKey, nonce, { authTagLength: tagBytes });
    decipher.setAuthTag(sealed.subarray(sealed.length - tagBytes));
    return Buffer.concat([decipher.update(sealed.subarray(0, sealed.length - tagBytes)), decipher.final()]);
  } catch (error) {
    throw damaged(error);
  }
}

async function openToRead(path: string): Promise<FileHandle> {
  return await open(path, 'r').catch((error: unknown) => {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) throw failureFor('dataset-missing', 'storedCopyMissing');
    throw asFailure(error, 'reading stored data', 'try again');
  });
}

async function readExactly(file: FileHandle, position: number, length: number): Promise<Buffer | null> {
  const buffer = Buffer.alloc(length);
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await file.read(buffer, filled, length - filled, position + filled);
    if (bytesRead === 0) return null;
    filled += bytesRead;
  }
  return buffer;
}

function nonceOf(chunk: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(chunk, 5, 6);
  nonce[11] = isLast ? 1 : 0;
  return nonce;
}

function damaged(cause?: unknown): Failure {
  return failureFor('dataset-damaged', 'storedCopyAltered', {}, { cause });
}
