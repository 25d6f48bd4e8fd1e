// The measured points of a run as lines over its rounds: one for each hospital's own adapter, one for the combined. A long
// run has tens of thousands of points and grows ten times a second, so what was read once is kept beside the array, which is
// only ever extended (applyPatch).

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
  /** Null: all hospitals together. */
  readonly hospital: string | null;
  readonly points: readonly LinePoint[];
};

type Read = {
  count: number;
  readonly hospitals: Map<string, LinePoint[]>;
  readonly combined: LinePoint[];
  /** Of runs whose data has no held-out rows. */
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

/** The hospitals in the order in which they were first measured, then the combined adapter; none without a value. */
export function runLines(points: readonly RunPoint[], metric: LineMetric): readonly RunLine[] {
  const { hospitals, combined, combinedOnTest } = readOf(points, metric);
  const all = combined.length > 0 ? combined : combinedOnTest;
  return [
    ...[...hospitals].map(([hospital, line]) => ({ hospital, points: line })),
    ...(all.length > 0 ? [{ hospital: null, points: all }] : []),
  ];
}

/** What a run's classifiers are judged by: it goes by the test rows, and before them by the last that were measured. */
export function measureOfRun({ summary, points }: Pick<RunRecord, 'summary' | 'points'>): Measure {
  return measureOf(mainMetrics(summary) ?? points.findLast(({ hospital }) => hospital === null)?.metrics);
}

/** The newest measurement of the combined adapter. */
export function lastCombined(lines: readonly RunLine[]): LinePoint | null {
  return lines.find(({ hospital }) => hospital === null)?.points.at(-1) ?? null;
}
