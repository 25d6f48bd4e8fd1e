// Provides the run report's text in each language, and the phrases that other reports and the terminal share with it.

import { formatIn } from '../common/i18n/number-format.ts';
import type { ResultLanguage } from '../common/i18n/result-numbers.ts';
import { messagesOf } from '../common/i18n/sentence.ts';
import type { Split } from '../common/schemas/recipe.ts';

export const reportMessages = messagesOf('report');
export type ReportMessages = typeof reportMessages.en;

export const quoted = (text: string, language: ResultLanguage): string => reportMessages[language].quoted({ text });

/** Joins labels as “a”, “b” or “c”. */
export const anyOf = (labels: readonly string[], language: ResultLanguage): string =>
  new Intl.ListFormat(language, { type: 'disjunction' }).format(labels.map((label) => quoted(label, language)));

export function describeSplit({ cut, format, noise, linear }: Split, language: ResultLanguage): string {
  const say = reportMessages[language].plan;
  const added = noise === 0 ? say.noNoise : say.noise({ noise: formatIn(language).number(noise) });
  return `${say.splitValue({ count: cut, format, noise: added })}${linear?.words ? say.sendsWords : ''}`;
}
