// Logistic regression, multinomial or one-vs-rest, with an L2 penalty and balanced class weights, on any features: word counts, or what a frozen model
// makes of the windows of a text. A model is one array: its weights as its features lay them out, then a bias for each class.

import { pooledCrossEntropy } from '../../model/heads/window-pooling.ts';
import { countLabels } from '../collapse-detection.ts';
import { classOf, type Targeted } from '../../model/objectives/objective.ts';
import { minimise, type Patience } from './lbfgs.ts';
import { mixOf } from './label-prior.ts';

/** How a kind of row meets a model. */
export type Features<Row> = {
  readonly width: number;
  readonly classes: number;
  /** [windows, classes], without the bias. */
  readonly times: (row: Row, model: Float64Array) => Float64Array;
  /** Adds what `slopes` [windows, classes] mean for the weights. */
  readonly addGradient: (row: Row, slopes: Float64Array, gradient: Float64Array) => void;
};

export type Labelled<Row> = Targeted & { readonly row: Row };

/** On half the squared weights, beside a loss that is summed over rows, for features of length 1: scikit-learn's C = 10. */
const penalty = 0.1;

export function windowLogits<Row>(features: Features<Row>, row: Row, model: Float64Array): Float64Array {
  const { width, classes } = features;
  const logits = features.times(row, model);
  for (let at = 0; at < logits.length; at++)
    logits[at] = (logits[at] ?? 0) + (model[width * classes + (at % classes)] ?? 0);
  return logits;
}

/** The summed loss of these rows; adds its gradient. @param weights Of a row, by label. */
export function addLossGradient<Row>(
  features: Features<Row>,
  rows: readonly Labelled<Row>[],
  weights: readonly number[],
  model: Float64Array,
  gradient: Float64Array,
): number {
  const { width, classes } = features;
  let sum = 0;
  for (const { row, target } of rows) {
    const about = { classes, target, weight: weights[classOf({ target })] ?? 1 };
    const { loss, slopes } = pooledCrossEntropy(windowLogits(features, row, model), about);
    features.addGradient(row, slopes, gradient);
    for (let at = 0; at < slopes.length; at++) {
      const bias = width * classes + (at % classes);
      gradient[bias] = (gradient[bias] ?? 0) + (slopes[at] ?? 0);
    }
    sum += loss;
  }
  return sum;
}

/** Every label weighs the same, however few rows it has; a row weighs 1 on average. */
export function balancedWeights(counts: readonly number[]): readonly number[] {
  const rows = counts.reduce((sum, count) => sum + count, 0);
  const labels = counts.filter((count) => count > 0).length;
  return counts.map((count) => (count === 0 ? 0 : rows / (labels * count)));
}

/** @throws Failure cancelled. */
export async function fitLogistic<Row>(
  features: Features<Row>,
  rows: readonly Labelled<Row>[],
  patience: Patience,
): Promise<Float64Array> {
  const { width, classes } = features;
  const weights = balancedWeights(countLabels(rows, classes));
  const objective = (model: Float64Array, gradient: Float64Array): number => {
    let loss = addLossGradient(features, rows, weights, model, gradient);
    for (let at = 0; at < width * classes; at++) {
      const weight = model[at] ?? 0;
      loss += (penalty / 2) * weight * weight;
      gradient[at] = (gradient[at] ?? 0) + penalty * weight;
    }
    return loss;
  };
  const start = new Float64Array((width + 1) * classes);
  if (rows[0]?.target.kind !== 'labels') return await minimise(objective, start, patience);
  // Rows with several labels cannot be weighed by label: how common each is goes into its bias, and is taken out again.
  start.set(mixOf(rows, classes).prior, width * classes);
  return (await minimise(objective, start, patience)).map((value, at) => value - (start[at] ?? 0));
}
