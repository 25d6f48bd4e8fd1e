// Upper bounds for the linear stage with many labels, which a study's terms and pad books are derived from. Sizes are in 32-bit words.

import { sumBy } from '../../../../common/base/sums.ts';
import { termKinds, type TermKind } from '../../../model/heads/word-head.ts';
import { maxDenseLabels } from '../../../../common/wire/linear-sums.ts';
import { maxTerms, maxVocabularySums } from '../fit-vocabulary.ts';
import { settings } from '../parts.ts';
import { binCount, bucketCount, folds, termsInBucket } from '../sums.ts';
import { bitsFor, countsOfLabel, maxBlockWords, packedLength } from './packed-counts.ts';
import { maxSelectedTerms } from './select-terms.ts';

/** Returns the number of sums that count the terms by label, and their total size, if every label is on up to `rows` rows. */
function maxCounting(labels: number, rows = 2 ** 31 - 1) {
  const pass = (kind: TermKind, counted: number) => {
    const ofLabel = packedLength(countsOfLabel(maxTerms(kind, 1), 2), bitsFor(rows));
    const sums = Math.ceil((counted + 1) / Math.floor(maxBlockWords / ofLabel));
    return { sums, size: (counted + 1) * ofLabel + sums * 2 * maxTerms(kind, 1) };
  };
  // Two ways of counting words are compared first.
  const passes = [
    pass('words', maxDenseLabels),
    pass('words', maxDenseLabels),
    ...termKinds.map((kind) => pass(kind, labels)),
  ];
  return { sums: sumBy(passes, ({ sums }) => sums), size: sumBy(passes, ({ size }) => size) };
}

/** Returns the number of sums that find the vocabulary and count its terms. */
export const maxTermSums = (labels: number): number => maxVocabularySums(1) + maxCounting(labels).sums;

type Shape = { readonly outputs: number; readonly width: number; readonly words: boolean };

/** Returns the number of weights in all fits of the head and the three word models. */
const maxFittedWeights = ({ outputs, width, words }: Shape): number =>
  (folds + 1) * (outputs * (width + 4) + (words ? 3 * maxSelectedTerms(outputs) : 0));

/** L-BFGS holds twelve floats of history and five doubles for each weight. */
const bytesPerWeight = 12 * Float32Array.BYTES_PER_ELEMENT + 5 * Float64Array.BYTES_PER_ELEMENT;

export const optimiserBytes = (shape: Shape): number => bytesPerWeight * maxFittedWeights(shape);

/** Returns an upper bound in bytes for any request or contribution, and for the word heads that the stage publishes. */
export function maxSparseSumBytes(shape: Shape): number {
  const { outputs, width, words } = shape;
  // The first request for gradients also names the term of each weight, and a contribution has the loss of each column.
  const ofGradient = maxFittedWeights(shape) + maxFittedWeights({ ...shape, width: 4 });
  const largest = Math.max(words ? maxBlockWords : 0, ofGradient, 2 * 2 * binCount * outputs + 2 * width);
  return Uint32Array.BYTES_PER_ELEMENT * (largest + (words ? 2 * sumBy(termKinds, (kind) => maxTerms(kind, 1)) : 0));
}

type Course = Readonly<Record<'rows' | 'rounds' | 'adapterBytes' | 'messageBytes', number>>;

/** The linear stage without its counts of terms, and the choice of a round's model, each need fewer sums than this. */
const maxOtherSums = 50;

/** Returns an upper bound for a hospital's traffic in either direction, including the choice and publication of each round's model. */
export function sparseStageBytes(
  { outputs, width, words }: Shape,
  { rows, rounds, adapterBytes, messageBytes }: Course,
): number {
  const [terms, selected] = words ? [sumBy(termKinds, (kind) => maxTerms(kind, 1)), maxSelectedTerms(outputs)] : [0, 0];
  const counting = words ? maxCounting(outputs, rows) : { sums: 0, size: 0 };
  const search = words ? termKinds.length * bucketCount + terms * (3 * termsInBucket + 2) : 0;
  // Three more transfers name the terms of the weights, and repeat both for the blend.
  const ofPart = sumBy(
    ['head', 'words', 'chars', 'baseline'] as const,
    (part) => (settings[part].maxEvaluations + 3) * (3 * outputs + (part === 'head' ? outputs * width : selected)),
  );
  // A round sends four pairs of word models, and sums blends and histograms.
  const ofRound = 4 * (4 * selected + 3 * terms) + 8 * binCount * outputs;
  const values = search + counting.size + (folds + 1) * ofPart + (rounds + 1) * ofRound;
  const messages = counting.sums + (rounds + 1) * maxOtherSums;
  return Uint32Array.BYTES_PER_ELEMENT * values + (rounds + 1) * 5 * adapterBytes + messages * messageBytes;
}
