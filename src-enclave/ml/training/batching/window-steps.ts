// Runs texts with several windows through a model that only handles single sequences. The forward pass computes all windows and pools their
// logits for each text. The backward pass recomputes the windows that the loss depends on, given its derivative with respect to their
// logits (gradient caching: Gao et al. 2021, arXiv 2101.06983). Memory is thus bounded by one batch of windows, and time is linear in the
// text's length.

import { expectDefined } from '../../../common/base/expect.ts';
import { pooledCrossEntropy } from '../../model/heads/window-pooling.ts';
import { gridLength, type BatchInputs } from './collate.ts';
import type { EncodedText } from './encode.ts';
import { windowsOf } from './windows.ts';

export const windowsAtOnce = 32;

/**
 * The backward pass skips the least important windows, as long as they hold no more than this share of the total absolute logit gradient.
 */
const negligible = { ofWholeTexts: 0.05, ofKeyPassages: 0.1 };

/**
 * Batches windows of the same padded length, so that a window's result does not depend on which other windows are requested. They are dealt
 * by length, which gives the batches nearly the same number of tokens, so that one compiled program serves them all.
 */
function windowBatches(windows: readonly EncodedText[]): readonly (readonly EncodedText[])[] {
  const sorted = windows.toSorted((a, b) => a.ids.length - b.ids.length);
  return [...Map.groupBy(sorted, ({ ids }) => gridLength(ids.length)).values()].flatMap((alike) => {
    const batches = Math.ceil(alike.length / windowsAtOnce);
    return [...Map.groupBy(alike, (_, at) => at % batches).values()];
  });
}

/** Returns one result for each window of a batch. */
export type ComputeWindows = (batch: readonly EncodedText[]) => Promise<readonly Float32Array[]>;

/** Returns, for each text, the results of `compute` for its windows, concatenated in order. */
export async function overWindows(
  texts: readonly EncodedText[],
  compute: ComputeWindows,
): Promise<readonly Float32Array[]> {
  const known = new Map<EncodedText, Float32Array>();
  for (const batch of windowBatches(texts.flatMap(windowsOf)))
    for (const [row, values] of (await compute(batch)).entries()) known.set(expectDefined(batch[row], 'row'), values);
  return texts.map((text) => joined(windowsOf(text).map((window) => expectDefined(known.get(window), 'window'))));
}

type Evaluated = { readonly batch: BatchInputs; readonly outputs: ReadonlyMap<string, Float32Array> };

/** Returns the loss of each labelled token, in the order of the texts. For a token classification head it also returns the logits. */
export async function predictTokens(
  texts: readonly EncodedText[],
  { classes, atOnce }: { readonly classes: number; readonly atOnce: number },
  evaluate: (batch: readonly EncodedText[]) => Promise<Evaluated>,
) {
  const windows = texts.flatMap(windowsOf);
  const [logits, losses]: [Float32Array[], Float32Array[]] = [[], []];
  while (windows.length > 0) {
    const { batch, outputs } = await evaluate(windows.splice(0, atOnce));
    if (classes > 0) logits.push(expectDefined(outputs.get('logits'), 'logits').slice(0, batch.labelled * classes));
    losses.push(expectDefined(outputs.get('rowLosses'), 'rowLosses').slice(0, batch.labelled));
  }
  const rowLosses = joined(losses);
  return { logits: joined(logits), rowLosses, batch: { labelled: rowLosses.length }, windowLogits: [] };
}

/** Returns copies of the first `rows` rows of a matrix. */
export function rowsIn(matrix: Float32Array, width: number, rows = matrix.length / width): readonly Float32Array[] {
  return Array.from({ length: rows }, (_, row) => matrix.slice(row * width, (row + 1) * width));
}

export function joined(parts: readonly Float32Array[]): Float32Array {
  const all = new Float32Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** A model with fixed parameter values. */
export type WindowModel = {
  readonly classes: number;
  /** Returns each text's logits, with the shape [windows, classes]. */
  readonly logits: (texts: readonly EncodedText[]) => Promise<readonly Float32Array[]>;
  /** Returns a value that is the same for windows that the model cannot tell apart. */
  readonly identityOf: (window: EncodedText) => unknown;
  /** Returns the parameter gradient of the sum of a batch's logits, weighted by `slopes` [windows, classes]. */
  readonly gradients: (batch: readonly EncodedText[], slopes: Float32Array) => Promise<Float32Array>;
};

export function addScaled(sum: Float32Array, values: ArrayLike<number>, factor = 1): void {
  for (let at = 0; at < sum.length; at++) sum[at] = (sum[at] ?? 0) + factor * (values[at] ?? 0);
}

/** Adds the gradient of these texts' losses, each multiplied by `weight`, to `sum`. Returns the total weighted loss. */
export async function addWindowGradients(
  model: WindowModel,
  texts: readonly EncodedText[],
  { weight, offsets = null }: { readonly weight: number; readonly offsets?: Float32Array | null },
  sum: Float32Array,
): Promise<number> {
  const { classes } = model;
  const logits = await model.logits(texts);
  const losses = texts.map(({ target }, place) =>
    pooledCrossEntropy(expectDefined(logits[place], 'logits'), { classes, target, weight }, offsets),
  );
  const sloped = texts.flatMap((text, place) =>
    windowsOf(text).map((window, row) => {
      const slopes = expectDefined(losses[place], 'loss').slopes.subarray(row * classes, (row + 1) * classes);
      return {
        window,
        slopes,
        size: slopes.reduce((all, slope, label) => all + Math.abs(slope) * (text.headNorms?.[label] ?? 1), 0),
      };
    }),
  );
  let spare =
    (texts.some(({ headNorms }) => headNorms) ? negligible.ofKeyPassages : negligible.ofWholeTexts) *
    sloped.reduce((all, { size }) => all + size, 0);
  const counted = sloped.toSorted((a, b) => a.size - b.size).filter(({ size }) => !((spare -= size) >= 0));
  const slopesOf = new Map<EncodedText, Float32Array>();
  for (const repeats of Map.groupBy(counted, ({ window }) => model.identityOf(window)).values()) {
    const total = new Float32Array(classes);
    for (const { slopes } of repeats) addScaled(total, slopes);
    slopesOf.set(expectDefined(repeats[0], 'window').window, total);
  }
  for (const batch of windowBatches([...slopesOf.keys()])) {
    const slopes = joined(batch.map((window) => expectDefined(slopesOf.get(window), 'slopes')));
    addScaled(sum, await model.gradients(batch, slopes));
  }
  return losses.reduce((all, { loss }) => all + loss, 0);
}
