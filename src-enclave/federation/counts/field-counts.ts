// Encodes the counts behind the F1 of each JSON field, and computes the pooled scores from their sum. A field is identified by its position
// in the study's terms, so no name from a hospital's records is sent, and nothing is sent about a field that the terms do not list.

import { sumBy } from '../../common/base/sums.ts';
import type { FieldCounts, JsonScores } from '../../common/schemas/results/generation-metrics.ts';
import { isSmallCount } from '../../common/schemas/study/count-terms.ts';
import { share } from '../../ml/training/evaluation/label-metrics.ts';

/** Returns the number of integers. Terms that list no fields have none, not even the two totals. */
export const fieldCountsLength = (fields: readonly string[]): number =>
  fields.length === 0 ? 0 : 2 + 3 * fields.length;

export const hasRareField = (counts: FieldCounts | undefined): boolean =>
  counts !== undefined && [counts.references, ...counts.fields.map(({ answers }) => answers)].some(isSmallCount);

/** @param hidesRare If true, a field that falls under small-cell suppression is counted as if no response had it. */
export function encodeFieldCounts(
  fields: readonly string[],
  counts: FieldCounts | undefined,
  hidesRare: boolean,
): readonly number[] {
  if (fields.length === 0 || counts === undefined || (hidesRare && isSmallCount(counts.references))) return [];
  const ofFields = fields.flatMap((name) => {
    const one = counts.fields.find(({ field }) => field === name);
    return one === undefined || (hidesRare && isSmallCount(one.answers))
      ? [0, 0, 0]
      : [one.answers, one.right, one.values];
  });
  return [counts.references, counts.valid, ...ofFields];
}

/** Returns the scores of the listed fields that occur in a reference, or null if no reference is JSON. `f1` covers the listed fields only. */
export function pooledJsonScores(fields: readonly string[], sum: readonly number[]): JsonScores | null {
  const [references = 0, valid = 0] = sum;
  if (references === 0) return null;
  const counts = fields.map((field, at) => {
    const [answers = 0, right = 0, values = 0] = sum.slice(2 + 3 * at, 5 + 3 * at);
    return { field, answers, right, values };
  });
  return {
    valid: valid / references,
    f1: share(
      2 * sumBy(counts, ({ right }) => right),
      sumBy(counts, ({ values }) => values),
    ),
    fields: counts
      .filter(({ answers }) => answers > 0)
      .map(({ field, answers, right, values }) => ({ field, answers, f1: share(2 * right, values) })),
  };
}
