// Stores many encrypted records in one file so that each can be read separately. It uses AES-256-GCM under a per-file key derived from the
// given key and a random salt, with each record's number as its nonce. An encrypted header holds the record sizes and metadata. A modified
// or moved record is rejected, but the file's size is not hidden.

import { createHmac, randomBytes } from 'node:crypto';
import { open } from 'node:fs/promises';
import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';
import type { Failure } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { fileKeyOf } from './sealed-stream.ts';
import { numberedNonce, seal, tagBytes, unseal } from '../../common/base/aes-gcm.ts';

const magic = Buffer.from('CLRECS01', 'latin1');
const saltBytes = 32;
const fixedBytes = magic.length + saltBytes + 4;
const maxHeadBytes = 1 << 24;
const headSchema = z.strictObject({ sizes: z.array(z.int().nonnegative()), about: z.unknown() });

export type SealedRecords = {
  /** The metadata that was stored with the records. */
  readonly about: unknown;
  readonly count: number;
  /** @throws Failure dataset-damaged, dataset-missing. */
  readonly read: (index: number) => Promise<Buffer>;
};

function openRecord(key: Uint8Array, index: number, sealed: Uint8Array): Buffer {
  const plain = unseal(key, numberedNonce(index), sealed);
  if (plain === null) throw damaged();
  return plain;
}

function damaged(): Failure {
  return failureFor('dataset-damaged', 'sealedRecordsDamaged');
}

/**
 * Encrypts records and returns the bytes of the file.
 * @param about Metadata, which can be any JSON value.
 */
export function sealRecords(key: Uint8Array, about: unknown, records: readonly Uint8Array[]): Uint8Array {
  const salt = randomBytes(saltBytes);
  const fileKey = fileKeyOf(key, salt);
  const head = seal(
    fileKey,
    numberedNonce(0),
    Buffer.from(JSON.stringify({ sizes: records.map(({ length }) => length), about })),
  );
  const length = Buffer.alloc(4);
  length.writeUInt32BE(head.length);
  return Buffer.concat([
    magic,
    salt,
    length,
    head,
    ...records.map((record, index) => seal(fileKey, numberedNonce(index + 1), record)),
  ]);
}

/** Returns the name for such a file: a keyed hash, which reveals nothing about its content. */
export function nameOfSealed(key: Uint8Array, bytes: Uint8Array): string {
  return createHmac('sha256', key).update('part').update(bytes).digest('hex');
}

/** Returns true if the bytes start like a file of sealed records. */
export function areSealedRecords(bytes: Uint8Array): boolean {
  return bytes.length > fixedBytes && magic.equals(bytes.subarray(0, magic.length));
}

type ReadAt = (position: number, length: number) => Promise<Uint8Array>;

async function openWith(readAt: ReadAt, key: Uint8Array): Promise<SealedRecords> {
  const fixed = Buffer.from(await readAt(0, fixedBytes));
  if (!magic.equals(fixed.subarray(0, magic.length))) throw damaged();
  const fileKey = fileKeyOf(key, fixed.subarray(magic.length, magic.length + saltBytes));
  const headBytes = fixed.readUInt32BE(fixedBytes - 4);
  if (headBytes < tagBytes || headBytes > maxHeadBytes) throw damaged();
  const { sizes, about } = headSchema.parse(
    parseJsonBytes(openRecord(fileKey, 0, await readAt(fixedBytes, headBytes))),
  );
  const starts: number[] = [];
  let position = fixedBytes + headBytes;
  for (const size of sizes) {
    starts.push(position);
    position += size + tagBytes;
  }
  return {
    about,
    count: sizes.length,
    read: async (index) => {
      const size = expectDefined(sizes[index], `record ${index}`);
      return openRecord(fileKey, index + 1, await readAt(expectDefined(starts[index], 'start'), size + tagBytes));
    },
  };
}

/**
 * Opens records that are held in memory.
 * @throws Failure dataset-damaged.
 */
export async function openRecords(bytes: Uint8Array, key: Uint8Array): Promise<SealedRecords> {
  return await openWith(async (position, length) => {
    if (position + length > bytes.length) throw damaged();
    return await Promise.resolve(bytes.subarray(position, position + length));
  }, key);
}

/**
 * Opens records in a file, which is reopened for each read.
 * @throws Failure dataset-damaged.
 */
export async function openRecordsFile(path: string, key: Uint8Array): Promise<SealedRecords> {
  return await openWith(async (position, length) => {
    const file = await open(path, 'r');
    try {
      const bytes = Buffer.alloc(length);
      const { bytesRead } = await file.read(bytes, 0, length, position);
      if (bytesRead !== length) throw damaged();
      return bytes;
    } finally {
      await file.close();
    }
  }, key);
}
