// Stores a "mark" for each row of a dataset version: whether it is a training, validation or test row, and shortened hashes of its person
// and its text. Marks are written at import, so that the network process (relay) and `dataset privacy` can count rows and compare datasets
// without reading any text.

import { hash } from 'node:crypto';
import { z } from 'zod';
import { Failure } from '../../common/base/failure.ts';
import { mayReadRows } from '../../security/confinement/row-guard.ts';
import {
  type DatasetCard,
  type DatasetRow,
  type SealedRows,
  type StoredContent,
  segmentsOf,
} from '../../common/schemas/datasets/dataset.ts';
import { shortHash } from '../../security/storage/person-key.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { rowsOfFiles } from './stored-rows.ts';
import { unfilled } from '../../common/schemas/tasks/fields/index.ts';

/**
 * One row's set in the split and its 52-bit hashes (`shortHash`). `person` is the hash of the person ID, and `stored` that of its second
 * spelling, if it has one.
 */
export type RowMark = {
  readonly part: DatasetRow['part'];
  readonly person: number | null;
  readonly stored: number | null;
  readonly text: number;
  /** True if the row has no value, so that training skips it. A file of marks may lack this flag, so false is not certain. */
  readonly isUnlabelled: boolean;
  /** True if the row's content was erased. Its hashes are still those of the letter. */
  readonly isErased: boolean;
};

/** Computes a version's per-row hashes (`encodeMarks`) in a separate, confined process, for a caller that may not read rows. */
export type MarkElsewhere = (rows: SealedRows) => Promise<Uint8Array>;

type Version = Pick<DatasetCard, 'contentSha256'>;

const parts = ['train', 'validation', 'test'] as const;
/** The size of one row's entry, which is four little-endian doubles: its set in the split and its `person`, `stored` and `text` hashes. */
const markBytes = 32;
const absent = -1;
/** This is added to the number of the set for a row without a value. */
const unlabelledOffset = 4;
const erasedOffset = 8;
const marksInPiece = 2048;

export const textMark = ({ first, second, erased }: Pick<DatasetRow, 'first' | 'second' | 'erased'>): number =>
  erased?.text ?? shortHash(hash('sha256', `${first}\u0000${second ?? ''}`));

export async function sealedRowsOf(content: Vault['content'], { contentSha256 }: Version): Promise<SealedRows> {
  const { path, fileKey } = await content.grantOf(contentSha256);
  return { path, fileKey: Buffer.from(fileKey).toString('base64'), contentSha256 };
}

/**
 * Reads the rows and yields each one's set in the split and its hashes, encoded in chunks.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function* encodeMarks(file: SealedRows): AsyncGenerator<Uint8Array> {
  const shortened = (person: string | null | undefined): number => (person ? shortHash(person) : absent);
  let [piece, filled] = [Buffer.alloc(marksInPiece * markBytes), 0];
  for await (const row of rowsOfFiles([file])) {
    const set =
      parts.indexOf(row.part) + (row.outcome === unfilled ? unlabelledOffset : 0) + (row.erased ? erasedOffset : 0);
    for (const value of [set, shortened(row.person), shortened(row.stored), textMark(row)])
      filled = piece.writeDoubleLE(value, filled);
    if (filled < piece.length) continue;
    yield piece;
    [piece, filled] = [Buffer.alloc(piece.length), 0];
  }
  yield piece.subarray(0, filled);
}

function* decodeMarks(bytes: Buffer): Generator<RowMark, void, void> {
  const personAt = (offset: number): number | null => {
    const value = bytes.readDoubleLE(offset);
    return value === absent ? null : value;
  };
  for (let at = 0; at < bytes.length; at += markBytes)
    yield {
      part: parts[bytes.readDoubleLE(at) % unlabelledOffset] ?? 'train',
      isUnlabelled: bytes.readDoubleLE(at) >= unlabelledOffset,
      isErased: bytes.readDoubleLE(at) >= erasedOffset,
      person: personAt(at + 8),
      stored: personAt(at + 16),
      text: bytes.readDoubleLE(at + 24),
    };
}

/** Keeps each version's per-row hashes in an encrypted file beside its rows, so that they are overwritten when the rows are erased. */
export class RowMarks {
  readonly #vault: Pick<Vault, 'database' | 'content'>;
  readonly #markElsewhere: MarkElsewhere | undefined;

  /** @param markElsewhere Required in a process that may not read rows. */
  constructor(vault: Pick<Vault, 'database' | 'content'>, markElsewhere?: MarkElsewhere) {
    this.#vault = vault;
    this.#markElsewhere = markElsewhere;
  }

  /**
   * Returns the set in the split and the hashes of every stored row, including those of withdrawn people. Their file is written first if it
   * is damaged or missing.
   * @throws Failure dataset-damaged, dataset-missing, not-confined, disk-full.
   */
  async of(version: StoredContent): Promise<Iterable<RowMark>> {
    const pieces: Buffer[] = [];
    for (const segment of segmentsOf(version)) {
      const kept = this.#fileOf(segment);
      const bytes = await (kept === null ? null : this.#read(kept).catch(nullIfUnreadable));
      pieces.push(bytes ?? (await this.#read(await this.write(segment))));
    }
    return decodeMarks(Buffer.concat(pieces));
  }

  /**
   * Computes and stores the per-row hashes of one file of rows, and returns the SHA-256 of their file.
   * @throws Failure dataset-damaged, dataset-missing, not-confined, disk-full.
   */
  async write({ contentSha256 }: Version): Promise<string> {
    const { content, database } = this.#vault;
    const rows = await sealedRowsOf(content, { contentSha256 });
    const pieces = mayReadRows() || !this.#markElsewhere ? encodeMarks(rows) : [await this.#markElsewhere(rows)];
    const writer = await content.create();
    try {
      // Files are named by their hash. Without this header, two versions that differ only in their labels would share one file.
      await writer.write(Buffer.from(contentSha256, 'hex'));
      for await (const piece of pieces) await writer.write(piece);
    } catch (error) {
      await writer.discard();
      throw error;
    }
    const { sha256 } = await writer.finish();
    database.run('insert or replace into row_marks values (?, ?)', [contentSha256, sha256]);
    return sha256;
  }

  async erase(version: Version): Promise<void> {
    const kept = this.#fileOf(version);
    if (kept === null) return;
    await this.#vault.content.remove(kept);
    this.#vault.database.run('delete from row_marks where content = ?', [version.contentSha256]);
  }

  #fileOf({ contentSha256 }: Version): string | null {
    const sql = 'select marks from row_marks where content = ?';
    return this.#vault.database.one(sql, [contentSha256], z.object({ marks: z.string() }))?.marks ?? null;
  }

  async #read(sha256: string): Promise<Buffer> {
    const pieces: Uint8Array[] = [];
    for await (const piece of this.#vault.content.read(sha256)) pieces.push(Buffer.from(piece));
    const headerBytes = 32;
    return Buffer.concat(pieces).subarray(headerBytes);
  }
}

/** Returns null for a sealed file that is damaged or missing, and throws any other error. */
export function nullIfUnreadable(error: unknown): null {
  if (error instanceof Failure && (error.code === 'dataset-damaged' || error.code === 'dataset-missing')) return null;
  throw error;
}
