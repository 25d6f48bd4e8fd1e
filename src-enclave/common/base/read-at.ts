// Reads a range of a file or a disk.

import { closeSync, openSync, readSync } from 'node:fs';

/** The result is shorter than `length` if the file ends first. */
export function readAt(path: string, position: number, length: number): Buffer {
  const [file, bytes] = [openSync(path, 'r'), Buffer.alloc(length)];
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, length, position));
  } finally {
    closeSync(file);
  }
}
