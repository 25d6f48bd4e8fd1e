// The rows of a run's hospitals table: what each had, and what joining brought it, on the same test rows. Pure.

import {
  compareWithAlone,
  mainMetrics,
  verdictOn,
  type Comparison,
  type Metrics,
  type RunRecord,
} from '../../../src-main/contract/index.ts';

export type HospitalRow = {
  /** Null: all together. */
  readonly id: string | null;
  readonly examples: number;
  /** Of the rows with the last label; null where there are more than two labels, or none. */
  readonly share: number | null;
  /** Null where it was not trained alone, and where text is generated. */
  readonly comparison: Comparison | null;
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function shareOf(labelCounts: readonly number[], all: number): number | null {
  return labelCounts.length === 2 && all > 0 ? (labelCounts[1] ?? 0) / all : null;
}

/** What each hospital reached alone on the test rows. */
function aloneMetrics({ points }: Pick<RunRecord, 'points'>): ReadonlyMap<string, Metrics> {
  return new Map(
    points.flatMap(({ setting, hospital, split, metrics }) =>
      setting === 'localOnly' && hospital !== null && split === 'test' ? [[hospital, metrics]] : [],
    ),
  );
}

/** The last row is all hospitals together. */
export function hospitalRows({ plan, points, summary }: RunRecord): readonly HospitalRow[] {
  const hospitals = plan?.federation?.hospitals ?? [];
  const alone = aloneMetrics({ points });
  const together = mainMetrics(summary);
  const labels = hospitals[0]?.labelCounts.length ?? 0;
  return [
    ...hospitals.map(({ id, examples, labelCounts }): HospitalRow => ({
      id,
      examples,
      share: shareOf(labelCounts, examples),
      comparison: compareWithAlone(together, alone.get(id)),
    })),
    {
      id: null,
      examples: sum(hospitals.map(({ examples }) => examples)),
      share: shareOf(
        Array.from({ length: labels }, (_, label) => sum(hospitals.map((one) => one.labelCounts[label] ?? 0))),
        sum(hospitals.map(({ examples }) => examples)),
      ),
      comparison: compareWithAlone(together, summary.localOnly),
    },
  ];
}

/** Hospitals that the shared adapter serves clearly worse than what they would have trained alone. */
export function worseOff(rows: readonly HospitalRow[]): readonly string[] {
  return rows.flatMap(({ id, comparison }) =>
    id !== null && comparison !== null && verdictOn(comparison) === 'worse' ? [id] : [],
  );
}
