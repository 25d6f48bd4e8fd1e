// Describes in one sentence whether hospitals should use synchronous training or training in rounds, and why.

import type { Proposal } from '../training/federated/choose-together.ts';
import { formatBytes, formatCount, formatDuration } from './format.ts';

/** @param stepSeconds A hospital's computing time per step on a computer like this one. Null if the run will report it itself. */
export function describeTrainingMode(
  { reason, steps, bytesEachWay, lineSeconds }: Proposal,
  megabitsPerSecond: number,
  stepSeconds: number | null,
): string {
  const line = `${formatDuration(lineSeconds)} on a line of ${formatCount(megabitsPerSecond)} Mbit/s`;
  const computing =
    stepSeconds === null ? '' : ` and ${formatDuration(steps * stepSeconds)} of computing on a computer like this one`;
  const cost = `${formatCount(steps)} steps, ${formatBytes(bytesEachWay)} each way for a hospital: ${line}${computing}`;
  switch (reason) {
    case 'differ':
      return `The hospitals train together step by step, because they saw different cases and averages of their adapters would learn little (${cost}).`;
    case 'unknown':
      return `The hospitals train together step by step, because they may have seen different cases and averages of their adapters would learn little then (${cost}).`;
    case 'alike':
      return `The hospitals train together step by step, because that learns what one place with all rows would (${cost}).`;
    case 'slow-line':
      return `The hospitals train in rounds, because steps would keep the line busy for too long (${cost}).`;
  }
}
