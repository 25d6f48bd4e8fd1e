// Records which hospitals' contributions were outliers, and describes them for the people who run the study.

import { assertNever } from '../../common/base/expect.ts';
import type { CoordinatorState, Outlier } from './coordinator-snapshot.ts';
import { hospitalNameIn, type NamingTerms } from '../../common/i18n/hospital-names.ts';

/** Adds a record, keeping only the newest for each participant, sorted by id. */
export function withOutlier(known: readonly Outlier[], found: Outlier): Outlier[] {
  return [...known.filter(({ participant }) => participant !== found.participant), found].toSorted((left, right) =>
    left.participant < right.participant ? -1 : 1,
  );
}

/** Describes the outliers of the current and the previous round. Returns an empty string if there were none. */
export function describeOutliers(
  { standouts, round }: Pick<CoordinatorState, 'standouts' | 'round'>,
  terms: NamingTerms,
): string {
  return standouts
    .filter((found) => found.round >= round - 1)
    .map((found) => ` ${describeOutlier({ ...found, participant: hospitalNameIn(terms, found.participant) })}`)
    .join('');
}

/** Describes an outlier in one sentence. */
export function describeOutlier({ participant, round, what, times }: Outlier): string {
  const far = `was an outlier (${times < 10 ? times.toFixed(1) : Math.round(times)} times the typical size)`;
  switch (what) {
    case 'large':
      return `In round ${round}, the update from ${participant} ${far}, so it was scaled down.`;
    case 'huge':
      return `In round ${round}, the update from ${participant} ${far}. Such a large update is ignored, or only scaled down if the study uses a robust aggregation rule.`;
    case 'unchanged':
      return `In round ${round}, the update from ${participant} changed nothing. Such an update is ignored unless the study uses a robust aggregation rule.`;
    case 'not-finite':
      return `In round ${round}, the update from ${participant} contained NaN or infinite values, so it was ignored.`;
    default:
      return assertNever(what);
  }
}
