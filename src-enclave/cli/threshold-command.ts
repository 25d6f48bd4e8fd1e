// Implements `cloister threshold`, which shows the possible decision thresholds of a binary classifier and changes the threshold.

import { Failure } from '../base/failure.ts';
import { sayCases } from '../protocol/words/case-words.ts';
import {
  minTargetSensitivity,
  pointAtSensitivity,
  targetSensitivitySchema,
  targetSensitivities,
} from '../protocol/results/decision.ts';
import { formatPercent } from '../report/format.ts';
import { moveThreshold, thresholdOf, type Moved } from '../runs/evaluation/move-threshold.ts';
import { adapterFolder } from '../model/adapters/adapter-folder.ts';
import type { Invocation } from './asked.ts';
import { alignColumns } from './closing-table.ts';

function findOf(given: unknown): number {
  const { data } = targetSensitivitySchema.safeParse(Number(given));
  if (data !== undefined) return data;
  throw new Failure('option-invalid', `--find is a whole number from ${minTargetSensitivity} to 100, such as 95.`);
}

function describeNow({ decision: { finding }, test }: Moved): readonly string[] {
  const { threshold, movedToFind, points, cases } = finding;
  const why = movedToFind === undefined ? 'as training chose it' : `to find ${movedToFind} of 100 cases`;
  const point = movedToFind === undefined ? undefined : pointAtSensitivity(points, cases, movedToFind);
  return [
    `The finding is given at a probability of ${formatPercent(threshold)} or more, ${why}.`,
    ...(point === undefined
      ? []
      : [`On the held-out rows, which it is chosen on: ${sayCases({ ...point, cases }, 'en')}.`]),
    ...(test?.finding === undefined ? [] : [`On the test rows: ${sayCases(test.finding, 'en')}.`]),
  ];
}

function describeChoices({ rows, finding: { points, cases } }: Moved['decision']): readonly string[] {
  const choices = targetSensitivities.flatMap((find) => {
    const point = pointAtSensitivity(points, cases, find);
    if (point === undefined) return [];
    return [[`--find ${find}`, formatPercent(point.threshold), `${point.found} of ${cases}`, `${point.falseAlarms}`]];
  });
  const table = alignColumns([['', 'threshold', 'cases found', 'false alarms'], ...choices]);
  return ['', `On its ${rows} held-out rows:`, ...table.map((line) => `  ${line}`)];
}

/** @throws Failure option-invalid, adapter-invalid, or any failure from saving. */
export async function runThreshold({ given, print }: Invocation): Promise<void> {
  const { adapter: path, find, reset } = given;
  if (typeof path !== 'string')
    throw new Failure('option-invalid', 'Name the folder of a run or of an adapter with --adapter.');
  if (find !== undefined && reset === true) throw new Failure('option-invalid', 'Give --find or --reset, not both.');
  const adapter = adapterFolder(path);
  const isMoved = find !== undefined || reset === true;
  const now = isMoved
    ? await moveThreshold(adapter, find === undefined ? null : findOf(find))
    : { decision: thresholdOf(adapter), test: null };
  print(now, [...describeNow(now), ...(isMoved ? [] : describeChoices(now.decision))]);
}
