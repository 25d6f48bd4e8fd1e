// Hospitals whose contributions stood out, for whoever runs the study: remembered with the state, and said in words.

import { assertNever } from '../base/expect.ts';
import type { CoordinatorState, Outlier } from './coordinator-snapshot.ts';

/** The newest of each participant, in the order of ids. */
export function withOutlier(known: readonly Outlier[], found: Outlier): Outlier[] {
  return [...known.filter(({ participant }) => participant !== found.participant), found].toSorted((left, right) =>
    left.participant < right.participant ? -1 : 1,
  );
}

/** What happened in the open round and the one before; empty when nobody stood out. */
export function describeOutliers({ standouts, round }: Pick<CoordinatorState, 'standouts' | 'round'>): string {
  return standouts
    .filter((found) => found.round >= round - 1)
    .map((found) => ` ${describeOutlier(found)}`)
    .join('');
}

/** One sentence. */
export function describeOutlier({ participant, round, what, times }: Outlier): string {
  const far = `moved the adapter ${times < 10 ? times.toFixed(1) : Math.round(times)} times as far as is usual for its rows`;
  switch (what) {
    case 'large':
      return `In round ${round}, ${participant} ${far}: it was cut back.`;
    case 'huge':
      return `In round ${round}, ${participant} ${far}: it did not count.`;
    case 'unchanged':
      return `In round ${round}, ${participant} changed nothing: it did not count.`;
    case 'not-finite':
      return `In round ${round}, ${participant} sent values that are not numbers: they did not count.`;
    default:
      return assertNever(what);
  }
}
