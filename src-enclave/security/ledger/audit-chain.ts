// Opens this computer's audit log for writing. The log is an append-only hash chain whose heads are signed with the device key, and an
// entry is on disk once `append` resolves. It assumes a disk that honours syncs, and a single writer, which the folder's lock ensures.
// Records are never changed or removed, except that `retain` deletes whole old segments after recording this in the chain.

import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { asFailure, hasCode, whileDoing } from '../../common/base/failure.ts';
import { type FolderLock, takeFolder } from '../../common/base/folder-lock.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { type AuditEvent, auditEventSchema } from '../../common/schemas/datasets/audit-event.ts';
import { DataHistory, type HistoryEntry } from './data-history.ts';
import { type DeviceKey, openDeviceKey } from './device-key.ts';
import { type Head, retentionStatement, signHead } from './head.ts';
import { findEnd, type VerifiedPrefix } from './chain-tail.ts';
import { type AuditEntry, entryOf, type EntryRange, readEntries } from './read-chain.ts';
import { type AuditRecord, momentOf, maxUnsigned, noHash } from './record.ts';
import { planRetention, removeSegments } from './retention.ts';
import { type OpenSegmentFile, openSegmentFile } from './segments.ts';
import { asLogFailure, SegmentWriter, type Unplaced, type Waiting } from './segment-writer.ts';
import { writeAttachment } from './attachments.ts';

export type AuditChainOptions = {
  readonly nowMs: () => number;
  /**
   * The number of records after which a head is signed (at most 256). It limits how many records an attacker without the key could rewrite.
   */
  readonly signEvery?: number;
  /** The maximum size of a segment, from 4 KiB to 32 MiB. It is exceeded only if a single record is larger. */
  readonly segmentBytes?: number;
  readonly patienceMs?: number;
  /** Pass the same object each time, so that only the records added since the last opening need to be verified. */
  readonly verified?: VerifiedPrefix;
  /** Pass the same object each time, so that `history` parses only the records added since its last call. */
  readonly history?: DataHistory;
  /** Replaces file access in tests, to simulate a full disk. */
  readonly openFile?: OpenSegmentFile;
};

export type AuditChain = {
  /** The chain's ID (32 hexadecimal digits). */
  readonly chain: string;
  /** The device's public key (64 hexadecimal digits). */
  readonly publicKey: string;
  /** Signs a statement with the device key. The statement must name the chain, and its form must identify its purpose. */
  sign(statement: object): string;
  /**
   * Appends an entry and resolves once it is on disk. Concurrent calls share a sync and keep their order.
   * @throws Failure disk-full if the log cannot be written; the action to be logged must then not be carried out. No entry is written, and
   * the same call may succeed later. After an I/O error, every further call throws until the chain is reopened, and the chain then shows
   * whether the entry was written.
   * @throws TypeError if the event is invalid.
   */
  append(event: AuditEvent): Promise<AuditEntry>;
  /** Stores encrypted bytes beside the log, and returns the hash by which an entry can name them. They are never exported. */
  attach(bytes: Uint8Array): Promise<string>;
  /** Returns a freshly signed head over all acknowledged entries, for depositing elsewhere. The head is not written to the log. */
  head(): Promise<Head>;
  /** Returns entries in order, starting at an index. */
  entries(range: EntryRange): Promise<AuditEntry[]>;
  /** Returns all entries about privacy budgets, runs, adapters, withdrawals and restored backups, oldest first. */
  history(): Promise<readonly HistoryEntry[]>;
  /**
   * Removes whole segments whose entries are all older than `beforeMs`. Returns null if none can be removed.
   * @throws Failure disk-full, no-permission.
   */
  retain(options: { readonly beforeMs: number }): Promise<Removed | null>;
  /**
   * Signs any unsigned entries and releases the folder's lock. It is safe to call twice.
   * @throws The same failures as `append`.
   */
  close(): Promise<void>;
};

export type Removed = {
  readonly segments: { readonly first: number; readonly last: number };
  readonly entries: { readonly first: number; readonly last: number };
};

const maxBatchSize = 512;

/**
 * Opens the chain in a folder, or creates one. A last line that a crash left incomplete is removed, and an entry records this.
 * @throws Failure data-folder-in-use, run-invalid (the newest segment is broken or the key is missing), state-newer, disk-full,
 * no-permission.
 */
export async function openAuditChain(folder: string, options: AuditChainOptions): Promise<AuditChain> {
  const { nowMs, signEvery = 64, segmentBytes = 4 * 1024 * 1024, openFile = openSegmentFile } = options;
  expectInteger(signEvery, 1, maxUnsigned, 'signEvery');
  expectInteger(segmentBytes, 4096, 32 * 1024 * 1024, 'segmentBytes');
  let lock: FolderLock | null = null;
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    lock = await takeFolder(folder, failureMessage('auditInUse'), options.patienceMs);
    const { end, tail, firstSegment } = await findEnd(folder, options.verified);
    const key = await openDeviceKey(folder, end === null);
    if (end !== null && end.key !== key.publicKey) throw failureFor('run-invalid', 'auditKeyDiffers');
    const chain = end?.chain ?? randomBytes(16).toString('hex');
    const setting = { folder, chain, key, signEvery, segmentBytes, openFile };
    const cursor = end ?? { segment: 1, records: 0, sizeBytes: 0, index: 0, hash: noHash, unsigned: 0, signEvery };
    const writer = await SegmentWriter.open(setting, cursor, tail, momentOf(nowMs()));
    // Finish a removal that was recorded in the chain but interrupted by a crash.
    const removed = end?.retention?.segments.last ?? 0;
    if (firstSegment <= removed) await removeSegments(folder, removed);
    return chainOver({ folder, chain, key, nowMs, writer, lock, history: options.history ?? new DataHistory() });
  } catch (error) {
    lock?.release();
    if (hasCode(error, 'EEXIST', 'ENOTDIR'))
      throw failureFor('option-invalid', 'auditPathNotFolder', { folder }, { cause: error });
    throw asLogFailure(error);
  }
}

type Parts = {
  readonly folder: string;
  readonly chain: string;
  readonly key: DeviceKey;
  readonly nowMs: () => number;
  readonly writer: SegmentWriter;
  readonly lock: FolderLock;
  readonly history: DataHistory;
};

function chainOver({ folder, chain, key, nowMs, writer, lock, history }: Parts): AuditChain {
  const inTurn = createSerialQueue();
  let queue: Waiting[] = [];
  let isClosed = false;
  const now = (): string => momentOf(nowMs());

  const flush = async (): Promise<void> => {
    while (queue.length > 0) {
      const batch = queue.slice(0, maxBatchSize);
      queue = queue.slice(maxBatchSize);
      await writer.append(batch);
    }
  };
  /** Queues a record. All records queued during one sync are written together with the next. */
  const write = (unplaced: Unplaced): Promise<AuditRecord> => {
    if (isClosed) throw new TypeError('the audit chain is closed');
    const standing = new Promise<AuditRecord>((stands, fails) => {
      queue.push({ ...unplaced, stands, fails });
    });
    void inTurn(flush);
    return standing;
  };

  return {
    chain,
    publicKey: key.publicKey,
    sign: (statement) => key.sign(statement),

    append: async (event) => {
      const { data, error } = auditEventSchema.safeParse(event);
      // The message quotes neither values nor unknown keys, because they may be the very text that must not be logged.
      if (data === undefined)
        throw new TypeError(
          `invalid audit event: ${String(error.issues[0]?.path[0] ?? '')} ${error.issues[0]?.code ?? ''}`,
        );
      return entryOf(await write({ at: now(), event: () => ({ kind: 'event', ...data }) }));
    },

    attach: async (bytes) => await writeAttachment(folder, bytes),

    head: async () =>
      await inTurn(async () => {
        await flush();
        const { index, hash } = writer.cursor;
        return signHead(key, { chain, index, hash, at: now() });
      }),

    entries: async (range) => {
      const { index } = writer.cursor;
      return (await readEntries(folder, range)).filter((entry) => entry.index <= index);
    },

    history: async () => await inTurn(async () => await history.read(folder)),

    retain: async ({ beforeMs }) => {
      let plan;
      try {
        plan = await inTurn(async () => await planRetention(folder, beforeMs, writer.cursor.segment));
        if (plan === null) return null;
      } catch (error) {
        throw asFailure(error, 'reading the audit log', 'try again');
      }
      const named = plan;
      await write({
        at: now(),
        event: (place) => ({
          kind: 'retention',
          ...named,
          signature: key.sign(retentionStatement(chain, named, place)),
        }),
      });
      const removed = inTurn(async () => await removeSegments(folder, named.segments.last));
      await whileDoing('removing old parts of the audit log', removed, 'try again');
      return { segments: named.segments, entries: named.entries };
    },

    close: async () => {
      if (isClosed) return;
      isClosed = true;
      try {
        await inTurn(async () => {
          await flush();
          await writer.close(now());
        });
      } finally {
        lock.release();
      }
    },
  };
}

function expectInteger(value: number, least: number, most: number, name: string): void {
  if (!Number.isSafeInteger(value) || value < least || value > most)
    throw new RangeError(`${name} must be an integer from ${least} to ${most}, got ${value}`);
}
