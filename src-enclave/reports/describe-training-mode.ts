// Describes in one sentence whether hospitals should use synchronous training or training in rounds, and why.

import type { Proposal } from '../ml/training/federated/recommend-mode.ts';
import { formatBytes, formatCount, formatDuration } from './format.ts';

/**
 * @param megabitsPerSecond Null leaves out the network cost, for a caller that states a complete estimate.
 * @param isLinearOnly True if the linear stage produces the final model, so that the proposal's steps are not expected to run.
 */
export function describeTrainingMode(
  { reason, steps, bytesEachWay, lineSeconds }: Proposal,
  megabitsPerSecond: number | null,
  isLinearOnly = false,
): string {
  if (isLinearOnly) return 'The hospitals fit the model jointly in the linear stage, and no fine-tuning follows.';
  const cost =
    megabitsPerSecond === null
      ? ''
      : ` (${formatCount(steps)} steps, up to ${formatBytes(bytesEachWay)} each way per hospital: ${formatDuration(lineSeconds)} at ${formatCount(megabitsPerSecond)} Mbit/s)`;
  switch (reason) {
    case 'differ':
      return `The hospitals use synchronous training, because their data differs and averaging their adapters would work poorly${cost}.`;
    case 'unknown':
      return `The hospitals use synchronous training, because their data may differ, in which case averaging their adapters would work poorly${cost}.`;
    case 'alike':
      return `The hospitals use synchronous training, because it matches centralised training on the pooled data${cost}.`;
    case 'slow-line':
      return `The hospitals train in rounds, because the network is too slow for synchronous training${cost}.`;
  }
}

/** The figure is that of the sample letters in docs/accuracy.md#what-a-hospital-gains. */
export const costOfRounds =
  'Training in rounds lost about 10 points of F1 in a benchmark in which the hospitals’ label frequencies differed widely. If they differ, synchronous training (--mode steps) is better.';
