// Groups a run's evaluation points into lines by round: one for each hospital's own adapter and one for the global adapter. A long run has
// tens of thousands of points and grows ten times a second, so results are cached per array and only new points are read. This relies on
// `applyPatch` only ever appending.

import {
  mainMetrics,
  measureOf,
  scoreBy,
  type Measure,
  type Metrics,
  type RunPoint,
  type RunRecord,
} from '../../../src-main/contract/index.ts';

type LineMetric = Measure | 'loss' | 'perplexity';

type LinePoint = { readonly round: number; readonly value: number; readonly metrics: Metrics };

export type RunLine = {
  /** The hospital's ID, or null for the global adapter. */
  readonly hospital: string | null;
  readonly points: readonly LinePoint[];
};

type Read = {
  count: number;
  readonly hospitals: Map<string, LinePoint[]>;
  readonly combined: LinePoint[];
  /** The global adapter's points on the test set, which are used if the run has no validation set. */
  readonly combinedOnTest: LinePoint[];
};

const known = new WeakMap<readonly RunPoint[], Map<LineMetric, Read>>();

function readOf(points: readonly RunPoint[], metric: LineMetric): Read {
  const byMetric = known.get(points) ?? new Map<LineMetric, Read>();
  known.set(points, byMetric);
  const read = byMetric.get(metric) ?? { count: 0, hospitals: new Map(), combined: [], combinedOnTest: [] };
  byMetric.set(metric, read);
  for (; read.count < points.length; read.count++) {
    const point = points[read.count];
    if (point !== undefined) take(read, point, metric);
  }
  return read;
}

function take(read: Read, { setting, hospital, round, split, metrics }: RunPoint, metric: LineMetric): void {
  const value = metric === 'loss' || metric === 'perplexity' ? (metrics[metric] ?? null) : scoreBy(metric, metrics);
  if (setting !== 'federated' || round === null || value === null) return;
  const point = { round, value, metrics };
  if (hospital === null) (split === 'validation' ? read.combined : read.combinedOnTest).push(point);
  else if (split === 'validation') {
    const line = read.hospitals.get(hospital) ?? [];
    line.push(point);
    read.hospitals.set(hospital, line);
  }
}

/**
 * Returns the hospitals' lines in the order of their first evaluation, followed by the global adapter's. Lines without values are omitted.
 */
export function runLines(points: readonly RunPoint[], metric: LineMetric): readonly RunLine[] {
  const { hospitals, combined, combinedOnTest } = readOf(points, metric);
  const all = combined.length > 0 ? combined : combinedOnTest;
  return [
    ...[...hospitals].map(([hospital, line]) => ({ hospital, points: line })),
    ...(all.length > 0 ? [{ hospital: null, points: all }] : []),
  ];
}

/**
 * Returns the metric by which a run's classifiers are judged. It is chosen from the test results or, before those exist, from the latest
 * global evaluation.
 */
export function measureOfRun({ summary, points }: Pick<RunRecord, 'summary' | 'points'>): Measure {
  return measureOf(mainMetrics(summary) ?? points.findLast(({ hospital }) => hospital === null)?.metrics);
}

/** Returns the global adapter's latest evaluation, or null if there is none. */
export function lastCombined(lines: readonly RunLine[]): LinePoint | null {
  return lines.find(({ hospital }) => hospital === null)?.points.at(-1) ?? null;
}
