// Fits what the rule for review (./review.ts) knows about each field's training examples, from two sums over people. The sum `traits` counts
// the words, units and sizes of the values. The sum `checks` then counts how often the training values fail each check. A trait is kept only
// if five people have it beside that field's value, and the model stores no count.

import { expectDefined } from '../../../common/base/expect.ts';
import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import type { Job } from '../../../common/base/parallel/job.ts';
import { placeOf, profileWidth, type ReviewProfile } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import type { FilledForm } from '../batching/encode.ts';
import { reader } from '../linear/fit-vocabulary.ts';
import { sum, type Fit } from '../linear/sums.ts';
import { candidatesOf } from './candidates.ts';
import { placesOfValue } from './extractor.ts';
import { Letter } from './letter.ts';
import { checks, contenders, familiarity, reviewsOf, type Finding } from './review.ts';
import { sizeBin, sizeBins, usualSizes } from './sizes.ts';
import { traitOf } from './surroundings.ts';

/** For each field, the sum `traits` counts people by term in the value's sentence, in its clause and anywhere, and then by size. */
const traitCells = (terms: number): number => 3 * terms + sizeBins;
/** For each field and check, the sum `checks` counts the people who were checked, and those who failed. */
const checkCells = 2 * checks.length;

export const profileBytes = ({ fields }: Form, terms: number): number =>
  Int32Array.BYTES_PER_ELEMENT * fields.length * traitCells(terms);

/** A training row, with the probabilities that the fitted extractor gives each field's candidates. */
type ScoredForm = FilledForm & { readonly odds: readonly Float64Array[] };

/** Locates each true value at its likeliest candidate. A finding is null if the letter does not offer the value. */
function findingsIn({ fields }: Form, letter: Letter, row: ScoredForm): readonly (Finding | null)[] {
  return fields.map((field, at) => {
    const [value, odds] = [row.values[at] ?? null, expectDefined(row.odds[at], 'probabilities')];
    if (value === null) return { value, quote: null, others: [] };
    const offered = candidatesOf(field, letter);
    const [best = -1] = placesOfValue(field, offered, value).toSorted((a, b) => (odds[b] ?? 0) - (odds[a] ?? 0));
    const candidate = offered.all[best];
    return candidate ? { ...candidate, others: contenders(field, letter, offered.all, odds) } : null;
  });
}

type Profiling = { readonly form: Form; readonly terms: Float32Array; readonly profile?: ReviewProfile };

/** Adds up the sum `traits`, or with a profile the sum `checks`. Each input is one person's rows. */
export const profileJob: Job<Profiling, readonly ScoredForm[], void, readonly [Int32Array]> = {
  name: 'profile',
  open: ({ form, ...head }) => {
    const { terms, profile } = head;
    const [reviews, width] = [reviewsOf(form, head), profile ? checkCells : traitCells(terms.length)];
    const counts = new Int32Array(width * reviews.length);
    const placesOf = (traits: readonly number[], block: number): readonly number[] =>
      traits
        .map((trait) => placeOf(terms, trait))
        .filter((place) => place >= 0)
        .map((place) => block * terms.length + place);
    const each = (rows: readonly ScoredForm[]): void => {
      const read = rows.map((row) => {
        const letter = new Letter(row.text, row);
        const anywhere = profile ? [] : placesOf(letter.tokens.map(traitOf), 2);
        return { letter, anywhere, findings: findingsIn(form, letter, row) };
      });
      for (const [at, field] of form.fields.entries()) {
        const review = expectDefined(reviews[at], 'review');
        const found = read.flatMap(({ findings, ...rest }) => (findings[at] ? { ...findings[at], ...rest } : []));
        const cells = found.flatMap(({ letter, anywhere, ...finding }) => {
          if (profile) {
            const failures = review.failures(letter, finding);
            return checks.flatMap(([check], place) =>
              check in failures ? [2 * place, 2 * place + Number(failures[check])] : [],
            );
          }
          const { all = [], near = [] } = finding.quote ? review.traits(letter, finding.quote) : {};
          return [...placesOf(all, 0), ...placesOf(near, 1), ...anywhere];
        });
        const values = found.flatMap(({ value }) => (typeof value === 'number' ? value : [])).toSorted((a, b) => a - b);
        const median = values[values.length >> 1];
        if (!profile && field.type === 'number' && median !== undefined)
          cells.push(3 * terms.length + sizeBin(field, median));
        for (const cell of new Set(cells)) counts[at * width + cell] = (counts[at * width + cell] ?? 0) + 1;
      }
    };
    return { each, sums: () => [counts] };
  },
};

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
