// The report's sentences and number formats in one language.

import type { Interval } from '../../common/schemas/results/confidence-intervals.ts';
import { formatIn } from '../../common/i18n/number-format.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { messagesOf } from '../../common/i18n/sentence.ts';

export function wordingIn(language: ResultLanguage) {
  const format = formatIn(language);
  const { percent, number } = format;
  const between = (range: Interval | null | undefined, write: (value: number) => string): string =>
    range ? ` (${write(range.low)}–${write(range.high)})` : '';
  return {
    ...format,
    language,
    say: messagesOf('paper')[language],
    /** Formats a proportion with its confidence interval, such as "81.0% (60.0–92.3)". */
    share: (value: number, range?: Interval | null): string =>
      percent(value) + between(range, (end) => number(100 * end, 1)),
    /** Formats an area or a score with its confidence interval, such as "0.854 (0.750–0.960)". */
    score: (value: number, range?: Interval | null): string =>
      number(value, 3) + between(range, (end) => number(end, 3)),
  };
}
export type Wording = ReturnType<typeof wordingIn>;

/** Joins the sentences that apply into a paragraph. */
export const paragraphOf = (...sentences: readonly (string | false | null | undefined)[]): string =>
  sentences.filter(Boolean).join(' ');
