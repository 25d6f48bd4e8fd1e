// Blends a model with its word-count model, for runs that began before the linear stage existed (see learn.ts).

import { textLoss } from '../../../model/objectives/index.ts';
import type { Targeted } from '../../../model/objectives/objective.ts';
import { minimum } from './logistic-regression.ts';

export type HeldOut = Targeted & { readonly model: ArrayLike<number>; readonly words: ArrayLike<number> | null };

/** The blended logits are `scale` · (the model's logits + `words` · the word-count model's logits) + `prior` · the label prior. */
export type Blend = { readonly scale: number; readonly words: number; readonly prior: number };

/** The word-count model is used only if it lowers the total loss by more than this many nats. */
const costOfWords = 1;
const precision = 0.2;

const blended = ({ model, words }: HeldOut, blend: Blend, prior: Float64Array): Float64Array =>
  prior.map((share, at) => blend.scale * ((model[at] ?? 0) + blend.words * (words?.[at] ?? 0)) + blend.prior * share);

export const lossOf = (rows: readonly HeldOut[], blend: Blend, prior: Float64Array): number =>
  rows.reduce((sum, row) => sum + textLoss(blended(row, blend, prior), row).loss, 0);

async function fitNumbers(rows: readonly HeldOut[], prior: Float64Array, hasWords: boolean): Promise<Blend> {
  const blendAt = ([model = 0, words = 0, ofPrior = 0]: Float64Array): Blend => ({
    scale: Math.exp(model),
    words: hasWords ? Math.exp(words - model) : 0,
    prior: 1 + ofPrior,
  });
  const objective = (point: Float64Array) => {
    const blend = blendAt(point);
    let [sum, ofModel, ofWords, ofPrior] = [0, 0, 0, 0];
    for (const row of rows) {
      const { loss, slopes } = textLoss(blended(row, blend, prior), row);
      sum += loss;
      for (const [label, slope] of slopes.entries()) {
        ofModel += slope * blend.scale * (row.model[label] ?? 0);
        ofWords += slope * blend.scale * blend.words * (row.words?.[label] ?? 0);
        ofPrior += slope * (prior[label] ?? 0);
      }
    }
    return {
      value: point.reduce((all, value) => all + (precision / 2) * value * value, sum),
      gradient: Float64Array.from([ofModel, ofWords, ofPrior], (slope, at) => slope + precision * (point[at] ?? 0)),
    };
  };
  return blendAt(await minimum(objective, new Float64Array(3)));
}

/** Fits the blends. `plain` omits the word-count model, and `best` includes it if it helps. */
export async function fitBlend(rows: readonly HeldOut[], prior: Float64Array) {
  const plain = await fitNumbers(rows, prior, false);
  if (rows.some(({ words }) => words === null)) return { plain, best: plain };
  const both = await fitNumbers(rows, prior, true);
  return { plain, best: lossOf(rows, both, prior) + costOfWords < lossOf(rows, plain, prior) ? both : plain };
}
