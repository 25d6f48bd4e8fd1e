// A proposal of how hospitals train together, as one sentence.

import type { Proposal } from '../training/federated/choose-together.ts';
import { formatBytes, formatCount, formatDuration } from './format.ts';

/** @param stepSeconds What a hospital computes in a step, on a computer like this one; null where the run itself will say. */
export function describeTogether(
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
