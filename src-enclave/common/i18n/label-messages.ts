// Words the results of multi-label and entity recognition models: micro-F1, the per-label table, and the labels that are too rare to judge.
// The terminal, the report, the page for colleagues and the app all use it.

import type { LabelFigures, Metrics } from '../schemas/results/metrics.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';
import { fieldTable } from './form-messages.ts';

/** With fewer positives than this, a label's F1 score is mostly chance. */
const minCases = 10;
const maxNamed = 8;

export const labelMessages = messagesOf('labels');

const commonestFirst = ({ byLabel = [] }: Metrics): readonly LabelFigures[] =>
  byLabel.toSorted((a, b) => b.cases - a.cases);

const named = (labels: readonly LabelFigures[]): string =>
  [...labels.slice(0, maxNamed).map(({ label }) => label), ...(labels.length > maxNamed ? ['…'] : [])].join(', ');

/**
 * Returns the headline and a detail on its uncertainty.
 * @param doubt Why the result is doubtful: too few rows, or no better than the baseline. Null if it is not.
 */
export function sayLabelled(metrics: Metrics, doubt: 'few' | 'guessing' | null, language: ResultLanguage) {
  const { microF1 = 0, microRecall = 0, microPrecision = 0, microF1Interval, commonest, examples } = metrics;
  const { percent, wholePercent, interval, testRows } = resultNumbers(language);
  const words = labelMessages[language];
  const expected = microF1Interval === undefined ? '' : words.expect({ interval: interval(microF1Interval) });
  const guessing = commonest === undefined ? words.nothing : words.guessing({ commonest: percent(commonest) });
  const reached = words.reached({
    f1: percent(microF1),
    rows: testRows(examples),
    recall: wholePercent(microRecall),
    precision: wholePercent(microPrecision),
  });
  return {
    sentence: doubt === 'few' ? `${reached} ${words.few}` : reached,
    detail: doubt === 'guessing' ? guessing : expected,
  };
}

/** Describes what micro-F1 does not show: rare or missed labels, and spans that were nearly right. */
export function sayWeakLabels(metrics: Metrics, language: ResultLanguage): readonly string[] {
  const { count, percent } = resultNumbers(language);
  const words = labelMessages[language];
  const all = commonestFirst(metrics);
  const rare = all.filter(({ cases }) => cases < minCases);
  const missed = all.filter(({ cases, found }) => cases > 0 && found === 0);
  const said = [
    ...(metrics.overlapF1 === undefined ? [] : [words.overlap({ f1: percent(metrics.overlapF1) })]),
    ...(rare.length === 0
      ? []
      : [words.rare({ fewestCases: minCases, some: count(rare.length), all: count(all.length), names: named(rare) })]),
    ...(missed.length === 0 ? [] : [words.missed({ names: named(missed) })]),
  ];
  return said.length === 0 ? [] : [said.join(' ')];
}

export type LabelTable = {
  readonly title: string;
  /** The explanation of the asterisk on rare labels. Null if no label has one. */
  readonly help: string | null;
  readonly heads: readonly string[];
  readonly rows: readonly (readonly string[])[];
};

/** Returns the per-label table, most common label first, or a form's table by field. Null if the metrics have no per-label results. */
export function labelTable(metrics: Metrics | null, language: ResultLanguage): LabelTable | null {
  if (metrics?.form !== undefined) return fieldTable(metrics, language);
  if (metrics?.byLabel === undefined) return null;
  const { count, percent } = formatIn(language);
  const { title, help, heads } = labelMessages[language];
  const rows = commonestFirst(metrics).map(({ label, cases, found, falseAlarms, f1, threshold }) => [
    cases < minCases ? `${label} *` : label,
    ...[cases, found, falseAlarms].map((value) => count(value)),
    cases + falseAlarms === 0 ? '–' : percent(f1),
    ...(threshold === undefined ? [] : [percent(threshold)]),
  ]);
  const isMarked = metrics.byLabel.some(({ cases }) => cases < minCases);
  return {
    title,
    help: isMarked ? help({ fewestCases: minCases }) : null,
    heads: Object.values(heads).slice(0, rows[0]?.length),
    rows,
  };
}
