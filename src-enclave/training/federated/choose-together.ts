// Whether hospitals train together step by step or meet at the end of rounds, from what is known of their rows and their lines; and
// why, for whoever did not choose. Steps learn what one place learns, whatever cases each hospital saw (docs/accuracy.md). They cost a
// gradient and new values each, so that a very slow line or a very large adapter speaks for rounds.

import { sumOf } from '../../base/sums.ts';
import type { Together } from '../../protocol/results/run-events.ts';

type Prospect = {
  /** Rows of each hospital by label; null where nobody knows them yet. */
  readonly labelCounts: readonly (readonly number[])[] | null;
  /** Of all rounds. */
  readonly steps: number;
  readonly adapterBytes: number;
  /** Of the slowest hospital, in each direction. */
  readonly megabitsPerSecond: number;
};

export type Proposal = {
  readonly together: Together;
  readonly reason: 'differ' | 'unknown' | 'alike' | 'slow-line';
  readonly steps: number;
  /** What a hospital that takes part in every step sends and gets. */
  readonly bytesEachWay: number;
  /** What all that takes on the line. */
  readonly lineSeconds: number;
};

/** There and back, for each step. */
const roundTripSeconds = 0.1;
/** Where labels are spread alike, averages of adapters learn nearly as much: steps must not keep people waiting. */
const patienceSeconds = { alike: 3600, differing: 86_400 } as const;
/** Share of rows that would have to change hospitals for all to be alike. */
const alikeBelow = 0.1;

/** From 0, where every hospital has the same mix of labels, to nearly 1, where each has its own. */
export function labelSkew(labelCounts: readonly (readonly number[])[]): number {
  const all = sumOf(labelCounts.map(sumOf));
  if (all === 0) return 0;
  const labels = labelCounts[0]?.map((_, label) => sumOf(labelCounts.map((counts) => counts[label] ?? 0))) ?? [];
  const misplaced = labelCounts.map((counts) => {
    const rows = sumOf(counts);
    return sumOf(labels.map((count, label) => Math.abs((counts[label] ?? 0) - (rows * count) / all))) / 2;
  });
  return sumOf(misplaced) / all;
}

export function proposeTogether(prospect: Prospect): Proposal {
  const { labelCounts, steps, adapterBytes, megabitsPerSecond } = prospect;
  // Values and gradients travel in halves.
  const bytesEachWay = (steps * adapterBytes) / 2;
  const lineSeconds = (2 * bytesEachWay * 8) / (megabitsPerSecond * 1e6) + steps * roundTripSeconds;
  const isAlike = labelCounts !== null && labelSkew(labelCounts) < alikeBelow;
  const isSlow = lineSeconds > (isAlike ? patienceSeconds.alike : patienceSeconds.differing);
  return {
    together: isSlow ? 'rounds' : 'steps',
    reason: isSlow ? 'slow-line' : labelCounts === null ? 'unknown' : isAlike ? 'alike' : 'differ',
    steps,
    bytesEachWay,
    lineSeconds,
  };
}
