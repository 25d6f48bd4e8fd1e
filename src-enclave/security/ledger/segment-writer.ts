// Writes records to the chain: it assigns their positions, signs a head at regular intervals and starts a new segment when one is full. For
// its callers, a batch is written completely or not at all, and a failed batch leaves the cursor unchanged.

import { rm } from 'node:fs/promises';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import { asFailure, hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { DeviceKey } from './device-key.ts';
import { statementOf } from './head.ts';
import { type AuditRecord, chainFormat, encodeRecord, type RecordEvent, type RecordPlace } from './record.ts';
import { type OpenSegmentFile, type SegmentFile, segmentPath } from './segments.ts';

export type Cursor = {
  readonly segment: number;
  readonly records: number;
  readonly sizeBytes: number;
  readonly index: number;
  readonly hash: string;
  readonly unsigned: number;
  /** The number of records between signatures, as declared in the first record of the newest segment that has one. */
  readonly signEvery: number;
};

/** A record that has no position in the chain yet. `event` is a function because some events sign their position. */
export type Unplaced = {
  readonly at: string;
  readonly event: (place: RecordPlace) => RecordEvent;
};

export type Waiting = Unplaced & {
  readonly stands: (record: AuditRecord) => void;
  readonly fails: (error: unknown) => void;
};

type WriterSetting = {
  readonly folder: string;
  readonly chain: string;
  readonly key: DeviceKey;
  readonly signEvery: number;
  readonly segmentBytes: number;
  readonly openFile: OpenSegmentFile;
};

type Placed = { readonly record: AuditRecord; readonly line: Buffer; readonly cursor: Cursor };

/** The space reserved for the head that ends a segment. */
const headBytes = 512;

export class SegmentWriter {
  readonly #setting: WriterSetting;
  #cursor: Cursor;
  #file: SegmentFile;
  /** The signing interval that the current segment declares. A new setting applies from the next segment. */
  #signEvery: number;
  /** The I/O error after which the disk's content is unknown, or null. It blocks writes until the chain is reopened. */
  #broken: unknown = null;

  private constructor(setting: WriterSetting, cursor: Cursor, file: SegmentFile) {
    this.#setting = setting;
    this.#cursor = cursor;
    this.#file = file;
    this.#signEvery = cursor.records === 0 ? setting.signEvery : cursor.signEvery;
  }

  /**
   * Resumes writing at a cursor. `tail` holds the bytes that follow it in the file, which are removed. File system errors are passed on
   * unchanged.
   */
  static async open(setting: WriterSetting, cursor: Cursor, tail: Uint8Array, at: string): Promise<SegmentWriter> {
    const file = await setting.openFile(segmentPath(setting.folder, cursor.segment));
    const writer = new SegmentWriter(setting, cursor, file);
    try {
      const start = cursor.records === 0 ? [writer.#startOf(cursor.segment, at)] : [];
      const torn: Unplaced[] =
        tail.length === 0 ? [] : [{ at, event: () => ({ kind: 'torn', bytes: tail.length, sha256: sha256Hex(tail) }) }];
      const { unsigned } = cursor;
      const unclosed: Unplaced[] = unsigned === 0 ? [] : [{ at, event: () => ({ kind: 'unclosed', unsigned }) }];
      const found = [...start, ...torn, ...unclosed];
      // Overwrite the torn line first and truncate afterwards. A crash in between then leaves a torn line again, so the evidence is never
      // lost.
      await writer.#commit(writer.#placeAll(found.length === 0 ? [] : [...found, writer.#head(at)]), true);
      if (start.length > 0) await syncFolder(setting.folder);
    } catch (error) {
      await file.close().catch(() => undefined);
      throw error;
    }
    return writer;
  }

  get cursor(): Cursor {
    return this.#cursor;
  }

  /** Writes the records and notifies each waiting caller. It never throws, and calls must not overlap. */
  async append(waiting: readonly Waiting[]): Promise<void> {
    let done = 0;
    try {
      while (done < waiting.length) {
        const { placed, count } = this.#fit(waiting.slice(done));
        if (count === 0) {
          await this.#rotate(waiting[done]?.at ?? '');
          continue;
        }
        await this.#commit(placed);
        const own = placed.filter(({ record }) => record.event.kind !== 'head');
        for (const [offset, { record }] of own.entries()) waiting[done + offset]?.stands(record);
        done += count;
      }
    } catch (error) {
      const failure = asLogFailure(error);
      for (const one of waiting.slice(done)) one.fails(failure);
    }
  }

  /** @throws Failure disk-full, no-permission. */
  async close(at: string): Promise<void> {
    try {
      if (this.#broken === null && this.#cursor.unsigned > 0) await this.#commit(this.#placeAll([this.#head(at)]));
    } catch (error) {
      throw asLogFailure(error);
    } finally {
      await this.#file.close().catch(() => undefined);
    }
  }

  /** Places as many records as fit into the segment, together with any heads that become due. */
  #fit(waiting: readonly Unplaced[]): { readonly placed: readonly Placed[]; readonly count: number } {
    const { segmentBytes } = this.#setting;
    const placed: Placed[] = [];
    let cursor = this.#cursor;
    let count = 0;
    for (const one of waiting) {
      const next = this.#place(cursor, one);
      if (next.cursor.sizeBytes + headBytes > segmentBytes && cursor.records > 1) break;
      placed.push(next);
      cursor = next.cursor;
      count++;
      if (cursor.unsigned < this.#signEvery) continue;
      const head = this.#place(cursor, this.#head(one.at));
      placed.push(head);
      cursor = head.cursor;
    }
    return { placed, count };
  }

  async #commit(placed: readonly Placed[], isCutting = false): Promise<void> {
    if (this.#broken !== null) throw this.#broken;
    const { sizeBytes } = this.#cursor;
    const cursor = placed.at(-1)?.cursor ?? this.#cursor;
    try {
      await this.#file.write(Buffer.concat(placed.map(({ line }) => line)), sizeBytes);
      if (isCutting) await this.#file.truncate(cursor.sizeBytes);
    } catch (error) {
      // If this write was replacing a line that a crash left incomplete, do not roll it back. That line must not vanish without an entry
      // that records it.
      if (!isCutting) await this.#undo(sizeBytes, error);
      throw error;
    }
    try {
      await this.#file.sync();
    } catch (error) {
      this.#broken = error;
      throw error;
    }
    this.#cursor = cursor;
  }

  async #undo(sizeBytes: number, cause: unknown): Promise<void> {
    try {
      await this.#file.truncate(sizeBytes);
      await this.#file.sync();
    } catch {
      this.#broken = cause;
    }
  }

  async #rotate(at: string): Promise<void> {
    if (this.#cursor.unsigned > 0) await this.#commit(this.#placeAll([this.#head(at)]));
    const { folder, openFile } = this.#setting;
    const segment = this.#cursor.segment + 1;
    const path = segmentPath(folder, segment);
    const start = this.#place({ ...this.#cursor, segment, records: 0, sizeBytes: 0 }, this.#startOf(segment, at));
    const file = await openFile(path);
    try {
      await file.truncate(0);
      await file.write(start.line, 0);
      await file.sync();
      await syncFolder(folder);
    } catch (error) {
      await file.close().catch(() => undefined);
      // An empty segment would be harmless, but removing it is tidier.
      await rm(path, { force: true }).catch(() => undefined);
      throw error;
    }
    await this.#file.close().catch(() => undefined);
    this.#file = file;
    this.#signEvery = this.#setting.signEvery;
    this.#cursor = start.cursor;
  }

  #startOf(segment: number, at: string): Unplaced {
    const { chain, key, signEvery } = this.#setting;
    return {
      at,
      event: () => ({ kind: 'segment', format: chainFormat, chain, segment, key: key.publicKey, signEvery }),
    };
  }

  #head(at: string): Unplaced {
    const { chain, key } = this.#setting;
    const event = (place: RecordPlace): RecordEvent => ({
      kind: 'head',
      signature: key.sign(statementOf(chain, place)),
    });
    return { at, event };
  }

  #placeAll(all: readonly Unplaced[]): readonly Placed[] {
    let cursor = this.#cursor;
    return all.map((one) => {
      const placed = this.#place(cursor, one);
      cursor = placed.cursor;
      return placed;
    });
  }

  #place(cursor: Cursor, { at, event }: Unplaced): Placed {
    const place = { at, index: cursor.index + 1, previous: cursor.hash };
    const { record, line } = encodeRecord({ ...place, event: event(place) });
    return {
      record,
      line,
      cursor: {
        segment: cursor.segment,
        records: cursor.records + 1,
        sizeBytes: cursor.sizeBytes + line.length,
        signEvery: cursor.signEvery,
        index: record.index,
        hash: record.hash,
        unsigned: record.event.kind === 'head' ? 0 : cursor.unsigned + 1,
      },
    };
  }
}

/** Converts a full disk to a failure specific to the log. Other file system errors are converted as usual. */
export function asLogFailure(error: unknown): unknown {
  if (hasCode(error, 'ENOSPC', 'EDQUOT')) return failureFor('disk-full', 'auditDiskFull', {}, { cause: error });
  return asFailure(error, 'writing the audit log', 'try again');
}
