// A crash-safe journal that keeps the latest state in two alternating slots, so that one of them is always intact. After a crash at any
// moment, read() returns the last acknowledged write or the write in progress, never corrupt or older data. It assumes a single writer and
// a disk that honours sync, and it keeps no older states. In a sealed folder, its payloads are encrypted.

import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { join } from 'node:path';

import { syncFolder } from './atomic-file.ts';
import { expectDefined } from './expect.ts';
import { asFailure, Failure, hasCode, translatable, whileDoing } from './failure.ts';
import { readIfThere } from './read-if-exists.ts';
import { isSealed, type Content } from './sealed-bytes.ts';
import { fromStored, sealingKeyFor, toStored } from './sealed-folders.ts';

export type JournalEntry = {
  /** The number of this write, counted from 1. */
  readonly sequence: number;
  /** A copy of the payload that starts at offset 0 of its own buffer, so typed arrays can be laid over it. */
  readonly bytes: Uint8Array<ArrayBuffer>;
};

export type Journal = {
  /** Returns the newest acknowledged entry (after a crash, possibly the write in progress), or null before the first write. */
  readonly read: () => Promise<JournalEntry | null>;
  /** Writes the concatenated parts and resolves to the sequence number once they are on disk. Writes must not overlap. */
  readonly write: (parts: readonly Uint8Array[]) => Promise<number>;
};

/** A file that has been opened for writing and truncated. */
type JournalFile = {
  readonly append: (bytes: Uint8Array) => Promise<void>;
  readonly sync: () => Promise<void>;
  readonly close: () => Promise<void>;
};

/** The file operations that a journal needs. Tests inject a version that crashes and loses unsynced data. */
export type JournalFileSystem = {
  /** Returns the whole content, or null if the file does not exist. */
  readonly read: (path: string) => Promise<Uint8Array | null>;
  readonly create: (path: string) => Promise<JournalFile>;
  readonly syncFile: (path: string) => Promise<void>;
  readonly syncFolder: (path: string) => Promise<void>;
};

/**
 * Opens the journal `name` in an existing folder. Its files, `NAME.0` and `NAME.1`, are created by the first two writes.
 * @throws Failure `run-invalid` if both slots exist and neither is intact, which a crash cannot cause; `disk-full` or `no-permission` for
 * operating system errors, also from `write`.
 */
export async function openJournal(
  folder: string,
  name: string,
  fileSystem: JournalFileSystem = nodeFileSystem,
): Promise<Journal> {
  const path = join(folder, name);
  const slots = [new Slot(`${path}.0`, fileSystem), new Slot(`${path}.1`, fileSystem)];
  const damaged = (): Failure =>
    new Failure(
      'run-invalid',
      translatable(
        `The journal ${name} in ${folder} is damaged. Restore the folder from a backup, or start again in a new folder.`,
        'journalDamaged',
        { name, folder },
      ),
    );

  const settle = async (): Promise<{ newest: Slot | null; sequence: number }> => {
    const whole: { slot: Slot; sequence: number }[] = [];
    // The slots are read in turn, because each may take gigabytes.
    for (const slot of slots) {
      const found = (await slot.read())?.sequence;
      if (found !== undefined) whole.push({ slot, sequence: found });
    }
    // A process may have died after creating a slot but before its name was durable. After this sync, every slot that exists is durable.
    await fileSystem.syncFolder(folder);
    const [newest] = whole.sort((left, right) => right.sequence - left.sequence);
    if (newest === undefined) {
      if (slots.every((slot) => slot.isPresent)) throw damaged();
      return { newest: null, sequence: 0 };
    }
    // A process killed between write and sync leaves an entry that exists only in the page cache. Unless it is synced now, the next write
    // would truncate the only slot that would survive a power cut.
    await fileSystem.syncFile(newest.slot.path);
    return { newest: newest.slot, sequence: newest.sequence };
  };

  let isWriting = false;
  let { newest, sequence } = await whileDoing(`opening the journal ${name} in ${folder}`, settle());

  const read = async (): Promise<JournalEntry | null> => {
    if (newest === null) return null;
    const entry = await newest.read();
    if (entry?.sequence !== sequence) throw damaged();
    return { sequence, bytes: fromStored(path, entry.bytes) };
  };

  const write = async (parts: readonly Uint8Array[]): Promise<number> => {
    if (isWriting) throw new TypeError(`journal ${name}: the previous write has not finished`);
    isWriting = true;
    try {
      const target = expectDefined(
        slots.find((slot) => slot !== newest),
        'slot',
      );
      const isNew = !target.isPresent;
      const content = toStored(path, parts);
      await target.write(sequence + 1, content);
      content.release?.();
      if (isNew) await fileSystem.syncFolder(folder);
      // The state is updated only after success, so that the write after a failure reuses the same slot.
      target.isPresent = true;
      newest = target;
      sequence++;
      return sequence;
    } catch (error) {
      throw asFailure(error, `writing the journal ${name} in ${folder}`);
    } finally {
      isWriting = false;
    }
  };

  // Entries from before the folder was sealed are replaced in both slots.
  const earlier = sealingKeyFor(path) !== null && slots.some((slot) => slot.wasPlain) ? await read() : null;
  if (earlier !== null) for (const _ of slots) await write([earlier.bytes]);

  return { read, write };
}

/**
 * Reads the newest intact entry without writing or syncing anything, so it can be used while another process writes. A power cut may still
 * lose the entry that it returns. Returns null if nothing has been written yet.
 * @throws Failure `run-invalid` if both slots exist and neither is intact, which a concurrent writer can cause briefly.
 */
export async function peekJournal(folder: string, name: string): Promise<JournalEntry | null> {
  const slots = ['0', '1'].map((number) => new Slot(join(folder, `${name}.${number}`), nodeFileSystem));
  const entries = await Promise.all(slots.map(async (slot) => await slot.read()));
  const [newest] = entries.flatMap((entry) => entry ?? []).sort((left, right) => right.sequence - left.sequence);
  if (newest === undefined && slots.every((slot) => slot.isPresent))
    throw new Failure(
      'run-invalid',
      translatable(`The journal ${name} in ${folder} is damaged.`, 'journalDamaged', { name, folder }),
    );
  return newest ?? null;
}

// Slot layout, little-endian: magic u32, version u32, sequence u64, payload length u64, SHA-256 of those 24 bytes and the payload, payload.
// The checksum covers the header so that a flipped bit cannot make an old slot look like the newest.
const magic = 0x4c4a4c43; // "CLJL"
const version = 1;
const digestOffset = 24;
const headerSize = 56;

class Slot {
  readonly path: string;
  /** True if the file exists and its directory entry is known to be durable. */
  isPresent = false;
  /** True if the last read found a payload that is not encrypted, even an incomplete one. */
  wasPlain = false;
  readonly #fileSystem: JournalFileSystem;

  constructor(path: string, fileSystem: JournalFileSystem) {
    this.path = path;
    this.#fileSystem = fileSystem;
  }

  async read(): Promise<JournalEntry | null> {
    const file = await this.#fileSystem.read(this.path);
    this.isPresent = file !== null;
    if (file === null || file.length < headerSize) return null;
    this.wasPlain = !isSealed(file.subarray(headerSize));
    const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
    if (view.getUint32(0, true) !== magic || view.getUint32(4, true) !== version) return null;
    if (view.getBigUint64(16, true) !== BigInt(file.length - headerSize)) return null;
    const payload = file.subarray(headerSize);
    if (!digest(file.subarray(0, digestOffset), [payload]).equals(file.subarray(digestOffset, headerSize))) return null;
    return { sequence: Number(view.getBigUint64(8, true)), bytes: new Uint8Array(payload) };
  }

  async write(sequence: number, parts: Content): Promise<void> {
    const header = Buffer.alloc(headerSize);
    header.writeUInt32LE(magic, 0);
    header.writeUInt32LE(version, 4);
    header.writeBigUInt64LE(BigInt(sequence), 8);
    header.writeBigUInt64LE(BigInt(parts.sizeBytes), 16);
    digest(header.subarray(0, digestOffset), parts).copy(header, digestOffset);
    const file = await this.#fileSystem.create(this.path);
    try {
      await file.append(header);
      for (const part of parts) await file.append(part);
      await file.sync();
    } finally {
      await file.close();
    }
  }
}

/** Node hashes and reads less than 2 GiB in one call (`kIoMaxLength` in lib/internal/fs/utils.js), and an entry can be larger. */
const maxPieceBytes = 2 ** 30;

function digest(start: Uint8Array, parts: Iterable<Uint8Array>): Buffer {
  const hash = createHash('sha256').update(start);
  for (const part of parts)
    for (let at = 0; at < part.length; at += maxPieceBytes) hash.update(part.subarray(at, at + maxPieceBytes));
  return hash.digest();
}

async function readInPieces(path: string): Promise<Uint8Array> {
  const file = await open(path, 'r');
  try {
    const bytes = new Uint8Array((await file.stat()).size);
    for (let at = 0; ;) {
      const { bytesRead } = await file.read(bytes.subarray(at, at + maxPieceBytes));
      at += bytesRead;
      if (bytesRead === 0 || at === bytes.length) return bytes.subarray(0, at);
    }
  } finally {
    await file.close();
  }
}

const nodeFileSystem: JournalFileSystem = {
  read: async (path) =>
    await readIfThere(path).catch(async (error: unknown) => {
      if (hasCode(error, 'ERR_FS_FILE_TOO_LARGE')) return await readInPieces(path);
      throw error;
    }),
  create: async (path) => {
    const file = await open(path, 'w');
    return {
      append: async (bytes) => file.writeFile(bytes),
      sync: async () => file.sync(),
      close: async () => file.close(),
    };
  },
  syncFile: async (path) => {
    const file = await open(path, 'r+');
    try {
      await file.sync();
    } finally {
      await file.close();
    }
  },
  syncFolder,
};
