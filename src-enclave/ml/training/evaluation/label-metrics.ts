// Precision, recall and F1 for tasks in which a text can have several labels or spans. They follow scikit-learn's
// precision_recall_fscore_support with zero_division=0. As for classes, the macro average covers only labels that are true or predicted for
// some text.

import { sumBy } from '../../../common/base/sums.ts';
import { intervalOf, type Interval } from '../../../common/schemas/results/confidence-intervals.ts';
import type { LabelFigures } from '../../../common/schemas/results/metrics.ts';
import { patientsIn, rowsByPatient, type OfPerson } from './clustering.ts';

/** The numbers of labels or spans of one text that are predicted (`given`), true (`wanted`), and both (`right`). */
export type Matches = { readonly right: number; readonly given: number; readonly wanted: number };

export const share = (part: number, whole: number): number => (whole === 0 ? 0 : part / whole);

/** @param weights How many times each text counts. The default is once. */
export function microF1(texts: readonly Matches[], weights?: ArrayLike<number>): number {
  const sum = (of: (text: Matches) => number): number => sumBy(texts, (text, at) => of(text) * (weights?.[at] ?? 1));
  return share(
    sum(({ right }) => 2 * right),
    sum(({ given, wanted }) => given + wanted),
  );
}

/**
 * Returns a confidence interval for micro-F1. The labels of one patient are correlated, so patients are the sampling unit: it is Wilson's
 * interval for the effective sample size that matches the ratio's variance (the delta method; Korn and Graubard 1998).
 * @param all The number of predicted plus true labels.
 * @param squares The sum over patients of (2 · right − f1 · (given + wanted))².
 */
export function intervalOfF1(f1: number, all: number, squares: number): Interval {
  const examples = squares < 1e-9 ? all / 2 : Math.min(all / 2, (f1 * (1 - f1) * all ** 2) / squares);
  return intervalOf({ share: f1, examples });
}

export const withF1 = (one: Omit<LabelFigures, 'f1'>): LabelFigures => ({
  ...one,
  f1: share(2 * one.found, one.cases + one.found + one.falseAlarms),
});

export function macroF1Of(byLabel: readonly LabelFigures[]): number {
  const occurring = byLabel.filter(({ cases, falseAlarms }) => cases + falseAlarms > 0);
  return share(
    sumBy(occurring, (one) => one.f1),
    occurring.length,
  );
}

/** Adds up the matches of each patient's texts. @param rows The patient of each text. */
export function matchesByPatient(texts: readonly Matches[], rows: readonly OfPerson[]): readonly Matches[] {
  return rowsByPatient(texts.map((_, row) => rows[row] ?? {})).map((own) => {
    const sum = (name: keyof Matches): number => sumBy(own, (row) => texts[row]?.[name] ?? 0);
    return { right: sum('right'), given: sum('given'), wanted: sum('wanted') };
  });
}

export function labelMetrics(
  labels: readonly Omit<LabelFigures, 'f1'>[],
  texts: readonly Matches[],
  rows: readonly OfPerson[] = [],
) {
  const byLabel = labels.map(withF1);
  const sum = (name: keyof Matches): number => sumBy(texts, (text) => text[name]);
  const f1 = microF1(texts);
  const squares = sumBy(
    matchesByPatient(texts, rows),
    ({ right, given, wanted }) => (2 * right - f1 * (given + wanted)) ** 2,
  );
  return {
    ...patientsIn(rows),
    microF1: f1,
    microF1Interval: intervalOfF1(f1, sum('given') + sum('wanted'), squares),
    microPrecision: share(sum('right'), sum('given')),
    microRecall: share(sum('right'), sum('wanted')),
    macroF1: macroF1Of(byLabel),
    byLabel,
  };
}
