// A write to a file can succeed with only part of its bytes, for example when the disk fills up (write(2), and `bytesWritten` in Node's
// documentation of `filehandle.write`). Writing the rest then either completes it or raises the error.

import type { FileHandle } from 'node:fs/promises';

/** Writes all of `bytes` at `position`, or else at the file's current position. */
export async function writeAll(file: FileHandle, bytes: Uint8Array, position?: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const at = position === undefined ? null : position + done;
    done += (await file.write(bytes, done, bytes.length - done, at)).bytesWritten;
  }
}
