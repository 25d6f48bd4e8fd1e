// Counts one site's part of the two sums from which ./profile.ts fits the rule for review. It reads letters, so no server has this code.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Job } from '../../../common/base/parallel/job.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { placeOf, type ReviewProfile } from '../../model/heads/word-head.ts';
import type { FilledForm } from '../batching/encode.ts';
import { candidatesOf } from './candidates.ts';
import { placesOfValue } from './extractor.ts';
import { Letter } from './letter.ts';
import { checkCells, checks, traitCells } from './review-checks.ts';
import { contenders, reviewsOf, type Finding } from './review.ts';
import { sizeBin } from './sizes.ts';
import { traitOf } from './surroundings.ts';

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
