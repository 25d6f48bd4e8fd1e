// Defines the text of the page for colleagues, which ../words/page-en.ts and page-de.ts provide. The text is brief and written for people
// who know medicine but not this program.

import { formatIn } from '../../common/i18n/number-format.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import type { PageFacts } from './page-facts.ts';

type Sentences = readonly string[];

export type PageWords = {
  readonly kicker: string;
  readonly made: (facts: PageFacts) => string;
  readonly simulated: (facts: PageFacts) => string;
  readonly noResult: string;
  readonly heads: Readonly<
    Record<
      'learned' | 'data' | 'good' | 'local' | 'localWrong' | 'wrong' | 'left' | 'takenOut' | 'notProved' | 'card',
      string
    >
  >;
  readonly learned: (facts: PageFacts) => Sentences;
  readonly data: (facts: PageFacts) => Sentences;
  readonly worseOff: (hospitals: readonly string[]) => string;
  readonly groups: string;
  readonly groupColumns: readonly [string, string, string];
  readonly noGroups: string;
  readonly noMistakes: string;
  readonly left: (facts: PageFacts) => string;
  readonly takenOut: (facts: PageFacts) => Sentences;
  readonly notProved: (facts: PageFacts) => Sentences;
  readonly terms: Readonly<
    Record<'use' | 'notFor' | 'model' | 'adapter' | 'data' | 'length' | 'repeat' | 'version', string>
  >;
  readonly use: (facts: PageFacts) => string;
  readonly notFor: string;
  readonly adapter: (facts: PageFacts) => string;
  readonly length: (tokens: number) => string;
  readonly repeat: (facts: PageFacts) => string;
};

export function toolsFor(language: ResultLanguage) {
  const { count, epsilon, bytes, longDateOf: day, list } = formatIn(language);
  const either = new Intl.ListFormat(language, { type: 'disjunction' });
  const tenths = (value: number): string => value.toLocaleString(language, { maximumFractionDigits: 1 });
  return { count, tenths, epsilon, bytes, day, list, or: (items: readonly string[]): string => either.format(items) };
}
