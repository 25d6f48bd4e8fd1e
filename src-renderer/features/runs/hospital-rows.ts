// Builds the rows of a run's hospitals table: each hospital's data, and the federated model compared with its local-only model on the same
// test set.

import {
  compareWithLocalOnly,
  mainMetrics,
  verdictOn,
  type Comparison,
  type Metrics,
  type RunRecord,
} from '../../../src-main/contract/index.ts';

export type HospitalRow = {
  /** The hospital's ID, or null for the row of all hospitals. */
  readonly id: string | null;
  readonly examples: number;
  /** The share of rows that have the second label. Null unless there are exactly two labels. */
  readonly share: number | null;
  /** The comparison with local-only training. Null if there was no local-only training or the task is generative. */
  readonly comparison: Comparison | null;
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function shareOf(labelCounts: readonly number[], all: number): number | null {
  return labelCounts.length === 2 && all > 0 ? (labelCounts[1] ?? 0) / all : null;
}

/** Returns each hospital's local-only metrics on the test set. */
function localOnlyMetrics({ points }: Pick<RunRecord, 'points'>): ReadonlyMap<string, Metrics> {
  return new Map(
    points.flatMap(({ setting, hospital, split, metrics }) =>
      setting === 'localOnly' && hospital !== null && split === 'test' ? [[hospital, metrics]] : [],
    ),
  );
}

/** Returns one row per hospital, followed by a row for all hospitals together. */
export function hospitalRows({ plan, points, summary }: RunRecord): readonly HospitalRow[] {
  const hospitals = plan?.federation?.hospitals ?? [];
  const alone = localOnlyMetrics({ points });
  const together = mainMetrics(summary);
  const labels = hospitals[0]?.labelCounts.length ?? 0;
  return [
    ...hospitals.map(({ id, examples, labelCounts }): HospitalRow => ({
      id,
      examples,
      share: shareOf(labelCounts, examples),
      comparison: compareWithLocalOnly(together, alone.get(id), summary.localOnly),
    })),
    {
      id: null,
      examples: sum(hospitals.map(({ examples }) => examples)),
      share: shareOf(
        Array.from({ length: labels }, (_, label) => sum(hospitals.map((one) => one.labelCounts[label] ?? 0))),
        sum(hospitals.map(({ examples }) => examples)),
      ),
      comparison: compareWithLocalOnly(together, summary.localOnly),
    },
  ];
}

/** Returns the hospitals for which the federated adapter is significantly worse than their local-only one. */
export function worseOff(rows: readonly HospitalRow[]): readonly string[] {
  return rows.flatMap(({ id, comparison }) =>
    id !== null && comparison !== null && verdictOn(comparison) === 'worse' ? [id] : [],
  );
}
