// Learns which assertions are usual for each value of the tally (./rare-values.ts), so that a relative is expected in a family history, and
// the past in a birth weight. An assertion is usual only if five people have it. The model stores a bit for each, and no count.

import { expectDefined } from '../../../common/base/expect.ts';
import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { termBits } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import { assertions } from '../assertion/assertion.ts';
import type { Judge } from '../assertion/judge.ts';
import type { FilledForm } from '../batching/encode.ts';
import { sum, type Fit } from '../linear/sums.ts';
import { candidatesOf } from './candidates.ts';
import { mentionOf } from './context.ts';
import { probabilitiesOf, type FieldWeights, type TrainingField } from './extractor.ts';
import { feature, Letter } from './letter.ts';
import { tallyPlaces } from './rare-values.ts';

/** For each value, the letters of one to two times this many people are read, however large the dataset is. */
const minSample = 30;
const minShare = 0.15;

type Row = FilledForm & { readonly fields: readonly TrainingField[]; readonly judge: Judge };
type Counting = { readonly form: Form; readonly weights: readonly FieldWeights[]; readonly shares: Float32Array };

/**
 * Counts one person in `counts`, a matrix [tally, assertions], by their first letter with each value. A letter's hash decides whether it is
 * in the sample, so the total does not depend on how people are divided among sites.
 */
export async function countAssertions(
  counts: Int32Array,
  rows: readonly Row[],
  { form, weights, shares }: Counting,
): Promise<void> {
  const met = new Set<number>();
  for (const row of rows) {
    const draw = feature('sample', row.text) / 2 ** termBits;
    let letter: Letter | undefined;
    for (const [at, place] of tallyPlaces(form, row.values).entries()) {
      if (row.values[at] === null || met.has(place)) continue;
      met.add(place);
      if (draw >= (shares[place] ?? 0)) continue;
      const [field, scored] = [expectDefined(form.fields[at], 'field'), expectDefined(row.fields[at], 'candidates')];
      const odds = probabilitiesOf(scored, expectDefined(weights[at], 'weights'));
      const [best = -1] = scored.right.toSorted((a, b) => (odds[b] ?? 0) - (odds[a] ?? 0));
      letter ??= new Letter(row.text, row);
      const candidate = candidatesOf(field, letter).all[best];
      const mention = candidate?.quote && mentionOf(field, letter, candidate.value, candidate.quote);
      if (!mention) continue;
      const { assertion, language } = await row.judge(mention);
      const cell = place * assertions.length + assertions.indexOf(assertion);
      if (language !== 'foreign') counts[cell] = (counts[cell] ?? 0) + 1;
    }
  }
}

/**
 * Returns the bits of the usual assertions for each value of the tally.
 * @param people The number of people with each value. The sites learn it only within a factor of two, and only if it is large.
 * @param given The tensors of the fitted extractor.
 */
export function* fitAssertions(
  people: Float64Array,
  given: readonly (readonly [string, NamedTensor])[],
): Fit<Float32Array> {
  const { length } = assertions;
  const shares = Float32Array.from(people, (count) =>
    count < minTermPeople ? 0 : 2 ** -Math.max(0, Math.floor(Math.log2(count / minSample))),
  );
  const tensors = [...given, ['fields/shares', vectorOf(shares)]] as const;
  const { narrow } = yield* sum({ kind: 'assertions' }, tensors, { narrow: shares.length * length });
  return shares.map((_, place) => {
    const counts = [...narrow.subarray(place * length, (place + 1) * length)];
    const enough = Math.max(minTermPeople, minShare * sumBy(counts, (count) => count));
    return counts.reduce((bits, count, at) => bits | (Number(count >= enough) << at), 0);
  });
}
