// Recommends synchronous training or training in rounds, with a reason, from the hospitals' label distributions and bandwidth. Synchronous
// training matches centralised training however the labels are distributed (docs/accuracy.md). But every step transfers a gradient and new
// weights, so a very slow connection or a very large adapter favours rounds.

import { sumOf } from '../../../common/base/sums.ts';
import type { Together } from '../../../common/schemas/results/run-events.ts';
import { stepBytes, type Step } from '../../../common/wire/step-compression.ts';

type Prospect = Step & {
  /** Each hospital's row counts by label, or null if they are not known yet. */
  readonly labelCounts: readonly (readonly number[])[] | null;
  /** The number of steps in all rounds. */
  readonly steps: number;
  /** The bandwidth of the slowest hospital in each direction. */
  readonly megabitsPerSecond: number;
};

export type Proposal = {
  readonly together: Together;
  readonly reason: 'differ' | 'unknown' | 'alike' | 'slow-line';
  readonly steps: number;
  /** The bytes that a hospital sends if it takes part in every step. It receives no more than that. */
  readonly bytesEachWay: number;
  /** The total time spent on the network. */
  readonly lineSeconds: number;
};

/** The assumed round-trip latency of each step. */
const roundTripSeconds = 0.1;

export const transferSeconds = (bytes: number, roundTrips: number, megabitsPerSecond: number): number =>
  (8 * bytes) / (megabitsPerSecond * 1e6) + roundTrips * roundTripSeconds;

/**
 * The longest acceptable network time for synchronous training. It is shorter if the label distributions are similar, because FedAvg is
 * then nearly as accurate.
 */
const maxNetworkSeconds = { alike: 3600, differing: 86_400 } as const;

export const haveSimilarLabels = (labelCounts: readonly (readonly number[])[]): boolean => labelSkew(labelCounts) < 0.1;

/**
 * Returns the share of rows that would have to move for all hospitals to have the same label distribution. It ranges from 0 to nearly 1,
 * where each hospital has its own labels.
 */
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
  const { labelCounts, steps, megabitsPerSecond } = prospect;
  const { up, down } = stepBytes(prospect);
  const bytesEachWay = steps * down;
  const lineSeconds = transferSeconds(2 * bytesEachWay, steps, megabitsPerSecond);
  const isAlike = labelCounts !== null && haveSimilarLabels(labelCounts);
  const isSlow = lineSeconds > (isAlike ? maxNetworkSeconds.alike : maxNetworkSeconds.differing);
  // A protection must not change the mode, so its traffic is added only after the choice.
  const secureBytes = steps * (up - down);
  return {
    together: isSlow ? 'rounds' : 'steps',
    reason: isSlow ? 'slow-line' : labelCounts === null ? 'unknown' : isAlike ? 'alike' : 'differ',
    steps,
    bytesEachWay: bytesEachWay + secureBytes,
    lineSeconds: lineSeconds + transferSeconds(secureBytes, 0, megabitsPerSecond),
  };
}
