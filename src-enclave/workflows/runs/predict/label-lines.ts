// Formats and counts multi-label predictions for the table of predictions.

import type { Tally } from '../../../common/schemas/results/predictions.ts';
import { multiLabel } from '../../../common/schemas/tasks/multi-label/index.ts';
import { labelIn, type NewRow } from './new-rows.ts';

/** Joins labels with semicolons, which is the form in which Cloister reads them back. */
export const labelsCell = (labels: readonly (string | undefined)[]): string => labels.join('; ');

export const trueLabels = ({ truth }: NewRow): readonly string[] => multiLabel.target.labelsIn(truth ?? '');

export function countLabels(tally: Tally, row: NewRow, given: readonly number[]): void {
  const names = tally.labels.map(({ label }) => label);
  const wanted = new Set(trueLabels(row).map((label) => labelIn(label, names)));
  if (wanted.has(-1)) tally.unknownLabels += 1;
  for (const [label, counts] of tally.labels.entries()) {
    if (given.includes(label)) counts.predicted += 1;
    if (wanted.has(label)) counts.truly += 1;
    if (wanted.has(label) && given.includes(label)) counts.right += 1;
  }
}
