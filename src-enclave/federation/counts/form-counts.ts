// Encodes the results of structured extraction on one hospital's test set as integers that add up over hospitals (see test-counts.ts).

import type { FormFigures } from '../../common/schemas/results/metrics.ts';
import { toleranceOf, type Form } from '../../common/schemas/tasks/fields/form.ts';

const ofForm = ['right', 'baselineRight', 'toReview', 'wrongUnmarked'] as const;
const ofField = ['stated', 'right', 'missed', 'invented', 'baselineRight'] as const;

export const formCountsLength = (form: Form | undefined): number =>
  form === undefined ? 0 : ofForm.length + ofField.length * form.fields.length;

/** @param hidden The counts of these fields are replaced by zeros. */
export function formCounts(figures: FormFigures | undefined, hidden: ReadonlySet<number>): readonly number[] {
  if (figures === undefined) return [];
  return [
    ...ofForm.map((name) => figures[name]),
    ...figures.fields.flatMap((field, at) => ofField.map((name) => (hidden.has(at) ? 0 : field[name]))),
  ];
}

/** Returns the figures of a sum. A field whose counts were suppressed is left out. */
export function formFiguresOf({ fields }: Form, counts: readonly number[]): FormFigures {
  const [right = 0, baselineRight = 0, toReview = 0, wrongUnmarked = 0] = counts;
  const each = fields.flatMap((field, at) => {
    const own = counts.slice(ofForm.length + at * ofField.length).slice(0, ofField.length);
    const [stated = 0, ownRight = 0, missed = 0, invented = 0, ofBaseline = 0] = own;
    const named = { name: field.name, ...(field.type === 'number' && { tolerance: toleranceOf(field) }) };
    return own.some((count) => count > 0)
      ? { ...named, stated, right: ownRight, missed, invented, baselineRight: ofBaseline }
      : [];
  });
  const suppressedFields = fields.length - each.length;
  return {
    right,
    baselineRight,
    toReview,
    wrongUnmarked,
    ...(suppressedFields > 0 && { suppressedFields }),
    fields: each,
  };
}
