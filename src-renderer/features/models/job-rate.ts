// Pure functions that estimate a transfer's rate and remaining time from progress samples.

import type { Job } from '../../../src-main/contract/index.ts';

export type RateSample = { readonly atMs: number; readonly bytes: number };

/** Samples older than this are dropped, because they do not reflect the current rate. */
export const rateWindowMs = 10_000;
/** The minimum time that the samples must span before a rate is reported. */
const minSpanMs = 1000;

/**
 * Appends a sample and drops old ones. The list starts again if the byte count decreased, which means a new piece of work, or if the clock
 * was set back.
 */
export function addSample(samples: readonly RateSample[], sample: RateSample): readonly RateSample[] {
  const last = samples.at(-1);
  if (last !== undefined && (sample.bytes < last.bytes || sample.atMs < last.atMs)) return [sample];
  return [...samples.filter(({ atMs }) => sample.atMs - atMs <= rateWindowMs), sample];
}

/** Returns the rate in bytes per second, or null if the samples span too little time. */
export function rateOf(samples: readonly RateSample[]): number | null {
  const first = samples[0];
  const last = samples.at(-1);
  if (first === undefined || last === undefined || last.atMs - first.atMs < minSpanMs) return null;
  return ((last.bytes - first.bytes) / (last.atMs - first.atMs)) * 1000;
}

/** Returns the estimated time left, or null if the total size or the rate is unknown. */
export function timeLeftMs(
  { doneBytes, totalBytes }: Pick<Job, 'doneBytes' | 'totalBytes'>,
  bytesPerSecond: number | null,
): number | null {
  if (totalBytes === null || bytesPerSecond === null || bytesPerSecond <= 0) return null;
  return (Math.max(0, totalBytes - doneBytes) / bytesPerSecond) * 1000;
}
