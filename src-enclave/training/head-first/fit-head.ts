// The head of a frozen model by logistic regression, with the logits that cross-validation gives each training row.

import { poolWindows } from '../../model/heads/window-pooling.ts';
import type { EncodedText } from '../batching/encode.ts';
import { outOfFold } from '../evaluation/folds.ts';
import type { Patience } from '../linear/lbfgs.ts';
import { fitLogistic, windowLogits } from '../linear/logistic-regression.ts';
import { mixOf } from '../linear/label-prior.ts';
import { priorOffsets, priorShare } from './blend.ts';
import { shifted, type FrozenModel } from './frozen-model.ts';

/** Both for balanced labels. */
type FittedHead = { readonly head: Float64Array; readonly outOfFold: () => Promise<readonly Float64Array[]> };

/** The mean of all vectors, and the root of their mean squared distance from it. */
function spreadOf(rows: readonly Float32Array[], width: number) {
  const mean = new Float64Array(width);
  const count = rows.reduce((sum, { length }) => sum + length, 0) / width;
  let squares = 0;
  for (const row of rows)
    for (let at = 0; at < row.length; at++) {
      const value = row[at] ?? 0;
      mean[at % width] = (mean[at % width] ?? 0) + value / count;
      squares += (value * value) / count;
    }
  const variance = squares - mean.reduce((sum, value) => sum + value * value, 0);
  return { mean, spread: Math.sqrt(Math.max(variance, 1e-6 * squares, 1e-12)) };
}

/**
 * Fitted on vectors that are centred and of length 1 on average, so that one penalty suits every model.
 * @param texts That were read.
 * @throws Failure cancelled.
 */
export async function fitHead(
  frozen: Pick<FrozenModel, 'features' | 'vectorsOf'>,
  texts: readonly EncodedText[],
  patience: Patience,
): Promise<FittedHead> {
  const { features } = frozen;
  const { width, classes } = features;
  const { mean, spread } = spreadOf(
    texts.map((text) => frozen.vectorsOf(text)),
    width,
  );
  const rows = texts.map((text) => ({
    ...text,
    row: frozen.vectorsOf(text).map((value, at) => (value - (mean[at % width] ?? 0)) / spread),
  }));
  const fitted = await fitLogistic(features, rows, patience);
  const head = fitted.map((weight) => weight / spread);
  const ofMean = features.times(Float32Array.from(mean), head);
  for (const [label, logit] of ofMean.entries())
    head[width * classes + label] = (fitted[width * classes + label] ?? 0) - logit;
  const folded = () =>
    outOfFold(rows, async (rest) => {
      const model = await fitLogistic(features, rest, patience);
      return ({ row }) => poolWindows(windowLogits(features, row, model), classes).logits;
    });
  return { head, outOfFold: folded };
}

/**
 * What the server of a split model begins with, where nobody can say whether the head by itself would do: the fitted head, and what is
 * added to the logits from there on.
 */
export function startFromHead(frozen: FrozenModel, texts: readonly EncodedText[], patience: Patience) {
  const { prior } = mixOf(texts, frozen.features.classes);
  return {
    labelOffsets: priorOffsets(prior, 'plain'),
    parameters: async (): Promise<Float32Array> => {
      await frozen.read(texts, patience);
      const { head } = await fitHead(frozen, texts, patience);
      return frozen.withHead(
        shifted(
          head,
          prior.map((share) => priorShare * share),
        ),
      );
    },
  };
}
