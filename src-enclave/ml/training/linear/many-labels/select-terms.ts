// Selects each label's terms from the whole vocabulary, by the rule of ../fit-ratios.ts. The counts of all terms and labels would not fit
// into one sum, so they are requested for a block of labels at a time. Every fold selects its own terms, because terms that were chosen
// with the held-out rows would make the calibration overconfident.
//
// Letting each hospital propose terms would send less, but would reveal its words and make the model depend on who has which rows.

import { vectorOf } from '../../../../common/base/named-tensors.ts';
import { sumBy } from '../../../../common/base/sums.ts';
import { maxDenseLabels, minTermPeople } from '../../../../common/wire/linear-sums.ts';
import { factorsByModel, informationIn, maxTermsOfLabel, type TermCounts } from '../fit-ratios.ts';
import { reader, type KindVocabulary } from '../fit-vocabulary.ts';
import { folds, sum, type Fit } from '../sums.ts';
import { bitsFor, countsOfLabel, maxBlockWords, packedLength, unpack } from './packed-counts.ts';

/** The labels share this many weights for words, and as many for character n-grams. */
const maxWeights = 200_000;

/** Returns the maximum number of terms of one kind for each of so many labels. */
const termsOfLabel = (labels: number): number => Math.min(maxTermsOfLabel, Math.floor(maxWeights / labels));
export const maxSelectedTerms = (labels: number): number => Math.min(maxTermsOfLabel * labels, maxWeights);

/** `labels` has the rows of each label. */
export type Totals = { readonly rows: number; readonly people: number; readonly labels: readonly number[] };

/** The terms that enough people with one label have. `places` are their positions in the vocabulary. */
type Candidates = TermCounts & { readonly places: readonly number[] };

/** @param own The counts of one label. @param all The counts of all rows. */
function candidatesOf(own: Int32Array, all: Int32Array, squares: Float64Array): Candidates {
  const ofPeople = own.length - countsOfLabel(squares.length, 1);
  const places: number[] = [];
  for (let term = 0; term < squares.length; term++) {
    let people = 0;
    for (let fold = 0; fold < folds; fold++) people += own[ofPeople + term * folds + fold] ?? 0;
    if (people >= minTermPeople) places.push(term);
  }
  const layerAt = (start: number): Int32Array => {
    const counts = new Int32Array(2 * countsOfLabel(places.length, 1));
    let at = 0;
    for (const term of [...places, squares.length])
      for (let fold = 0; fold < folds; fold++) {
        counts[at++] = own[start + term * folds + fold] ?? 0;
        counts[at++] = all[start + term * folds + fold] ?? 0;
      }
    return counts;
  };
  return {
    places,
    squares: Float64Array.from(places, (term) => squares[term] ?? 0),
    ofRows: layerAt(0),
    ofPeople: layerAt(ofPeople),
  };
}

/** Passes the candidates of each wanted label to `use`. The label after the last one stands for all rows, and is counted first. */
function* countInBlocks(
  { kind, terms, tensors }: KindVocabulary,
  { rows, people, labels }: Totals,
  wanted: readonly number[],
  use: (candidates: Candidates, label: number) => void,
): Fit<void> {
  const layers = people === rows ? 1 : 2;
  const length = countsOfLabel(terms.length, layers);
  const waiting = [labels.length, ...wanted].map((label) => {
    const bits = bitsFor(labels[label] ?? rows);
    return { label, bits, words: packedLength(length, bits) };
  });
  let all: { readonly counts: Int32Array; readonly squares: Float64Array } | null = null;
  while (waiting.length > 0) {
    let end = 0;
    const block = waiting.splice(0, waiting.filter(({ words }) => (end += words) <= maxBlockWords).length);
    const { wide, narrow } = yield* sum(
      { kind: 'ratios', kinds: [kind], positive: null },
      [
        ...tensors,
        ['block/labels', vectorOf(Float32Array.from(block, ({ label }) => label))],
        ['block/bits', vectorOf(Float32Array.from(block, ({ bits }) => bits))],
        ['block/layers', vectorOf(Float32Array.of(layers))],
      ],
      { wide: terms.length, narrow: sumBy(block, ({ words }) => words) },
    );
    const next = reader(narrow);
    for (const { label, bits, words } of block) {
      const counts = unpack(next(words), bits, length);
      if (all === null) all = { counts, squares: wide };
      else use(candidatesOf(counts, all.counts, all.squares), label);
    }
  }
}

/** A label of fewer rows can have no terms, so its rows' terms are never counted. */
const countedLabels = ({ labels }: Totals): number[] =>
  [...labels.keys()].filter((label) => (labels[label] ?? 0) >= minTermPeople);

/** Returns the information gain of the commonest labels' most telling words, which decides how terms are counted. */
export function* informationOfCommonest(words: KindVocabulary, totals: Totals): Fit<number> {
  const commonest = countedLabels(totals).sort((a, b) => (totals.labels[b] ?? 0) - (totals.labels[a] ?? 0));
  let information = 0;
  yield* countInBlocks(words, totals, commonest.slice(0, maxDenseLabels), (candidates) => {
    information += informationIn(candidates, 1);
  });
  return information;
}

/** The terms that have a weight for one label in one model, with their naive Bayes ratios. */
export type Selection = { readonly places: Int32Array; readonly ratios: Float32Array };

/** Returns the selections, with the shape [models, labels]. */
export function* selectTerms(vocabulary: KindVocabulary, totals: Totals, models: number): Fit<readonly Selection[]> {
  const [counted, count] = [countedLabels(totals), totals.labels.length];
  const none: Selection = { places: new Int32Array(0), ratios: new Float32Array(0) };
  const selections = Array.from({ length: models * count }, () => none);
  const options = { rows: totals.rows, models, maxTerms: termsOfLabel(counted.length) };
  yield* countInBlocks(vocabulary, totals, counted, (candidates, label) => {
    for (const [model, { ratios }] of factorsByModel(candidates, 1, options).entries())
      selections[model * count + label] = {
        places: Int32Array.from(candidates.places.filter((_, at) => ratios[at] !== 0)),
        ratios: ratios.filter((ratio) => ratio !== 0),
      };
  });
  return selections;
}
