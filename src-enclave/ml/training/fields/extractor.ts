// The linear extractor: for each field, a softmax over the letter's candidates and "not stated". Its weights are stored as a word head
// whose terms are features (./letter.ts) and whose columns belong to the fields in their order. The bias of a field's first column is the
// score of "not stated".

import { expectDefined } from '../../../common/base/expect.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { placeOf, type WordHead } from '../../model/heads/word-head.ts';
import { comparable } from '../../../common/schemas/tasks/fields/comparable.ts';
import { columnsOf, isSameValue } from '../../../common/schemas/tasks/fields/form.ts';
import type { Extracted, Field, FieldValue, Form } from '../../../common/schemas/tasks/fields/form.ts';
import { candidatesOf, type Candidate, type Candidates } from './candidates.ts';
import { Letter, nameOf } from './letter.ts';
import { contenders, reviewsOf, type Offer } from './review.ts';
import { wordColumns } from '../../model/adapters/word-file.ts';

/** Lists of integers, stored end to end. List `n` is `items[ends[n - 1]]` up to `items[ends[n]]`. */
type Lists = { readonly items: Int32Array; readonly ends: Int32Array };

/** Returns list `at`, which is empty beyond the last one. */
export const listAt = ({ items, ends }: Lists, at: number): readonly number[] => [
  ...items.subarray(ends[at - 1] ?? 0, ends[at] ?? 0),
];

/** Candidates in compact form, with each feature replaced by its place in a vocabulary. */
type Scorable = { readonly groups: Lists; readonly candidates: Lists; readonly columns: Uint8Array };

/** A field of a training row. `right` has the places of the candidates with its value. */
export type TrainingField = Scorable & Pick<Candidates, 'firstWord'> & { readonly right: readonly number[] };

/** One field's weights: `columns` columns from `first` on, in a matrix [terms + 1, width] whose last row holds the biases. */
export type FieldWeights = {
  readonly matrix: Float32Array;
  readonly width: number;
  readonly first: number;
  readonly columns: number;
};

export const widthOf = (form: Form): number => wordColumns({ labels: [], form });

export function weightsByField(form: Form, matrix: Float32Array): readonly FieldWeights[] {
  const width = widthOf(form);
  let end = 0;
  return form.fields.map(columnsOf).map((columns) => ({ matrix, width, columns, first: (end += columns) - columns }));
}

function packed(lists: readonly (readonly number[])[], map: (item: number) => number = (item) => item): Lists {
  const [items, ends] = [new Int32Array(sumBy(lists, ({ length }) => length)), new Int32Array(lists.length)];
  let end = 0;
  for (const [at, list] of lists.entries()) {
    for (const item of list) if ((items[end] = map(item)) >= 0) end++;
    ends[at] = end;
  }
  return { items: items.slice(0, end), ends };
}

export const scorable = ({ groups, all }: Candidates, terms: Float32Array): Scorable => ({
  groups: packed(groups, (term) => placeOf(terms, term)),
  candidates: packed(all.map((one) => one.groups)),
  columns: Uint8Array.from(all, ({ column }) => column),
});

/** Returns the probability of each candidate, and last that of "not stated". */
export function probabilitiesOf(
  { groups, candidates, columns: own }: Scorable,
  { matrix, width, first, columns }: FieldWeights,
): Float64Array {
  const ofGroups = new Float64Array(groups.ends.length * columns);
  const { items, ends } = groups;
  for (let column = 0; column < columns; column++)
    for (let group = 0, at = 0; group < ends.length; group++) {
      let score = 0;
      for (const end = ends[group] ?? 0; at < end; at++)
        score += matrix[(items[at] ?? 0) * width + first + column] ?? 0;
      ofGroups[group * columns + column] = score;
    }
  const scores = new Float64Array(own.length + 1);
  let highest = (scores[own.length] = matrix[matrix.length - width + first] ?? 0);
  for (let candidate = 0, at = 0; candidate < own.length; candidate++) {
    let score = 0;
    for (const end = candidates.ends[candidate] ?? 0; at < end; at++)
      score += ofGroups[(candidates.items[at] ?? 0) * columns + (own[candidate] ?? 0)] ?? 0;
    highest = Math.max(highest, (scores[candidate] = score));
  }
  let total = 0;
  for (let at = 0; at < scores.length; at++) total += scores[at] = Math.exp((scores[at] ?? 0) - highest);
  for (let at = 0; at < scores.length; at++) scores[at] = (scores[at] ?? 0) / total;
  return scores;
}

/** Returns the places, among the probabilities, of all candidates that have a value. It is empty if the letter does not offer the value. */
export const placesOfValue = (field: Field, { all }: Candidates, value: FieldValue): readonly number[] =>
  value === null ? [all.length] : all.flatMap((one, at) => (isSameValue(field, one.value, value) ? at : []));

export const lossOf = (probabilities: Float64Array, places: readonly number[]): number =>
  -Math.log(
    Math.max(
      1e-30,
      sumBy(places, (at) => probabilities[at] ?? 0),
    ),
  );

/** Candidates below this probability do not count towards a value's confidence. */
const negligible = 1e-7;

/** Chooses the value whose candidates have the highest total probability, and quotes the likeliest of them. */
function chosen({ all }: Candidates, probabilities: Float64Array): Offer & { readonly confidence: number } {
  const byValue = new Map<FieldValue, { total: number; best: number; candidate: Candidate | undefined }>();
  for (const [at, probability] of probabilities.entries()) {
    if (probability < negligible) continue;
    const candidate = all[at];
    const value = candidate?.value ?? null;
    const key = typeof value === 'string' ? comparable(value) : value;
    const known = byValue.get(key) ?? { total: 0, best: 0, candidate };
    const total = known.total + probability;
    byValue.set(key, probability > known.best ? { total, best: probability, candidate } : { ...known, total });
  }
  const { total, candidate } = [...byValue.values()].reduce((most, one) => (one.total > most.total ? one : most));
  const { value = null, quote = null, doubt = null } = candidate ?? {};
  return { value, quote, confidence: Math.min(1, total), doubt };
}

/** The result for one field. `loss` is null if the true value is unknown, or if the letter does not offer it. */
export type Filled = Extracted & { readonly loss: number | null };

/**
 * Returns a function that fills the form from a letter. Without a word head, all weights are zero. A caller that already has the fields'
 * candidates passes them as `offered`.
 */
export function linearExtractor(
  form: Form,
  head: WordHead | null,
): (letter: Letter, truth?: readonly FieldValue[], offered?: readonly Candidates[]) => readonly Filled[] {
  const { terms = new Float32Array(0), weight = [], bias = [] } = head ?? {};
  const matrix = new Float32Array((terms.length + 1) * widthOf(form));
  matrix.set(weight);
  matrix.set(bias, weight.length);
  const [weights, reviews] = [weightsByField(form, matrix), reviewsOf(form, head)];
  return (letter, truth, offered) =>
    form.fields.map((field, at) => {
      const candidates = offered?.[at] ?? candidatesOf(field, letter);
      const probabilities = probabilitiesOf(scorable(candidates, terms), expectDefined(weights[at], 'weights'));
      const places = truth === undefined ? [] : placesOfValue(field, candidates, truth[at] ?? null);
      const others = contenders(field, letter, candidates.all, probabilities);
      const marked = expectDefined(reviews[at], 'review').mark(letter, {
        ...chosen(candidates, probabilities),
        others,
      });
      return { ...marked, loss: places.length === 0 ? null : lossOf(probabilities, places) };
    });
}

/** The farthest that the keyword rule looks after a field's name, in characters. */
const keywordReach = 40;

/**
 * The baseline of the linear extractor, which needs no training. It takes the first number, date or word after the field's name, the first
 * option that the letter spells out, and "yes" if the letter names a yes/no field.
 */
export function byKeyword(field: Field, letter: Letter): FieldValue {
  const names = letter.tokens.filter(nameOf(field).names);
  if (field.type === 'boolean') return names.length > 0;
  const follows = (start: number): boolean => names.some(({ end }) => start >= end && start - end <= keywordReach);
  const found = candidatesOf(field, letter).all.find(
    ({ quote, value }) =>
      quote !== null &&
      (field.type === 'category'
        ? isSameValue(field, value, letter.text.slice(quote.start, quote.end))
        : follows(quote.start)),
  );
  return found?.value ?? null;
}
