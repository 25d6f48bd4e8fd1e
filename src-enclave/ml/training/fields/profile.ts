// Fits what the rule for review (./review.ts) knows about each field's training examples, from two sums over people. The sum `traits` counts
// the words, units and sizes of the values. The sum `checks` then counts how often the training values fail each check. A trait is kept only
// if five people have it beside that field's value, and the model stores no count.

import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import { profileWidth, type ReviewProfile } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import { reader } from '../linear/fit-vocabulary.ts';
import { sum, type Fit } from '../linear/sums.ts';
import { checkCells, checks, familiarity, traitCells } from './review-checks.ts';
import { sizeBins, usualSizes } from './sizes.ts';

export const profileBytes = ({ fields }: Form, terms: number): number =>
  Int32Array.BYTES_PER_ELEMENT * fields.length * traitCells(terms);

/** A word names a field if it stands in the value's clause for this share of the people whose letters have it. */
const minNamingShare = 0.6;

/**
 * True if few enough training values fail a check. Even uniform letters have wordings that the small-count rule hides, so the people of two
 * such wordings are allowed for.
 */
const isRarelyFailed = (checked: number, failed: number): boolean =>
  failed <= Math.min(checked / 3, 2 * (minTermPeople - 1) + 0.03 * checked);

/** @param given The tensors of the fitted extractor. */
export function* fitProfile(
  { fields }: Form,
  terms: number,
  given: readonly (readonly [string, NamedTensor])[],
): Fit<ReviewProfile> {
  const { length } = fields;
  const [traits, sizes] = [new Float32Array(terms * length), new Float32Array(profileWidth * length)];
  const next = reader((yield* sum({ kind: 'traits' }, given, { narrow: length * traitCells(terms) })).narrow);
  for (const field of fields.keys()) {
    const [inSentence, inClause, anywhere] = [next(terms), next(terms), next(terms)];
    for (const [term, people] of inSentence.entries()) {
      const isNaming = (inClause[term] ?? 0) >= Math.max(minTermPeople, minNamingShare * (anywhere[term] ?? 0));
      if (people >= minTermPeople) traits[term * length + field] = familiarity[isNaming ? 'naming' : 'familiar'];
    }
    sizes.set(usualSizes(next(sizeBins)), profileWidth * field);
  }
  const known = [...given, ['profile/traits', vectorOf(traits)], ['profile/fields', vectorOf(sizes)]] as const;
  const nextCheck = reader((yield* sum({ kind: 'checks' }, known, { narrow: length * checkCells })).narrow);
  const settings = sizes.slice();
  for (const field of fields.keys())
    settings[profileWidth * field + 2] = checks.reduce((bits, _, at) => {
      const [checked = 0, failed = 0] = nextCheck(2);
      return bits | (Number(isRarelyFailed(checked, failed)) << at);
    }, 0);
  return { traits, fields: settings };
}
