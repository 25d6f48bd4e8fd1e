// Numbers of a result as sentences have them, in the languages of the app.

import type { Difference, Interval, MeasuredShare } from '../results/certainty.ts';
import { intervalOf } from '../results/certainty.ts';
import { formatIn } from './number-format.ts';
import { wordsOf } from './sentence.ts';

export const resultLanguages = ['en', 'de'] as const;
export type ResultLanguage = (typeof resultLanguages)[number];

type ResultNumbers = {
  readonly count: (value: number) => string;
  /** 0.713 → 71.3% */
  readonly percent: (share: number) => string;
  /** 0.9 → 90% */
  readonly wholePercent: (share: number) => string;
  /** In whole percent, rounded away from the middle: 93–97%. */
  readonly interval: (interval: Interval) => string;
  /** 1 test row, 600 test rows. */
  readonly testRows: (rows: number) => string;
  /** 570 of 600. */
  readonly rightOf: (measured: MeasuredShare) => string;
  /** Difference of two shares with its sign, in points: +6.2 */
  readonly points: (difference: number) => string;
  /** −1.2 to +3.4 */
  readonly pointsBetween: (difference: Difference) => string;
  readonly perplexity: (value: number) => string;
};

const small = wordsOf('numbers');

function numbersOf(language: ResultLanguage): ResultNumbers {
  const { count, percent, perplexity, points: signed } = formatIn(language);
  const points = (difference: number): string => signed(difference * 100);
  const wholePercent = (share: number): string => percent(share, 0);
  const { of, to, testRows } = small[language];
  return {
    count,
    percent: (share) => percent(share),
    wholePercent,
    // A hair beyond a whole percent is rounding of the computation, not of the interval.
    interval: ({ low, high }) =>
      `${count(Math.floor(low * 100 + 1e-9))}–${wholePercent(Math.ceil(high * 100 - 1e-9) / 100)}`,
    testRows: (rows) => testRows({ count: rows }),
    rightOf: ({ share, examples }) => `${count(Math.round(share * examples))} ${of} ${count(examples)}`,
    points,
    pointsBetween: ({ low, high }) => `${points(low)} ${to} ${points(high)}`,
    perplexity,
  };
}

const known = new Map<ResultLanguage, ResultNumbers>();

export function resultNumbers(language: ResultLanguage): ResultNumbers {
  const made = known.get(language) ?? numbersOf(language);
  known.set(language, made);
  return made;
}

/** How accuracy is written where there is little room: never without the rows that it rests on. 95.0% of 600 (93–97%) */
export function shareWithRows(measured: MeasuredShare, language: ResultLanguage): string {
  const { percent, count, interval } = resultNumbers(language);
  return `${percent(measured.share)} ${small[language].of} ${count(measured.examples)} (${interval(intervalOf(measured))})`;
}
