// Estimates the memory and the temporary disk space that a site's rows take in training (docs/limits.md#sizes), and refuses too many rows
// before the model reads any of them.

import { statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { expectRoom, freeDiskBytes } from '../../../common/base/disk-space.ts';
import { failureFor, quantity } from '../../../common/i18n/failure-messages.ts';
import { memoryBytes } from '../../../common/base/memory.ts';
import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { formatBytes, formatCount } from '../../../reports/format.ts';
import { maxHeldBytes } from '../../../security/storage/row-store.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { windowCount } from '../../../ml/training/batching/windows.ts';
import { maxHeldVectorBytes } from '../../../ml/training/head-first/frozen-model.ts';

/** Totals over a site's rows. */
type RowSizes = { readonly rows: number; readonly tokens: number; readonly windows: number };

/** `width` is the length of the encoder's vectors. */
type LinearSizes = { readonly width: number; readonly words: boolean };

/** What stays in memory of every row: its label, its person and its places in the stores. */
const bytesPerRow = { plain: 600, linear: 1500 };
/** A token with its text, and the features of the three word models, in English letters. */
const bytesPerToken = { text: 12, features: [2, 2, 14] };
/** TMPFS_MAGIC of Linux's statfs(2). */
const memoryFileSystem = 0x01_02_19_94;

export const sizesOf = (texts: readonly EncodedText[]): RowSizes => ({
  rows: texts.length,
  tokens: sumBy(texts, (text) => (text.windows ? sumOf(text.windows) : text.ids.length)),
  windows: windowCount(texts),
});

/**
 * `diskBytes` is what the linear stage adds to the stored texts and tokens.
 * @param linear Null without a linear stage.
 */
export function rowSpace({ rows, tokens, windows }: RowSizes, linear: LinearSizes | null) {
  const vectors = windows * (linear?.width ?? 0) * Float32Array.BYTES_PER_ELEMENT;
  const features = linear?.words ? bytesPerToken.features.map((bytes) => tokens * bytes) : [];
  const held = Math.min(vectors, maxHeldVectorBytes) + sumBy(features, (bytes) => Math.min(bytes, maxHeldBytes));
  const texts = Math.min(tokens * bytesPerToken.text, maxHeldBytes);
  return {
    memoryBytes: rows * bytesPerRow[linear ? 'linear' : 'plain'] + texts + held,
    diskBytes: vectors + sumOf(features) - held,
  };
}

/** Returns the free bytes for temporary files. A folder that is kept in memory may take half of it. */
async function freeTemporaryBytes(folder: string): Promise<number> {
  const isInMemory = (await statfs(folder)).type === memoryFileSystem;
  return Math.min(await freeDiskBytes(folder), isInMemory ? memoryBytes() / 2 : Infinity);
}

/**
 * Returns the memory that the rows need, and a note for the user if they also need the disk.
 * @throws Failure option-invalid if the rows exceed the JavaScript heap, or disk-full.
 */
export async function expectRowSpace(
  sizes: RowSizes,
  linear: LinearSizes | null,
  { heapBytes = getHeapStatistics().heap_size_limit, freeBytes = freeTemporaryBytes } = {},
) {
  const maxRows = Math.floor(heapBytes / bytesPerRow[linear ? 'linear' : 'plain']);
  if (sizes.rows > maxRows)
    throw failureFor('option-invalid', 'rowMemory', {
      rows: sizes.rows,
      memory: quantity(formatBytes(heapBytes)),
      limit: maxRows,
    });
  const space = rowSpace(sizes, linear);
  await expectRoom(
    tmpdir(),
    space.diskBytes,
    `For ${formatCount(sizes.rows)} rows, the temporary folder ${tmpdir()}`,
    freeBytes,
  );
  const gigabytes = Math.ceil(space.diskBytes / 1e9);
  return { memoryBytes: space.memoryBytes, notes: gigabytes > 0 ? [noteOf('rows-on-disk', { gigabytes })] : [] };
}
