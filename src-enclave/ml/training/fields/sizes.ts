// Finds the usual sizes of a number field from a histogram of its training values. The limits rest on the fifth lowest and the fifth highest
// person, in bins about 18% wide, so they do not reveal an extreme value.

import type { NumberField } from '../../../common/schemas/tasks/fields/form.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';

/** The scale is logarithmic for either sign, and linear near zero. It has this many bins for each factor of e. */
const binsPerLog = 6;
const zeroBin = 32 * binsPerLog;
export const sizeBins = 2 * zeroBin + 1;

export const sizeBin = ({ decimals }: NumberField, value: number): number =>
  Math.max(0, Math.min(sizeBins - 1, zeroBin + Math.round(binsPerLog * Math.asinh(value * 10 ** decimals))));

export const anySize = [0, sizeBins] as const;

/** A limit lies at most this many bins, a factor of about four, beyond the fifth person. A unit that is ten times off is then noticed. */
const maxMargin = 8;

/** Returns the lowest and the highest usual bin. @param histogram The number of people in each bin. */
export function usualSizes(histogram: Int32Array): readonly [low: number, high: number] {
  let people = 0;
  const cumulative = histogram.map((count) => (people += count));
  if (people < minTermPeople) return anySize;
  const ofRank = (rank: number): number => cumulative.findIndex((count) => count >= rank);
  const median = ofRank(people / 2);
  if (people < 3 * minTermPeople) return [median - maxMargin, median + maxMargin];
  // With logistic tails, one value in 200 lies beyond each limit. The fewer people there are, the farther that is from the fifth.
  const stretch = Math.max(0.25, Math.log(200) / Math.log(people / minTermPeople - 1) - 1);
  const margin = (bin: number): number => Math.min(maxMargin, Math.ceil(stretch * (Math.abs(bin - median) + 0.5)));
  const [low, high] = [ofRank(minTermPeople), ofRank(people - minTermPeople + 1)];
  return [low - margin(low), high + margin(high)];
}
