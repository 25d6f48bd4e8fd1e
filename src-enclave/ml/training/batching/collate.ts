// Collates encoded texts into the inputs of a program. Batches are padded to a few shapes (buckets), so that few compiled programs serve
// all of them. Padding rows have zero weight in the loss.

import { roundUp } from '../../../common/base/round-up.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { minBatchRows } from '../../engine/executor.ts';
import { classesOf, objectiveOf, type Bucket, type HeadConfig } from '../../model/model-definition.ts';
import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';
import type { EncodedText } from './encode.ts';

export type BatchShape = {
  /** The maximum number of rows in a bucket. Smaller batches get smaller buckets. */
  readonly batchSize: number;
  readonly virtualTokens: number;
  readonly padTokenId: number;
  readonly head: HeadConfig;
  /** True to compute the tokens that texts share with the beginning of the first text, such as a system prompt, only once. */
  readonly sharesPrefix?: boolean;
};

export type BatchInputs = {
  readonly bucket: Bucket;
  readonly inputs: ReadonlyMap<string, Float32Array | Int32Array>;
  /** The number of real tokens, without padding. */
  readonly tokens: number;
  /** The number of labelled rows that count towards the loss. */
  readonly labelled: number;
};

/** Lengths are padded to a multiple of this. A coarse step keeps the number of programs low, and packing removes nearly all of its cost. */
const tokenStep = 32;
const rowStep = 4;

/** Returns the padded length of a text with this many tokens, if it is alone in its batch. */
export const gridLength = (tokens: number): number => roundUp(tokens, tokenStep);

/**
 * Rounds a token count up to a packed size. There are eight sizes between one power of two and the next. The smallest is `minBatchRows`, so
 * that a short text is computed with the same arithmetic whether or not other texts share its batch.
 */
function packedSize(real: number): number {
  return Math.max(minBatchRows, roundUp(real + 1, Math.max(16, 2 ** Math.floor(Math.log2(real + 1)) / 8)));
}

/** Sharing costs a few passes over the attention's inputs, and pays if it saves this fraction of the tokens. */
const minSharedFraction = 1 / 16;

/** Returns how many of each text's first tokens are those of the first text, or null if too few are. */
function sharedLengths(texts: readonly EncodedText[]): readonly number[] | null {
  const first = texts[0]?.ids ?? [];
  const lengths = texts.map(({ ids }, row) => (row === 0 ? 0 : commonPrefixLength(ids, first)));
  return sumOf(lengths) >= minSharedFraction * sumOf(texts.map(({ ids }) => ids.length)) ? lengths : null;
}

/**
 * Returns the inputs that map between packed rows and the padded grid, as `packRows` takes them, or null if there is no padding. Packing is
 * used even if it saves nothing, because an unpacked program would need its own session and memory.
 */
function packing(lengths: readonly number[], shared: readonly number[] | null, batch: number, tokens: number) {
  const real = sumOf(lengths) - sumOf(shared ?? []);
  if (real === batch * tokens) return null;
  const packed = Math.min(packedSize(real), batch * tokens);
  const gridRows = new Int32Array(batch * tokens).fill(real);
  const packedRows = new Int32Array(packed);
  let row = 0;
  for (const [text, length] of lengths.entries())
    for (let i = shared?.[text] ?? 0; i < length; i++, row++) {
      gridRows[text * tokens + i] = row;
      packedRows[row] = text * tokens + i;
    }
  packedRows.fill(gridRows.indexOf(real), real);
  if (shared === null) return { bucket: { packed }, inputs: { gridRows, packedRows } };
  const sharedPositions = new Float32Array(batch * tokens);
  for (const [text, length] of shared.entries()) sharedPositions.fill(1, text * tokens, text * tokens + length);
  return { bucket: { packed, sharesPrefix: true }, inputs: { gridRows, packedRows, sharedPositions } } as const;
}

/**
 * Returns the inputs for `ModelDefinition.program`. The summed loss is divided by `divisor`, the number of labelled rows in the whole
 * optimiser step, of which this batch may be only a part.
 */
export function batchInputs(texts: readonly EncodedText[], shape: BatchShape, divisor: number): BatchInputs {
  const { batchSize, virtualTokens, head } = shape;
  if (texts.length < 1 || texts.length > batchSize)
    throw new RangeError(`a batch must have 1 to ${batchSize} texts, got ${texts.length}`);
  const batch = Math.min(batchSize, roundUp(texts.length, rowStep));
  const tokens = gridLength(Math.max(...texts.map((text) => text.ids.length)));
  const ids = new Int32Array(batch * tokens).fill(shape.padTokenId);
  const mask = new Int32Array(batch * tokens);
  const typeIds = new Int32Array(batch * tokens);
  const positions = new Int32Array(batch * tokens);
  for (let row = 0; row < batch; row++) {
    const text = texts[row];
    // A padding row attends to one token, so that no mean is taken over an empty set.
    const length = text?.ids.length ?? 1;
    mask.fill(1, row * tokens, row * tokens + length);
    // Padding repeats the last position, because the bucket may be longer than the model's position limit.
    for (let i = 0; i < tokens; i++) positions[row * tokens + i] = virtualTokens + Math.min(i, length - 1);
    if (!text) continue;
    ids.set(text.ids, row * tokens);
    typeIds.set(text.typeIds, row * tokens);
  }
  const inputs = new Map<string, Float32Array | Int32Array>([
    ['ids', ids],
    ['mask', mask],
    ['typeIds', typeIds],
    ['positions', positions],
  ]);
  const { inputs: targets, ...sizes } = objectiveOf(head).collate(texts, { batch, tokens, classes: classesOf(head) });
  for (const [name, values] of Object.entries(targets)) inputs.set(name, values);
  const counted = labelledCount(texts, head);
  if (head.kind === 'classification')
    inputs.set(
      'lastRows',
      Int32Array.from({ length: batch }, (_, row) => row * tokens + (texts[row]?.ids.length ?? 1) - 1),
    );
  inputs.set('rowWeights', new Float32Array(sizes.labelled).fill(1 / divisor, 0, counted));
  const rows = packing(
    texts.map((text) => text.ids.length),
    shape.sharesPrefix ? sharedLengths(texts) : null,
    batch,
    tokens,
  );
  for (const [name, values] of Object.entries(rows?.inputs ?? {})) inputs.set(name, values);
  return {
    bucket: { batch, tokens, ...sizes, ...rows?.bucket },
    inputs,
    tokens: texts.reduce((sum, text) => sum + text.ids.length, 0),
    labelled: counted,
  };
}

/** Returns the number of rows that the loss of these texts is averaged over. */
export function labelledCount(texts: readonly EncodedText[], head: HeadConfig): number {
  const { count } = objectiveOf(head);
  return texts.reduce((sum, text) => sum + count(text), 0);
}

/** Divides a batch's values among its texts. They have `width` values for each row that the loss counts. */
export function splitByText(
  values: Float32Array,
  texts: readonly EncodedText[],
  head: HeadConfig,
  width = 1,
): readonly Float32Array[] {
  let end = 0;
  return texts.map((text) => values.slice(end, (end += labelledCount([text], head) * width)));
}

/** Returns loss weights that add up to 1 for each person, divided equally among their texts and then among each text's labels. */
export function weightsByPerson(
  texts: readonly EncodedText[],
  people: readonly number[],
  head: HeadConfig,
  labelled: number,
): Float32Array {
  const weights = new Float32Array(labelled);
  let row = 0;
  for (const [index, text] of texts.entries()) {
    const own = people.filter((person) => person === people[index]).length;
    const labels = labelledCount([text], head);
    weights.fill(1 / (own * labels), row, row + labels);
    row += labels;
  }
  return weights;
}
