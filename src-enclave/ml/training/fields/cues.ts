// Applies the small-count rule to the words from which the linear extractor reads a category or a yes/no field. Every word of a letter is a
// candidate for such a field, so the weights would list a letter in which nothing explains the value. A feature of a word is therefore
// learned only if it is a cue: a first, short fit must rest on it for the values of enough people.

import { expectDefined } from '../../../common/base/expect.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { placeOf } from '../../model/heads/word-head.ts';
import { choicesOf, type Form } from '../../../common/schemas/tasks/fields/form.ts';
import { formFeatures, type Candidates } from './candidates.ts';
import { listAt, probabilitiesOf, type FieldWeights, type TrainingField } from './extractor.ts';

export const hasChoices = ({ fields }: Form): boolean => fields.some((field) => choicesOf(field) !== null);

/** A value rests on the candidates that have at least this share of its probability. */
const minShare = 0.15;

function cuesIn(field: TrainingField, weights: FieldWeights): readonly number[] {
  const { right, firstWord, candidates, groups } = field;
  if (firstWord === undefined) return [];
  const probabilities = probabilitiesOf(field, weights);
  const total = sumBy(right, (at) => probabilities[at] ?? 0);
  return right
    .filter((at) => (probabilities[at] ?? 0) >= minShare * total)
    .flatMap((at) => listAt(candidates, at))
    .flatMap((group) => (group >= firstWord ? listAt(groups, group) : []));
}

/** Counts one person in `counts`, a matrix [terms, fields], for each feature on which the values of their rows rest. */
export function countCues(
  counts: Int32Array,
  rows: readonly (readonly TrainingField[])[],
  weights: readonly FieldWeights[],
): void {
  for (const [field, own] of weights.entries())
    for (const term of new Set(rows.flatMap((row) => cuesIn(expectDefined(row[field], 'field'), own)))) {
      const place = term * weights.length + field;
      counts[place] = (counts[place] ?? 0) + 1;
    }
}

/** Removes the features of word candidates that are neither cues nor about the form. */
export function onlyCues(offered: Candidates, terms: Float32Array, isCue: (term: number) => boolean): Candidates {
  const { groups, firstWord = groups.length } = offered;
  const isKept = (one: number): boolean => formFeatures.has(one) || isCue(placeOf(terms, one));
  return { ...offered, groups: groups.map((group, at) => (at < firstWord ? group : group.filter(isKept))) };
}
