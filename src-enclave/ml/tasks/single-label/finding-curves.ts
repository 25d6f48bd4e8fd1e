// Evaluates a binary classifier over all thresholds: average precision (as in scikit-learn's average_precision_score), the ROC and
// precision-recall curves, and the results of each selectable threshold on these rows.

import {
  selectablePoints,
  thresholdMove,
  type Decision,
  type OperatingPoint,
} from '../../../common/schemas/results/decision.ts';
import { exactCurves } from '../../../common/schemas/results/exact-curves.ts';
import type { CaseFigures } from '../../../common/schemas/results/metrics.ts';

type Row = { readonly probability: number; readonly isCase: boolean };

/** Returns one operating point for each distinct probability, highest first. */
function allPoints(rows: readonly Row[]): readonly OperatingPoint[] {
  const sorted = rows.toSorted((a, b) => b.probability - a.probability);
  let found = 0;
  return sorted.flatMap(({ probability, isCase }, index) => {
    if (isCase) found++;
    if (sorted[index + 1]?.probability === probability) return [];
    return [{ threshold: probability, found, falseAlarms: index + 1 - found }];
  });
}

const precisionAt = ({ found, falseAlarms }: OperatingPoint): number => found / (found + falseAlarms);

/** Returns the true positives at a given number of false positives. Tied rows are interpolated linearly, as in the AUROC. */
function foundAt(points: readonly OperatingPoint[], alarms: number): number {
  const last = points.findLastIndex(({ falseAlarms }) => falseAlarms <= alarms);
  const [from = { found: 0, falseAlarms: 0 }, to] = [points[last], points[last + 1]];
  if (to === undefined) return from.found;
  return from.found + ((to.found - from.found) * (alarms - from.falseAlarms)) / (to.falseAlarms - from.falseAlarms);
}

const byHundredths = (at: (hundredths: number) => number): number[] =>
  Array.from({ length: 101 }, (_, hundredths) => Math.round(1000 * at(hundredths)) / 1000);

export function findingCurves(
  rows: readonly Row[],
  decision: Decision | null,
): Pick<CaseFigures, 'threshold' | 'movedToFind' | 'movedTo' | 'averagePrecision' | 'curves' | 'choices'> {
  const points = allPoints(rows);
  const { found: cases = 0, falseAlarms: others = 0 } = points.at(-1) ?? {};
  const fitted = decision?.finding ?? null;
  const offered = (fitted === null ? [] : selectablePoints(fitted)).map(({ threshold, ...heldOut }) => {
    const { found = 0, falseAlarms = 0 } = points.findLast((point) => point.threshold >= threshold) ?? {};
    return { threshold, found, falseAlarms, heldOut };
  });
  const chosen = {
    threshold: fitted?.threshold ?? 0.5,
    ...(fitted && thresholdMove(fitted)),
    ...(decision === null || fitted === null
      ? {}
      : { choices: { cases: fitted.cases, others: decision.rows - fitted.cases, points: offered } }),
  };
  if (cases === 0 || others === 0) return chosen;
  const gains = points.map((point, index) => (point.found - (points[index - 1]?.found ?? 0)) * precisionAt(point));
  return {
    ...chosen,
    averagePrecision: gains.reduce((sum, gain) => sum + gain, 0) / cases,
    curves: {
      exact: exactCurves(rows),
      roc: byHundredths((rate) => foundAt(points, (rate * others) / 100) / cases),
      precisionRecall: byHundredths((recall) => {
        const point = points.find(({ found }) => found > 0 && 100 * found >= recall * cases);
        return point === undefined ? 0 : precisionAt(point);
      }),
    },
  };
}
