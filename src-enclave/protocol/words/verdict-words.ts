// Sentences of a verdict that finding-words.ts puts together: of a rare finding, of a model that gives one label to all, and what stands
// behind any result: the baseline, cross-validation, a threshold that was moved, text that was not read.

import { sayScore } from './case-words.ts';
import { areTooFewToTell, isClear } from '../results/certainty.ts';
import type { CaseFigures, Paired } from '../results/metrics.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';

const en = {
  found: (found: string, cases: number, label: string, alarms: string, others: string) =>
    `It found ${found} ${cases === 1 ? 'case' : 'cases'} of “${label}”, with ${alarms} among ${others} other rows.`,
  alarms: (alarms: number, written: string) =>
    alarms === 0 ? 'no false alarm' : `${written} false ${alarms === 1 ? 'alarm' : 'alarms'}`,
  noCase: (label: string, alarms: string, rows: string) =>
    `No test row has “${label}”, so it is not known whether it finds it: ${alarms} in ${rows}.`,
  expect: (found: string, right: string | null) =>
    `On other rows like them, expect it to find ${found} of the cases${right === null ? '' : `, and ${right} of its alarms to be right`} (95% intervals).`,
  fewCases: 'Too few cases to say how good it is.',
  chance: 'That is not clearly better than chance.',
  only: (label: string, rows: string) => `It says “${label}” to all ${rows}`,
  baseline: {
    better: 'It beats counting words',
    worse: 'Counting words does better',
    ahead: 'It does not clearly beat counting words',
    level: 'It does not beat counting words',
    few: 'Too few rows to say whether it beats counting words',
  },
  against: (own: string, words: string, points: string, between: string) =>
    `this model has ${own}, a word-count model ${words} (${points} points, 95% interval ${between}).`,
  folds: (folds: string) =>
    `By ${folds}-fold cross-validation: each row was judged by a model that was not trained on it.`,
  moved: (find: string) =>
    `Its threshold was moved to find ${find} of 100 cases; comparisons are at the one that training chose.`,
  unread: (share: string) => `${share} of the text was cut off and not read.`,
  suspect: (share: string) =>
    `Suspect this first: ${share} of the text was cut off and not read. Train again with a higher limit on the length of texts, or none.`,
};

const de: typeof en = {
  found: (found, cases, label, alarms, others) =>
    `Es fand ${found} ${cases === 1 ? 'Fall' : 'Fällen'} mit „${label}“, bei ${alarms} unter ${others} anderen Zeilen.`,
  alarms: (alarms, written) =>
    alarms === 0 ? 'keinem Fehlalarm' : `${written} ${alarms === 1 ? 'Fehlalarm' : 'Fehlalarmen'}`,
  noCase: (label, alarms, rows) =>
    `Keine Testzeile hat „${label}“, also ist nicht bekannt, ob es das findet. Es blieb bei ${alarms} in ${rows}.`,
  expect: (found, right) =>
    `Auf anderen Zeilen dieser Art ist zu erwarten, dass es ${found} der Fälle findet${right === null ? '' : ` und ${right} seiner Alarme stimmen`} (95-%-Intervalle).`,
  fewCases: 'Zu wenige Fälle, um zu sagen, wie gut es ist.',
  chance: 'Das ist nicht klar besser als Zufall.',
  only: (label, rows) => `Es sagt „${label}“ zu allen ${rows}`,
  baseline: {
    better: 'Es ist besser als Wörter zu zählen',
    worse: 'Wörter zu zählen ist besser',
    ahead: 'Es ist nicht klar besser als Wörter zu zählen',
    level: 'Es ist nicht besser als Wörter zu zählen',
    few: 'Zu wenige Zeilen, um zu sagen, ob es besser ist als Wörter zu zählen',
  },
  against: (own, words, points, between) =>
    `Dieses Modell hat ${own}, ein Modell aus Worthäufigkeiten ${words} (${points} Punkte, 95-%-Intervall ${between}).`,
  folds: (folds) =>
    `Mit ${folds}-facher Kreuzvalidierung: Jede Zeile wurde von einem Modell beurteilt, das nicht mit ihr trainiert wurde.`,
  moved: (find) =>
    `Seine Schwelle wurde verschoben, um ${find} von 100 Fällen zu finden; Vergleiche gelten für die Schwelle aus dem Training.`,
  unread: (share) => `${share} des Textes wurden abgeschnitten und nicht gelesen.`,
  suspect: (share) =>
    `Der erste Verdacht: ${share} des Textes wurden abgeschnitten und nicht gelesen. Trainieren Sie noch einmal mit einer höheren Grenze für die Länge der Texte oder ohne.`,
};

export const verdictWords: Readonly<Record<ResultLanguage, typeof en>> = { en, de };

export function sayFound({ label, cases, others, found, falseAlarms }: CaseFigures, language: ResultLanguage): string {
  const { count, rightOf, testRows } = resultNumbers(language);
  const words = verdictWords[language];
  const alarms = words.alarms(falseAlarms, count(falseAlarms));
  if (cases === 0) return words.noCase(label, alarms, testRows(others));
  return words.found(rightOf({ share: found / cases, examples: cases }), cases, label, alarms, count(others));
}

/** None without a case. */
export function sayExpected({ sensitivity, ppv }: CaseFigures, language: ResultLanguage): readonly string[] {
  const { interval } = resultNumbers(language);
  return sensitivity === null ? [] : [verdictWords[language].expect(interval(sensitivity), ppv && interval(ppv))];
}

export function verdictOnBaseline(paired: Paired, examples: number): keyof typeof en.baseline {
  if (isClear(paired)) return paired.difference > 0 ? 'better' : 'worse';
  if (areTooFewToTell(examples)) return 'few';
  return paired.difference > 0 ? 'ahead' : 'level';
}

export function sayBaseline(paired: Paired, examples: number, language: ResultLanguage): string {
  const { percent, points, pointsBetween } = resultNumbers(language);
  const { baseline, against } = verdictWords[language];
  const { measure, score, difference } = paired;
  const own = sayScore(measure, score + difference, language);
  const figures = against(own, percent(score), points(difference), pointsBetween(paired));
  return `${baseline[verdictOnBaseline(paired, examples)]}: ${figures}`;
}
