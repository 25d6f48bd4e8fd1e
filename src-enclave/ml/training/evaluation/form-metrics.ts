// Measures filled forms against the true ones, whichever extractor filled them. A value is right if it equals the true one, within the
// field's tolerance for a number. "Not stated" is a value like any other.

import type { FormFigures, Metrics } from '../../../common/schemas/results/metrics.ts';
import {
  isSameValue,
  toleranceOf,
  type Extracted,
  type FieldValue,
  type Form,
} from '../../../common/schemas/tasks/fields/form.ts';
import { labelMetrics, type Matches } from './label-metrics.ts';
import { designEffectOf, type OfPerson } from './clustering.ts';

export type JudgedForm = {
  readonly wanted: readonly FieldValue[];
  readonly given: readonly Pick<Extracted, 'value' | 'review'>[];
  /** The values of the baseline that the extractor is compared with. */
  readonly baseline: readonly FieldValue[];
};

const count = <Item>(items: readonly Item[], holds: (item: Item) => boolean): number => items.filter(holds).length;

/** Makes the linear extractor the baseline of another extractor's figures on the same letters. */
export const besideLinear = (own: FormFigures, linear: FormFigures): FormFigures => ({
  ...own,
  baseline: 'linear',
  baselineRight: linear.right,
  fields: own.fields.map((field, at) => ({ ...field, baselineRight: linear.fields[at]?.right ?? 0 })),
});

/** Returns the metrics, in which F1 counts the stated values, and each letter's matches for paired comparisons. */
export function formMetrics(
  { fields }: Form,
  forms: readonly JudgedForm[],
  texts: readonly OfPerson[] = [],
): { readonly metrics: Omit<Metrics, 'loss'>; readonly said: readonly Matches[] } {
  const rows = forms.map(({ wanted, given, baseline }) =>
    fields.map((field, at) => {
      const [truth = null, { value = null, review = null } = {}] = [wanted[at], given[at]];
      return {
        isStated: truth !== null,
        isGiven: value !== null,
        isRight: isSameValue(field, truth, value),
        isBaselineRight: isSameValue(field, truth, baseline[at] ?? null),
        isToReview: review !== null,
      };
    }),
  );
  const matchesOf = (cells: (typeof rows)[number]): Matches => ({
    right: count(cells, ({ isStated, isRight }) => isStated && isRight),
    given: count(cells, ({ isGiven }) => isGiven),
    wanted: count(cells, ({ isStated }) => isStated),
  });
  const columns = fields.map((field, at) => ({ field, cells: rows.flatMap((cells) => cells[at] ?? []) }));
  const byLabel = columns.map(({ field, cells }) => {
    const { right, given, wanted } = matchesOf(cells);
    return { label: field.name, cases: wanted, found: right, falseAlarms: given - right };
  });
  const said = rows.map(matchesOf);
  const whole = rows.map((cells, row) => ({
    person: texts[row]?.person,
    isRight: cells.every(({ isRight }) => isRight),
  }));
  const designEffect = designEffectOf(whole, ({ isRight }) => Number(isRight));
  const form = {
    ...(designEffect > 1 && { designEffect }),
    right: count(whole, ({ isRight }) => isRight),
    baselineRight: count(rows, (cells) => cells.every(({ isBaselineRight }) => isBaselineRight)),
    toReview: count(rows.flat(), ({ isToReview }) => isToReview),
    wrongUnmarked: count(rows.flat(), ({ isToReview, isRight }) => !isToReview && !isRight),
    fields: columns.map(({ field, cells }) => ({
      name: field.name,
      ...(field.type === 'number' && { tolerance: toleranceOf(field) }),
      stated: count(cells, ({ isStated }) => isStated),
      right: count(cells, ({ isRight }) => isRight),
      missed: count(cells, ({ isStated, isGiven }) => isStated && !isGiven),
      invented: count(cells, ({ isStated, isGiven }) => !isStated && isGiven),
      baselineRight: count(cells, ({ isBaselineRight }) => isBaselineRight),
    })),
  };
  return { metrics: { examples: forms.length, ...labelMetrics(byLabel, said, texts), form }, said };
}
