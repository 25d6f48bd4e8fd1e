// The confusion matrix and the metrics that follow from it alone. The conventions are those of scikit-learn with zero_division=0.

import { dot, sumOf } from '../../../common/base/sums.ts';
import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';

/** A confusion matrix, indexed as `counts[truth][predicted]`. */
export type ConfusionCounts = readonly (readonly number[])[];

/** Throws RangeError when a label is not an integer below `classes`, or the lists differ in length. */
export function countConfusion(
  truth: readonly number[],
  predicted: readonly number[],
  classes: number,
): ConfusionCounts {
  expectPositiveInteger(classes, 'classes');
  if (truth.length !== predicted.length) throw new RangeError('truth and predicted must have the same length');
  const counts = Array.from({ length: classes }, () => Array.from({ length: classes }, () => 0));
  for (const [index, label] of truth.entries()) {
    const row = counts[label];
    const guess = predicted[index] ?? -1;
    const count = row?.[guess];
    if (row === undefined || count === undefined)
      throw new RangeError(`labels must be integers below ${classes}, got ${label} and ${guess}`);
    row[guess] = count + 1;
  }
  return counts;
}

/** Returns the share of rows on the diagonal, or 0 if there are no rows. */
export function accuracy(counts: ConfusionCounts): number {
  const { total, correct } = marginsOf(counts);
  return total === 0 ? 0 : correct / total;
}

/** Returns the F1 of each class: 2 TP / (2 TP + FP + FN), or 0 if that is undefined. */
export function f1ByClass(counts: ConfusionCounts): number[] {
  const { truths, guesses } = marginsOf(counts);
  return counts.map((row, label) => {
    const both = at(truths, label) + at(guesses, label);
    return both === 0 ? 0 : (2 * at(row, label)) / both;
  });
}

/** Returns the mean F1 of all classes, counting 0 for a class that never occurs. This matches scikit-learn when it is given `labels`. */
export function macroF1(counts: ConfusionCounts): number {
  return sumOf(f1ByClass(counts)) / counts.length;
}

/** Returns the mean F1 of the classes that occur in the true or predicted labels, or 0 if there are no rows. */
export function macroF1OfOccurring(counts: ConfusionCounts): number {
  const { truths, guesses } = marginsOf(counts);
  const occurring = f1ByClass(counts).filter((_, label) => at(truths, label) + at(guesses, label) > 0);
  return sumOf(occurring) / Math.max(1, occurring.length);
}

/** Returns the multi-class Matthews correlation coefficient (Gorodkin 2004), or 0 if it is undefined. */
export function matthewsCorrelation(counts: ConfusionCounts): number {
  const { truths, guesses, total, correct } = marginsOf(counts);
  const spread = Math.sqrt((total ** 2 - dot(guesses, guesses)) * (total ** 2 - dot(truths, truths)));
  return spread === 0 ? 0 : (correct * total - dot(truths, guesses)) / spread;
}

type Margins = {
  readonly truths: readonly number[];
  readonly guesses: readonly number[];
  readonly total: number;
  readonly correct: number;
};

function marginsOf(counts: ConfusionCounts): Margins {
  const truths = counts.map(sumOf);
  return {
    truths,
    guesses: counts.map((_, label) => sumOf(counts.map((row) => at(row, label)))),
    total: sumOf(truths),
    correct: sumOf(counts.map(at)),
  };
}

function at(values: readonly number[], index: number): number {
  return expectDefined(values[index], 'count');
}
