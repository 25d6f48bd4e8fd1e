// Random access to a file in bounded reads, on which the parsers of untrusted weight files are built. It never reads more than is
// requested, and records the file's size at opening so that the parsers can check their offsets.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';

import { asFailure, hasCode, type Failure } from '../../../common/base/failure.ts';
import { widenBfloat16, widenFloat16 } from '../../../common/base/half-floats.ts';
import { bytesOf } from './float-buffer.ts';
import { copyBytes } from '../../engine/bulk-memory.ts';
import { fromStored } from '../../../common/base/sealed-folders.ts';
import { magicBytes, isSealed } from '../../../common/base/sealed-bytes.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';

/** Reads are split into pieces of this size, because the operating system refuses single reads of 2 GiB or more. */
const MAX_READ_BYTES = 1 << 28;
/** Half-precision values are converted in pieces that fit in a core's cache. */
const HALVES_AT_ONCE = 1 << 15;

export interface ByteSource {
  readonly path: string;
  /** The file's base name, for error messages. */
  readonly name: string;
  readonly sizeBytes: number;
  /** Fills `target` with the bytes at `offset`. @throws Failure model-corrupt if the file ends first. */
  readInto(target: Uint8Array, offset: number): void;
  close(): void;
}

/** @throws Failure model-missing if the file does not exist; no-permission if it cannot be read. */
export function openByteSource(path: string): ByteSource {
  const name = basename(path);
  const descriptor = openForReading(path, name);
  const status = fstatSync(descriptor);
  if (!status.isFile()) {
    closeSync(descriptor);
    throw failureFor('model-missing', 'weightsNotFile', { name });
  }
  let isOpen = true;
  return {
    path,
    name,
    sizeBytes: status.size,
    readInto(target, offset) {
      if (!isOpen) throw new TypeError(`${name} was closed`);
      let done = 0;
      while (done < target.byteLength) {
        const wanted = Math.min(MAX_READ_BYTES, target.byteLength - done);
        const got = readSync(descriptor, target, done, wanted, offset + done);
        if (got === 0) throw corrupt(name, `the file ends at byte ${offset + done}, in the middle of its data`);
        done += got;
      }
    },
    close() {
      if (isOpen) closeSync(descriptor);
      isOpen = false;
    },
  };
}

/** Like `openByteSource`, but decrypts a sealed file into memory. @throws Failure also as `fromStored` does. */
export function openStoredSource(path: string): ByteSource {
  const source = openByteSource(path);
  if (source.sizeBytes < magicBytes || !isSealed(filled(source, 0, new Uint8Array(magicBytes)))) return source;
  try {
    const bytes = fromStored(path, filled(source, 0, new Uint8Array(source.sizeBytes)));
    const readInto: ByteSource['readInto'] = (target, offset) =>
      target.set(bytes.subarray(offset, offset + target.length));
    return { ...source, sizeBytes: bytes.length, readInto };
  } finally {
    source.close();
  }
}

/** Fills a typed array with the file's bytes at `offset`, and returns it. */
export function filled<Numbers extends ArrayBufferView>(source: ByteSource, offset: number, numbers: Numbers): Numbers {
  source.readInto(bytesOf(numbers), offset);
  return numbers;
}

/** Reads 16-bit floats (F16 or BF16) at `offset` into `values` as float32, and returns `values`. */
export function filledFromHalves(
  source: ByteSource,
  offset: number,
  format: string,
  values: Float32Array,
): Float32Array {
  const widen = format === 'F16' ? widenFloat16 : widenBfloat16;
  const piece = new Uint16Array(Math.min(values.length, HALVES_AT_ONCE));
  const widened = new Uint32Array(piece.length);
  for (let start = 0; start < values.length; start += piece.length) {
    const halves = filled(source, offset + 2 * start, piece.subarray(0, values.length - start));
    widen(halves, widened);
    copyBytes(widened.subarray(0, halves.length), values.subarray(start));
  }
  return values;
}

/** Returns the standard failure for a weight file that violates its format. */
export function corrupt(fileName: string, reason: string): Failure {
  return failureFor('model-corrupt', 'weightsDamaged', { name: fileName, reason });
}

function openForReading(path: string, name: string): number {
  try {
    return openSync(path, 'r');
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR'))
      throw failureFor('model-missing', 'weightsMissing', { path }, { cause: error });
    throw asFailure(error, `reading ${name}`);
  }
}
