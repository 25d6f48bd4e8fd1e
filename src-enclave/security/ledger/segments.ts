// Lists, reads and writes a chain's segment files (`segment-000001.ndjson` and so on), which hold one record per line and are limited in
// size. This file does not interpret the lines.

import { open, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../../common/base/failure.ts';
import { writeAll } from '../../common/base/write-all.ts';

/** This program never writes a larger segment, so larger files are not read. */
export const maxSegmentBytes = 64 * 1024 * 1024;

const namePattern = /^segment-(\d{6}|[1-9]\d{6,9})\.ndjson$/;

export function segmentPath(folder: string, segment: number): string {
  return join(folder, `segment-${String(segment).padStart(6, '0')}.ndjson`);
}

/** Returns the numbers of the existing segments in ascending order, or an empty list if the folder does not exist. */
export async function listSegments(folder: string): Promise<readonly number[]> {
  let names: readonly string[];
  try {
    names = await readdir(folder);
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) return [];
    throw error;
  }
  return names.flatMap((name) => Number(namePattern.exec(name)?.[1] ?? 0) || []).sort((left, right) => left - right);
}

type SegmentLines = {
  readonly bytes: Uint8Array;
  /** The complete lines, without their line feeds. */
  readonly lines: readonly Uint8Array[];
  /** The bytes after the last line feed. */
  readonly tail: Uint8Array;
};

/** Reads a segment. Returns null if it exceeds the maximum size. File system errors are passed on unchanged. */
export async function readSegment(folder: string, segment: number): Promise<SegmentLines | null> {
  const path = segmentPath(folder, segment);
  if ((await stat(path)).size > maxSegmentBytes) return null;
  const bytes = await readFile(path);
  const lines: Uint8Array[] = [];
  let start = 0;
  for (let end = bytes.indexOf(10); end !== -1; end = bytes.indexOf(10, start)) {
    lines.push(bytes.subarray(start, end));
    start = end + 1;
  }
  return { bytes, lines, tail: bytes.subarray(start) };
}

/** Reads only the first line of a segment. Returns null if no line ends within `maxBytes`. */
export async function readFirstLine(folder: string, segment: number, maxBytes: number): Promise<Uint8Array | null> {
  const file = await open(segmentPath(folder, segment), 'r');
  try {
    const buffer = Buffer.alloc(maxBytes);
    const { bytesRead } = await file.read(buffer, 0, maxBytes, 0);
    const end = buffer.subarray(0, bytesRead).indexOf(10);
    return end === -1 ? null : buffer.subarray(0, end);
  } finally {
    await file.close();
  }
}

export type SegmentFile = {
  /** Writes all of the bytes at an offset. */
  readonly write: (bytes: Uint8Array, offset: number) => Promise<void>;
  readonly truncate: (size: number) => Promise<void>;
  /** Resolves once the written data would survive a power cut. */
  readonly sync: () => Promise<void>;
  readonly close: () => Promise<void>;
};

/** Opens a segment for writing, creating it if necessary. Tests replace this to simulate a full disk. */
export type OpenSegmentFile = (path: string) => Promise<SegmentFile>;

export const openSegmentFile: OpenSegmentFile = async (path) => {
  const file = await open(path, 'r+').catch(async (error: unknown) => {
    if (hasCode(error, 'ENOENT')) return await open(path, 'wx+', 0o600);
    throw error;
  });
  return {
    write: async (bytes, offset) => writeAll(file, bytes, offset),
    truncate: async (size) => file.truncate(size),
    sync: async () => file.sync(),
    close: async () => file.close(),
  };
};
