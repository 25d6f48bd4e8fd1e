// The sentences from which finding-messages.ts assembles a verdict. They cover a rare positive label, a model that predicts one label for
// every row, the baseline, cross-validation, a moved threshold and truncated text.

import { sayScore } from './case-messages.ts';
import { areTooFewForVerdict, isSignificant } from '../schemas/results/confidence-intervals.ts';
import type { CaseFigures } from '../schemas/results/metrics.ts';
import type { Finding } from '../schemas/results/run-finding.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';
import type { Lead } from '../schemas/results/fair-comparison.ts';

export const verdictMessages = messagesOf('verdict');

export function sayFound({ label, cases, others, found, falseAlarms }: CaseFigures, language: ResultLanguage): string {
  const { rightOf, testRows } = resultNumbers(language);
  const words = verdictMessages[language];
  const alarms = falseAlarms === 0 ? words.noAlarm : words.alarms({ count: falseAlarms });
  if (cases === 0) return words.noCase({ label, alarms, rows: testRows(others) });
  return words.found({
    found: rightOf({ share: found / cases, examples: cases }),
    count: cases,
    label,
    alarms,
    others,
  });
}

/** Describes the expected sensitivity and PPV on similar rows. The list is empty if there were no positives. */
export function sayExpected({ sensitivity, ppv }: CaseFigures, language: ResultLanguage): readonly string[] {
  const { interval } = resultNumbers(language);
  const { expect, expectBoth } = verdictMessages[language];
  if (sensitivity === null) return [];
  const found = interval(sensitivity);
  return [ppv === null ? expect({ found }) : expectBoth({ found, right: interval(ppv) })];
}

export function verdictOnBaseline(paired: Lead, examples: number): keyof typeof verdictMessages.en.baseline {
  if (isSignificant(paired)) return paired.difference > 0 ? 'better' : 'worse';
  if (areTooFewForVerdict(examples)) return 'few';
  return paired.difference > 0 ? 'ahead' : 'level';
}

function comparedValues(paired: Lead, language: ResultLanguage) {
  const { measure, score, difference } = paired;
  const scale = resultNumbers(language).scaleOf(measure);
  const own = sayScore(measure, score + difference, language);
  return { own, words: scale.value(score), points: scale.difference(difference), between: scale.between(paired) };
}

/** @param isGuessing True if the model is not clearly better than chance. Even guessing has a higher F1 than a baseline that finds nothing. */
export function sayBaseline(
  { paired, examples, isTrivial }: NonNullable<Finding['baseline']>,
  language: ResultLanguage,
  isGuessing = false,
): string {
  const { baseline, against, againstAuroc, trivial } = verdictMessages[language];
  const { measure, score } = paired;
  if (isTrivial && measure !== 'auroc') return trivial({ words: sayScore(measure, score, language) });
  const values = comparedValues(paired, language);
  if (measure === 'auroc') return againstAuroc(values);
  const verdict = verdictOnBaseline(paired, examples);
  return `${baseline[isGuessing && verdict === 'better' ? 'chance' : verdict]}: ${against(values)}`;
}

export function sayKeywordSearch(paired: Lead, language: ResultLanguage): string {
  const { keywordSearch, against } = verdictMessages[language];
  const verdict = isSignificant(paired) ? (paired.difference > 0 ? 'better' : 'worse') : 'level';
  return `${keywordSearch[verdict]}: ${against(comparedValues(paired, language))}`;
}
