// Implements `cloister threshold`, which shows the possible decision thresholds of a binary classifier and changes the threshold.

import { Failure } from '../../../common/base/failure.ts';
import { sayCases } from '../../../common/i18n/case-messages.ts';
import {
  minTargetSensitivity,
  pointAtSensitivity,
  targetSensitivitySchema,
  targetSensitivities,
} from '../../../common/schemas/results/decision.ts';
import { formatPercent } from '../../../reports/format.ts';
import { moveThreshold, thresholdOf, type Moved } from '../../../workflows/runs/evaluation/move-threshold.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from './closing-table.ts';

function findOf(given: unknown): number {
  const { data } = targetSensitivitySchema.safeParse(Number(given));
  if (data !== undefined) return data;
  throw new Failure('option-invalid', `--find must be a whole number from ${minTargetSensitivity} to 100, such as 95.`);
}

function describeNow({ decision: { finding }, test }: Moved): readonly string[] {
  const { threshold, fitted, movedToFind, points, cases } = finding;
  const chosen = threshold === fitted ? 'chosen during training' : 'chosen in the app';
  const why = movedToFind === undefined ? chosen : `set for a sensitivity of ${movedToFind}%`;
  const point = movedToFind === undefined ? undefined : pointAtSensitivity(points, cases, movedToFind);
  return [
    `The model predicts the positive label at a probability of ${formatPercent(threshold)} or more (${why}).`,
    ...(point === undefined
      ? []
      : [`On the held-out rows used to choose the threshold: ${sayCases({ ...point, cases }, 'en')}.`]),
    ...(test?.finding === undefined ? [] : [`On the test set: ${sayCases(test.finding, 'en')}.`]),
  ];
}

function describeChoices({ rows, finding: { points, cases } }: Moved['decision']): readonly string[] {
  const choices = targetSensitivities.flatMap((find) => {
    const point = pointAtSensitivity(points, cases, find);
    if (point === undefined) return [];
    return [[`--find ${find}`, formatPercent(point.threshold), `${point.found} of ${cases}`, `${point.falseAlarms}`]];
  });
  const table = alignColumns([['', 'threshold', 'true positives', 'false positives'], ...choices]);
  return ['', `Available thresholds, measured on ${rows} held-out rows:`, ...table.map((line) => `  ${line}`)];
}

/** @throws Failure option-invalid, adapter-invalid, or any failure from saving. */
export async function runThreshold({ given, print }: Invocation): Promise<void> {
  const { adapter: path, find, reset } = given;
  if (typeof path !== 'string')
    throw new Failure('option-invalid', '--adapter is required. Pass a run folder or an adapter folder.');
  if (find !== undefined && reset === true)
    throw new Failure('option-invalid', '--find cannot be combined with --reset.');
  const adapter = adapterFolder(path);
  const isMoved = find !== undefined || reset === true;
  const now = isMoved
    ? await moveThreshold(adapter, find === undefined ? null : findOf(find))
    : { decision: thresholdOf(adapter), test: null };
  print(now, [...describeNow(now), ...(isMoved ? [] : describeChoices(now.decision))]);
}
