// How much a model and the word counts each say, from rows that neither has seen (stacking: Wolpert 1992). Words count where they are
// worth their one more number by Akaike's criterion; the model always does, if only a little.

import { expectDefined } from '../../base/expect.ts';
import { minimise } from '../linear/lbfgs.ts';
import { textLoss } from '../../model/objectives/index.ts';
import type { Targeted } from '../../model/objectives/objective.ts';

export type HeldOut = Targeted & {
  readonly model: ArrayLike<number>;
  /** Null where words are not counted. */
  readonly words: ArrayLike<number> | null;
};

/** Logits are `scale` · (the model's + `words` · those of the words) + `prior` · the logarithm of each label's share. */
export type Blend = { readonly scale: number; readonly words: number; readonly prior: number };

/** What a number that is fitted must gain, in nats over all rows. */
export const costOfNumber = 1;
/** Of a normal prior on each number that is fitted: rows that are all right do not drive it away. */
const precision = 0.2;

/** What a model's logits hold of the labels' shares, between none (0) and all (1): rare labels are found, common ones not given up. */
export const priorShare = 0.5;

/** What is added to the logits in a loss, so that a model learns that much (logit adjustment: Menon et al. 2021, arXiv 2007.07314). */
export function priorOffsets(prior: ArrayLike<number>, loss: 'plain' | 'balanced'): Float32Array {
  return Float32Array.from(prior, (share) => ((loss === 'plain' ? 1 : 0) - priorShare) * share);
}

function blended({ model, words }: HeldOut, blend: Blend, prior: Float64Array): Float64Array {
  return prior.map(
    (share, label) => blend.scale * ((model[label] ?? 0) + blend.words * (words?.[label] ?? 0)) + blend.prior * share,
  );
}

/** Cross-entropy, summed. */
export function lossOf(rows: readonly HeldOut[], blend: Blend, prior: Float64Array): number {
  return rows.reduce((sum, row) => sum + textLoss(blended(row, blend, prior), row).loss, 0);
}

/** The weights of model and words are fitted as logarithms: neither counts against its own labels. */
async function fitNumbers(rows: readonly HeldOut[], prior: Float64Array, hasWords: boolean): Promise<Blend> {
  const blendAt = ([model = 0, words = 0, ofPrior = 0]: Float64Array): Blend => ({
    scale: Math.exp(model),
    words: hasWords ? Math.exp(words - model) : 0,
    prior: 1 + ofPrior,
  });
  const objective = (point: Float64Array, gradient: Float64Array): number => {
    const blend = blendAt(point);
    let [sum, ofModel, ofWords, ofPrior] = [0, 0, 0, 0];
    for (const row of rows) {
      const { loss, slopes } = textLoss(blended(row, blend, prior), row);
      sum += loss;
      for (const [label, slope] of slopes.entries()) {
        ofModel += slope * blend.scale * (row.model[label] ?? 0);
        ofWords += slope * blend.scale * blend.words * (row.words?.[label] ?? 0);
        ofPrior += slope * expectDefined(prior[label], 'prior');
      }
    }
    gradient.set([ofModel, ofWords, ofPrior].map((slope, at) => slope + precision * (point[at] ?? 0)));
    return point.reduce((all, value) => all + (precision / 2) * value * value, sum);
  };
  return blendAt(await minimise(objective, new Float64Array(3), {}));
}

/** `plain`: of the model by itself. `best`: with words, where they win. */
export async function fitBlend(
  rows: readonly HeldOut[],
  prior: Float64Array,
): Promise<{ readonly plain: Blend; readonly best: Blend }> {
  const plain = await fitNumbers(rows, prior, false);
  if (rows.some(({ words }) => words === null)) return { plain, best: plain };
  const both = await fitNumbers(rows, prior, true);
  return { plain, best: lossOf(rows, both, prior) + costOfNumber < lossOf(rows, plain, prior) ? both : plain };
}
