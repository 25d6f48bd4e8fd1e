// Measures how long hospitals take to respond to a step or round, derives the time limit from that, and tracks who is late. A response is
// timed only within one connection, so a restart or a night outside the training hours is never mistaken for slowness.

import { z } from 'zod';
import { latenessSchema, maxSlowdown, type OwnLateness } from '../../common/schemas/study/lateness.ts';

const recentResponses = 16;
/** A hospital that is repeatedly too slow is not asked for this many time limits. The pause doubles with each further attempt. */
const [firstPause, maxPause] = [10, 160];

export const timingSchema = z.object({
  participant: z.string(),
  /** The times of its latest responses, oldest first. */
  recentMs: z.array(z.number()),
  missed: z.int().nonnegative(),
  state: latenessSchema.shape.state,
  /** True from a missed deadline until the hospital is heard from. */
  isSilent: z.boolean(),
  /** The time of its latest late response, and the time limit that it last missed. */
  tookMs: z.number(),
  limitMs: z.number(),
  /** The time until which the study does not wait for this hospital, unless it is needed for the minimum. */
  skippedUntilMs: z.number(),
});
export type Timing = z.infer<typeof timingSchema>;

const untimed: Omit<Timing, 'participant'> = {
  recentMs: [],
  missed: 0,
  state: 'back',
  isSilent: false,
  tookMs: 0,
  limitMs: 0,
  skippedUntilMs: 0,
};

export function withTiming(
  timings: readonly Timing[],
  participant: string,
  change: (known: Timing) => Partial<Timing>,
): Timing[] {
  const known = timings.find((one) => one.participant === participant) ?? { participant, ...untimed };
  return [...timings.filter((one) => one !== known), { ...known, ...change(known) }];
}

export const afterMiss = ({ missed, state }: Timing, limitMs: number): Partial<Timing> => ({
  missed: missed + 1,
  state: state === 'slow' ? state : 'missing',
  isSilent: true,
  limitMs,
});

export function afterResponse(known: Timing, tookMs: number, isInTime: boolean): Partial<Timing> {
  const recentMs = [...known.recentMs, tookMs].slice(-recentResponses);
  if (isInTime) return { recentMs, state: 'back', skippedUntilMs: 0 };
  return { recentMs, ...(known.state !== 'back' && tookMs > known.limitMs && { state: 'slow', tookMs }) };
}

/** Returns how long to continue without a hospital that has just responded late. One slow response is forgiven. */
export function pauseAfter({ state, recentMs }: Timing, limitMs: number): number {
  const slow = recentMs.filter((tookMs) => tookMs > limitMs).length;
  return state !== 'slow' || slow < 2 ? 0 : limitMs * Math.min(maxPause, firstPause * 2 ** (slow - 2));
}

/**
 * Returns the response time of the slowest hospital that the study waits for, or 0 if none has been measured. A hospital's time is its
 * second longest, because a small hospital has no rows in most steps, and one stall says nothing about its speed.
 */
export function slowestMs(timings: readonly Timing[]): number {
  const times = timings
    .flatMap(({ recentMs }) => recentMs.toSorted((a, b) => b - a)[recentMs.length > 2 ? 1 : 0] ?? [])
    .toSorted((a, b) => a - b);
  const median = times[Math.floor(times.length / 2)] ?? 0;
  return times.findLast((tookMs) => tookMs <= maxSlowdown * median) ?? 0;
}

/** Returns the hospitals that have missed a deadline. */
export const lateIn = (timings: readonly Timing[] = []): ReadonlyMap<string, OwnLateness> =>
  new Map(
    timings.flatMap(({ participant, missed, state, tookMs, limitMs }) =>
      missed === 0 ? [] : [[participant, { missed, state, tookMs, limitMs }] as const],
    ),
  );

/** Times the requests that are open on each hospital's current connection. */
export class Stopwatch {
  readonly #startsMs = new Map<string, Map<string, number>>();

  start(hospitals: readonly string[], request: string, nowMs: number): void {
    for (const hospital of hospitals) {
      const open = this.#startsMs.get(hospital) ?? new Map<string, number>();
      this.#startsMs.set(hospital, open.set(request, open.get(request) ?? nowMs));
    }
  }

  /** Returns null if the request is not open on this connection. */
  stop(hospital: string, request: string, nowMs: number): number | null {
    const open = this.#startsMs.get(hospital);
    const startMs = open?.get(request);
    if (open === undefined || startMs === undefined) return null;
    open.delete(request);
    // A hospital works on one request at a time, so its work on the next begins only now.
    for (const next of open.keys()) open.set(next, nowMs);
    return Math.max(0, nowMs - startMs);
  }

  forget(hospital: string): void {
    this.#startsMs.delete(hospital);
  }
}
