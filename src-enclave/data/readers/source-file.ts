// Streams the bytes of one source file, decompressing it if it is gzip. Only regular files are opened, read-only and by their real path,
// and never through a link that leads out of a chosen folder. A file that shrinks, grows or is replaced during reading is refused, because
// a partial export would otherwise pass for a complete one.

import { constants } from 'node:fs';
import { open, realpath, stat } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { basename, sep } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';

import { hasCode } from '../../common/base/failure.ts';
import { quantity } from '../../common/i18n/failure-messages.ts';
import { gzipFreeBytes, maximumFileBytes, maximumGzipRatio } from './limits.ts';
import type { ReadProgress } from './read-progress.ts';
import { asSourceFailure, changedWhileRead, formatBytes, invalid } from './source-failure.ts';

export type SourceFile = {
  readonly name: string;
  /** The real path, with all links resolved. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly modifiedMs: number;
  readonly inode: number;
  readonly isGzip: boolean;
  /** The content of a small file that is already in memory, and has no path. */
  readonly bytes?: Buffer;
};

export function fileInMemory(name: string, bytes: Buffer): SourceFile {
  return { name, path: '', sizeBytes: bytes.length, modifiedMs: 0, inode: 0, isGzip: false, bytes };
}

const pieceBytes = 256 * 1024;

/**
 * Resolves a chosen path to its real path.
 * @throws Failure data-missing, no-permission, data-invalid.
 */
export async function realPathOf(path: string): Promise<string> {
  return realpath(path).catch((error: unknown) => {
    throw asSourceFailure(error, basename(path));
  });
}

export const isInside = (root: string, path: string): boolean =>
  path === root || path.startsWith(root.endsWith(sep) ? root : root + sep);

/**
 * Checks a file and records its size and identity. `path` must be a real path.
 * @throws Failure unless it is a readable regular file of at most 16 GB.
 */
export async function openSourceFile(path: string): Promise<SourceFile> {
  const name = basename(path);
  return withHandle(path, async (handle) => {
    const found = await handle.stat();
    if (!found.isFile()) throw invalid('notAFile', { name });
    if (found.size > maximumFileBytes)
      throw invalid('fileTooLarge', {
        name,
        size: quantity(formatBytes(found.size)),
        limit: quantity(formatBytes(maximumFileBytes)),
      });
    const magic = Buffer.alloc(2);
    const { bytesRead } = await handle.read(magic, 0, 2, 0);
    return {
      name,
      path,
      sizeBytes: found.size,
      modifiedMs: found.mtimeMs,
      inode: found.ino,
      isGzip: bytesRead === 2 && magic[0] === 0x1f && magic[1] === 0x8b,
    };
  });
}

/**
 * Yields the file's bytes. With `sampleBytes`, it yields only about that many from the start and skips the final check for changes.
 * @throws Failure data-invalid if the file changed, or if the archive is damaged or expands beyond the limits.
 */
export async function* readBytes(
  file: SourceFile,
  progress: ReadProgress,
  sampleBytes = Number.POSITIVE_INFINITY,
): AsyncGenerator<Buffer, void, undefined> {
  if (file.bytes) return yield file.bytes;
  let given = 0;
  const source = file.isGzip ? unpack(file, progress, sampleBytes) : readRaw(file, progress, sampleBytes);
  for await (const piece of source) {
    given += piece.length;
    yield piece;
    if (given >= sampleBytes) return;
  }
}

/** Returns the bytes from `start` up to `end`, or fewer at the end of the file. It serves formats that need random access. */
export async function readRange(file: SourceFile, start: number, end: number): Promise<Buffer> {
  if (file.bytes) return file.bytes.subarray(start, end);
  return withHandle(file.path, async (handle) => {
    const buffer = Buffer.alloc(Math.max(0, Math.min(end, file.sizeBytes) - start));
    let filled = 0;
    while (filled < buffer.length) {
      const { bytesRead } = await handle.read(buffer, filled, buffer.length - filled, start + filled);
      if (bytesRead === 0) throw changedWhileRead();
      filled += bytesRead;
    }
    return buffer;
  });
}

/** @throws Failure data-invalid if the file has changed since it was opened. */
export async function checkUnchanged(file: SourceFile): Promise<void> {
  if (file.bytes) return;
  const now = await stat(file.path).catch(() => null);
  if (now?.size !== file.sizeBytes || now.mtimeMs !== file.modifiedMs || now.ino !== file.inode)
    throw changedWhileRead();
}

// The open flags prevent blocking on a named pipe, and following a link that was put in place after the check.
async function withHandle<T>(path: string, use: (handle: FileHandle) => Promise<T>): Promise<T> {
  const name = basename(path);
  const before = await stat(path).catch((error: unknown) => {
    throw asSourceFailure(error, name);
  });
  if (before.isDirectory()) throw invalid('fileNeeded', { name });
  const flags = [constants.O_NOFOLLOW, constants.O_NONBLOCK].reduce(
    (all: number, flag: number | undefined) => all | (flag ?? 0),
    constants.O_RDONLY,
  );
  const handle = await open(path, flags).catch((error: unknown) => {
    throw asSourceFailure(error, name);
  });
  try {
    return await use(handle);
  } catch (error) {
    throw asSourceFailure(error, name);
  } finally {
    await handle.close();
  }
}

async function* readRaw(
  file: SourceFile,
  progress: ReadProgress,
  sampleBytes: number,
): AsyncGenerator<Buffer, void, undefined> {
  const handle = await open(file.path, constants.O_RDONLY).catch((error: unknown) => {
    throw asSourceFailure(error, file.name);
  });
  try {
    let at = 0;
    while (at < sampleBytes) {
      progress.check();
      const buffer = Buffer.allocUnsafeSlow(Math.min(pieceBytes, sampleBytes - at));
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, at);
      if (bytesRead === 0) break;
      at += bytesRead;
      if (at > file.sizeBytes) throw changedWhileRead();
      progress.advance(bytesRead);
      if (sampleBytes !== Number.POSITIVE_INFINITY) progress.sample(bytesRead);
      yield buffer.subarray(0, bytesRead);
    }
    if (sampleBytes === Number.POSITIVE_INFINITY) await checkUnchanged(file);
  } catch (error) {
    throw asSourceFailure(error, file.name);
  } finally {
    await handle.close();
  }
}

async function* unpack(
  file: SourceFile,
  progress: ReadProgress,
  sampleBytes: number,
): AsyncGenerator<Buffer, void, undefined> {
  const gunzip = createGunzip({ chunkSize: pieceBytes });
  const [stop, isSample] = [new AbortController(), sampleBytes !== Number.POSITIVE_INFINITY];
  // An error here also ends the loop below, which reports it.
  const feeding = pipeline(Readable.from(readRaw(file, progress, Number.POSITIVE_INFINITY)), gunzip, {
    signal: stop.signal,
    end: true,
  }).catch(() => {});
  let unpacked = 0;
  try {
    const pieces: AsyncIterable<Buffer> = gunzip;
    for await (const piece of pieces) {
      unpacked += piece.length;
      if (isSample && unpacked >= sampleBytes) progress.sample(gunzip.bytesWritten);
      checkUnpacked(file, unpacked, gunzip.bytesWritten);
      yield piece;
    }
    if (isSample) progress.sample(file.sizeBytes);
  } catch (error) {
    if (isSample && unpacked > 0 && hasCode(error, 'Z_BUF_ERROR')) return;
    if (hasCode(error, 'Z_BUF_ERROR')) throw invalid('gzipIncomplete', { name: file.name });
    if (hasCode(error, 'Z_DATA_ERROR', 'Z_NEED_DICT', 'Z_STREAM_ERROR'))
      throw invalid('gzipDamaged', { name: file.name });
    throw error;
  } finally {
    stop.abort();
    await feeding;
  }
}

function checkUnpacked(file: SourceFile, unpacked: number, packed: number): void {
  if (unpacked > maximumFileBytes)
    throw invalid('gzipTooLarge', { name: file.name, limit: quantity(formatBytes(maximumFileBytes)) });
  if (unpacked > gzipFreeBytes && unpacked > packed * maximumGzipRatio)
    throw invalid('gzipRatio', { name: file.name, ratio: String(maximumGzipRatio) });
}
