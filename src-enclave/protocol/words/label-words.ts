// What is said of a model that gives a text several labels, or marks them in it: micro-F1, the table by label, and which labels the
// rows cannot judge. For the terminal, the report, the page for colleagues and the app.

import type { LabelFigures, Metrics } from '../results/metrics.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';

/** With fewer cases, the F1 of a label is mostly chance. */
const fewestCases = 10;
const mostNamed = 8;

const en = {
  reached: (f1: string, rows: string, recall: string, precision: string) =>
    `Micro F1 ${f1} on ${rows}: it finds ${recall} of what was labelled, and ${precision} of what it gives is right.`,
  expect: (interval: string) => `On other rows like them, expect ${interval} (95% interval).`,
  overlap: (f1: string) => `Where a span that overlaps the right one counts too, F1 is ${f1}.`,
  few: 'Too few test rows to say how good it is.',
  guessing: (commonest: string) => `That is not clearly better than always giving the commonest labels (${commonest}).`,
  nothing: 'It has not clearly learned anything.',
  rare: (some: string, all: string, names: string) =>
    `Too rare to judge, with fewer than ${fewestCases} cases in these rows: ${some} of ${all} labels (${names}).`,
  missed: (names: string) => `Never found: ${names}.`,
  microNote: 'every case counts the same',
  title: 'By label',
  help: `Labels marked * have fewer than ${fewestCases} cases, too few to judge them.`,
  heads: ['Label', 'Cases', 'Found', 'False alarms', 'F1', 'Threshold'],
};

const de: typeof en = {
  reached: (f1, rows, recall, precision) =>
    `Mikro-F1 ${f1} auf ${rows}: Es findet ${recall} dessen, was vergeben war, und ${precision} seiner Angaben stimmen.`,
  expect: (interval) => `Auf anderen Zeilen dieser Art sind ${interval} zu erwarten (95-%-Intervall).`,
  overlap: (f1) => `Zählt auch eine Textstelle, die sich mit der richtigen überlappt, ist F1 ${f1}.`,
  few: 'Zu wenige Testzeilen, um zu sagen, wie gut es ist.',
  guessing: (commonest) => `Das ist nicht klar besser, als immer die häufigsten Antworten zu geben (${commonest}).`,
  nothing: 'Es hat nicht klar etwas gelernt.',
  rare: (some, all, names) =>
    `Zu selten für ein Urteil, mit weniger als ${fewestCases} Fällen in diesen Zeilen: ${some} von ${all} Antworten (${names}).`,
  missed: (names) => `Nie gefunden: ${names}.`,
  microNote: 'jeder Fall zählt gleich',
  title: 'Nach Antwort',
  help: `Antworten mit * haben weniger als ${fewestCases} Fälle, zu wenige für ein Urteil.`,
  heads: ['Antwort', 'Fälle', 'Gefunden', 'Fehlalarme', 'F1', 'Schwelle'],
};

export const labelWords: Readonly<Record<ResultLanguage, typeof en>> = { en, de };

const commonestFirst = ({ byLabel = [] }: Metrics): readonly LabelFigures[] =>
  byLabel.toSorted((a, b) => b.cases - a.cases);

const named = (labels: readonly LabelFigures[]): string =>
  [...labels.slice(0, mostNamed).map(({ label }) => label), ...(labels.length > mostNamed ? ['…'] : [])].join(', ');

/** The headline, and how sure it is. @param doubt What speaks against taking it as it is. */
export function sayLabelled(metrics: Metrics, doubt: 'few' | 'guessing' | null, language: ResultLanguage) {
  const { microF1 = 0, microRecall = 0, microPrecision = 0, microF1Interval, commonest, examples } = metrics;
  const { percent, wholePercent, interval, testRows } = resultNumbers(language);
  const words = labelWords[language];
  const expected = microF1Interval === undefined ? '' : words.expect(interval(microF1Interval));
  const guessing = commonest === undefined ? words.nothing : words.guessing(percent(commonest));
  return {
    sentence: words.reached(
      percent(microF1),
      testRows(examples),
      wholePercent(microRecall),
      wholePercent(microPrecision),
    ),
    detail: doubt === null ? expected : doubt === 'few' ? `${words.few} ${expected}` : guessing,
  };
}

/** What micro-F1 hides: weak labels, and spans that were nearly right. */
export function sayWeakLabels(metrics: Metrics, language: ResultLanguage): readonly string[] {
  const { count, percent } = resultNumbers(language);
  const words = labelWords[language];
  const all = commonestFirst(metrics);
  const rare = all.filter(({ cases }) => cases < fewestCases);
  const missed = all.filter(({ cases, found }) => cases > 0 && found === 0);
  const said = [
    ...(metrics.overlapF1 === undefined ? [] : [words.overlap(percent(metrics.overlapF1))]),
    ...(rare.length === 0 ? [] : [words.rare(count(rare.length), count(all.length), named(rare))]),
    ...(missed.length === 0 ? [] : [words.missed(named(missed))]),
  ];
  return said.length === 0 ? [] : [said.join(' ')];
}

export type LabelTable = {
  readonly title: string;
  /** Null where no label is marked. */
  readonly help: string | null;
  readonly heads: readonly string[];
  readonly rows: readonly (readonly string[])[];
};

/** The commonest label first. Null where the metrics have no figures by label. */
export function labelTable(metrics: Metrics | null, language: ResultLanguage): LabelTable | null {
  if (metrics?.byLabel === undefined) return null;
  const { count, percent, number } = formatIn(language);
  const { title, help, heads } = labelWords[language];
  const rows = commonestFirst(metrics).map(({ label, cases, found, falseAlarms, f1, threshold }) => [
    cases < fewestCases ? `${label} *` : label,
    ...[cases, found, falseAlarms].map((value) => count(value)),
    cases + falseAlarms === 0 ? '–' : percent(f1),
    ...(threshold === undefined ? [] : [number(threshold, 2)]),
  ]);
  const isMarked = metrics.byLabel.some(({ cases }) => cases < fewestCases);
  return { title, help: isMarked ? help : null, heads: heads.slice(0, rows[0]?.length), rows };
}
