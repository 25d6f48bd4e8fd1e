// Chooses each label's terms, and weighs them by their log-count ratios (NB weighting: Wang and Manning 2012, "Baselines and Bigrams").
// A term whose ratio is zero gets no weight for that label.

import { expectDefined } from '../../../common/base/expect.ts';
import { vectorOf } from '../../../common/base/named-tensors.ts';
import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import { labelEntropy } from '../collapse-detection.ts';
import { reader, type KindVocabulary } from './fit-vocabulary.ts';
import { outputCount, type Outputs } from './outputs.ts';
import { folds, sum, wideUnits, type Fit, type Pace } from './sums.ts';

/** The maximum number of words, and of character n-grams, that have a weight for one label. */
export const maxTermsOfLabel = 500;

/** Returns how many rows or people have a term and an output. The last term is in every row, and every row has the last output. */
type Count = (term: number, output: number) => number;

/**
 * @param counts Counts of the shape [terms + 1, fold, outputs + 1].
 * @param heldOut The fold that the model leaves out, or −1 for none.
 */
function countOf(counts: Int32Array, outputs: number, heldOut: number): Count {
  return (term, output) => {
    let total = 0;
    for (let fold = 0; fold < folds; fold++)
      if (fold !== heldOut) total += counts[(term * folds + fold) * (outputs + 1) + output] ?? 0;
    return total;
  };
}

/** Keeps the most telling terms among those that enough people with the label have, so that the weights cannot list one patient's letter. */
function sparseRatios(ratios: Float64Array, peopleWith: (term: number) => number, maxTerms: number): Float64Array {
  const merits = ratios.map((ratio, term) => (peopleWith(term) < minTermPeople ? 0 : ratio ** 2 * peopleWith(term)));
  const firstLeftOut = merits.toSorted().at(-1 - maxTerms) ?? 0;
  return ratios.map((ratio, term) => ((merits[term] ?? 0) > firstLeftOut ? ratio : 0));
}

/**
 * Returns a lower bound on the people who have a row without the label. Somebody with both kinds of row is counted with the label, but each
 * person is in one fold, so every fold with such a row holds at least one.
 */
function peopleWithout(ofRows: Int32Array, ofPeople: Int32Array, output: number, outputs: number): number {
  const without = (counts: Int32Array, fold: number): number => {
    const ofFold = counts.subarray(-(fold + 1) * (outputs + 1));
    return (ofFold[outputs] ?? 0) - (ofFold[output] ?? 0);
  };
  return sumOf(
    Array.from({ length: folds }, (_, fold) => Math.max(without(ofPeople, fold), Math.sign(without(ofRows, fold)))),
  );
}

/** The factors [terms, outputs] by which one fit scales the features of the word model, and those of the baseline. */
export type TermFactors = { readonly ratios: Float32Array; readonly baseline: Float32Array };

/** Only terms that are more common with a label count for it, and the ratios are normalised so that a row's norm stays 1 on average. */
function factorsOf(
  rowsWith: Count,
  peopleWith: Count,
  meanSquares: Float64Array,
  outputs: number,
  maxTerms: number,
): TermFactors {
  const width = meanSquares.length;
  const rows = rowsWith(width, outputs);
  const [ratios, baseline] = [new Float32Array(width * outputs), new Float32Array(width * outputs)];
  for (let output = 0; output < outputs; output++) {
    const cases = rowsWith(width, output);
    if (Math.min(peopleWith(width, output), rows - cases) < minTermPeople) continue;
    const dense = meanSquares.map((_, term) => {
      const [hits, all] = [rowsWith(term, output), rowsWith(term, outputs)];
      // Both rates are smoothed toward the term's share of all rows, as if one more row had it.
      const smoothing = (rows + 1) / (all + 0.5);
      const ratio = (hits + 1) / (cases + smoothing) / ((all - hits + 1) / (rows - cases + smoothing));
      return Math.max(0, Math.log(ratio));
    });
    const own = sparseRatios(dense, (term) => peopleWith(term, output), maxTerms);
    const length = Math.sqrt(own.reduce((total, ratio, term) => total + ratio ** 2 * (meanSquares[term] ?? 0), 1e-9));
    for (const [term, ratio] of own.entries()) {
      ratios[term * outputs + output] = ratio / length;
      baseline[term * outputs + output] = 1;
    }
  }
  return { ratios, baseline };
}

/** The totals of `LabelTerms` (./site-terms.ts). */
export type TermCounts = {
  readonly squares: Float64Array;
  readonly ofRows: Int32Array;
  readonly ofPeople: Int32Array;
};

function* countByLabel(
  vocabularies: readonly KindVocabulary[],
  outputs: Outputs,
  maxCount: number | undefined,
): Fit<readonly TermCounts[]> {
  const sizeOf = (terms: number): number => (terms + 1) * folds * (outputCount(outputs) + 1);
  const widths = vocabularies.map(({ terms }) => terms.length);
  const { wide, narrow } = yield* sum(
    { kind: 'ratios', kinds: vocabularies.map(({ kind }) => kind), positive: outputs.positive },
    vocabularies.flatMap(({ tensors }) => tensors),
    { wide: sumOf(widths), narrow: 2 * sumBy(widths, sizeOf), maxCount },
  );
  const [nextSquares, nextCounts] = [reader(wide), reader(narrow)];
  return widths.map((width) => ({
    squares: nextSquares(width),
    ofRows: nextCounts(sizeOf(width)),
    ofPeople: nextCounts(sizeOf(width)),
  }));
}

/** Returns the factors of each vocabulary for each model. */
export function* fitRatios(
  vocabularies: readonly KindVocabulary[],
  outputs: Outputs,
  { rows, models, maxCount }: { readonly rows: number; readonly models: number; readonly maxCount: number | undefined },
): Fit<readonly (readonly TermFactors[])[]> {
  if (vocabularies.length === 0) return [];
  const all = yield* countByLabel(vocabularies, outputs, maxCount);
  return all.map((counts) => factorsByModel(counts, outputCount(outputs), { rows, models, maxTerms: maxTermsOfLabel }));
}

/** The factors depend on the labels, so every fold has its own. */
export function factorsByModel(
  { squares, ofRows, ofPeople }: TermCounts,
  count: number,
  { rows, models, maxTerms }: Readonly<Record<'rows' | 'models' | 'maxTerms', number>>,
): readonly TermFactors[] {
  const meanSquares = squares.map((all) => all / wideUnits / rows);
  // If nearly everybody has a label, the terms without a weight would list the letters of the few others, so it gets no terms.
  const isSafe = Array.from(
    { length: count },
    (_, output) => peopleWithout(ofRows, ofPeople, output, count) >= minTermPeople,
  );
  return Array.from({ length: models }, (_, model) => {
    const people = countOf(ofPeople, count, model - 1);
    const ifSafe: Count = (term, output) => (isSafe[output] ? people(term, output) : 0);
    return factorsOf(countOf(ofRows, count, model - 1), ifSafe, meanSquares, count, maxTerms);
  });
}

/** The summed log loss of predicting the share of positives. */
const lossOf = (cases: number, rows: number): number => rows * (labelEntropy([cases, rows - cases]) ?? 0);

export function* informationOf(words: KindVocabulary, outputs: Outputs, maxCount?: number): Fit<number> {
  const [counts] = yield* countByLabel([words], outputs, maxCount);
  return informationIn(expectDefined(counts, 'counts'), outputCount(outputs));
}

/** Returns the information gain in nats of each label's most telling word, summed over the labels. */
export function informationIn({ squares, ofRows }: TermCounts, count: number): number {
  const [rowsWith, width] = [countOf(ofRows, count, -1), squares.length];
  const gainOf = (term: number, output: number): number => {
    const [hits, all, cases, rows] = [
      rowsWith(term, output),
      rowsWith(term, count),
      rowsWith(width, output),
      rowsWith(width, count),
    ];
    return lossOf(cases, rows) - lossOf(hits, all) - lossOf(cases - hits, rows - all);
  };
  return sumOf(
    Array.from({ length: count }, (_, output) =>
      squares.reduce((best, _square, term) => Math.max(best, gainOf(term, output)), 0),
    ),
  );
}

/** Plain counting must raise the information gain by this factor, and by this many nats besides. */
const costOfPlain = { factor: 1.02, nats: 10 };

/**
 * Chooses how terms are counted. A denied word is a term of its own, unless the labels clearly follow every mention of a finding, as they
 * do if coders also coded what was ruled out.
 */
export function* withCounting(
  vocabularies: readonly KindVocabulary[],
  information: (words: KindVocabulary) => Fit<number>,
  { hasFewSums }: Pace,
): Fit<readonly KindVocabulary[]> {
  const scoped = (one: KindVocabulary): KindVocabulary => ({
    ...one,
    counting: 'scoped',
    tensors: [...one.tensors, [`${one.kind}/scoped`, vectorOf(Float32Array.of(1))]],
  });
  const [words] = vocabularies;
  if (words === undefined || hasFewSums?.()) return vocabularies.map(scoped);
  const [ofPlain, ofScoped] = [yield* information(words), yield* information(scoped(words))];
  const isPlain = ofPlain > costOfPlain.factor * ofScoped + costOfPlain.nats;
  return vocabularies.map((one) => (isPlain ? { ...one, counting: 'plain' } : scoped(one)));
}
