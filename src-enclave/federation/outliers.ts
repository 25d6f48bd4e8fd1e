// Records which hospitals' contributions were outliers, and describes them for the people who run the study.

import { assertNever } from '../base/expect.ts';
import type { CoordinatorState, Outlier } from './coordinator-snapshot.ts';

/** Adds a record, keeping only the newest for each participant, sorted by id. */
export function withOutlier(known: readonly Outlier[], found: Outlier): Outlier[] {
  return [...known.filter(({ participant }) => participant !== found.participant), found].toSorted((left, right) =>
    left.participant < right.participant ? -1 : 1,
  );
}

/** Describes the outliers of the current and the previous round. Returns an empty string if there were none. */
export function describeOutliers({ standouts, round }: Pick<CoordinatorState, 'standouts' | 'round'>): string {
  return standouts
    .filter((found) => found.round >= round - 1)
    .map((found) => ` ${describeOutlier(found)}`)
    .join('');
}

/** Describes an outlier in one sentence. */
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
