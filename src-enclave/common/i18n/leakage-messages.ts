// Words the result of the leakage check for the terminal, the app, reports and model cards.

import type { Leakage } from '../schemas/results/leakage.ts';
import type { Metrics } from '../schemas/results/metrics.ts';
import { sayScore } from './case-messages.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

type Tested = Pick<Metrics, 'examples' | 'leakage'>;

const texts = messagesOf('leakage');

function sayRest({ rows, without }: Leakage, all: number, language: ResultLanguage): string {
  const [words, { percent, perplexity }] = [texts[language], resultNumbers(language)];
  if (without === null) return rows === all ? words.noRows : words.noPositives;
  const { measure, score, examples: count } = without;
  if (measure === 'perplexity') return words.without({ count, score: words.perplexity({ score: perplexity(score) }) });
  if (measure === 'wholeForms') return words.without({ count, score: words.wholeForms({ score: percent(score) }) });
  return words.without({ count, score: sayScore(measure, score, language) });
}

const paragraphOn = (leakage: Leakage, all: number, kinds: string, language: ResultLanguage): string =>
  `${texts[language].found({ count: leakage.rows, all, kinds })} ${sayRest(leakage, all, language)}`;

/** Returns a paragraph with what was found and the score without those rows, or nothing if the check found nothing. */
export function sayLeakage({ examples, leakage }: Tested, language: ResultLanguage): readonly string[] {
  if (leakage === undefined) return [];
  const [words, column] = [texts[language], leakage.patientColumn];
  const kinds = (['samePatient', 'duplicates', 'nearDuplicates'] as const).flatMap((kind) => {
    const rows = leakage[kind];
    if (rows === 0) return [];
    return kind === 'samePatient' && column !== undefined ? words.sameColumn({ column, rows }) : words[kind]({ rows });
  });
  return [paragraphOn(leakage, examples, ` (${kinds.join('; ')})`, language)];
}

/** Like `sayLeakage`, for a text that is published. It omits the kinds of overlap, and all figures if one of them is small. */
export function sayPublishedLeakage({ examples, leakage }: Tested, language: ResultLanguage): readonly string[] {
  if (leakage === undefined) return [];
  return [leakage.hasSmallCount ? texts[language].suppressed : paragraphOn(leakage, examples, '', language)];
}
