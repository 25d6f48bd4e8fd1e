// The logistic regression of runs that began before the linear stage existed (see learn.ts).

import { setImmediate as turn } from 'node:timers/promises';
import { throwIfCancelled } from '../../../../common/base/failure.ts';
import { pooledCrossEntropy, poolWindows } from '../../../model/heads/window-pooling.ts';
import type { SparseRow } from '../../../model/heads/word-head.ts';
import { classOf } from '../../../model/objectives/objective.ts';
import type { EncodedText } from '../../batching/encode.ts';
import { countLabels } from '../../collapse-detection.ts';
import { outOfFold } from '../../evaluation/folds.ts';
import { balancedWeights, mixOf } from '../../linear/label-prior.ts';
import { minimise, type Evaluation } from '../../linear/lbfgs.ts';
import type { ProgressOptions } from '../../linear/site.ts';

type Row = Pick<EncodedText, 'target' | 'person'> & { readonly features: readonly SparseRow[] };
/** A model is one array: weights with the shape [width, classes], and then the bias. */
type Shape = { readonly width: number; readonly classes: number };

const penalty = 0.1;
const maxEvaluations = 60;

/** @throws Failure cancelled. */
export async function minimum(
  objective: (point: Float64Array) => Evaluation,
  start: Float64Array,
  { signal, onHeartbeat }: ProgressOptions = {},
): Promise<Float64Array> {
  const search = minimise(start, maxEvaluations);
  let next = search.next();
  for (; next.done !== true; next = search.next(objective(next.value))) {
    await turn();
    throwIfCancelled(signal);
    onHeartbeat?.();
  }
  return next.value;
}

function windowLogits({ width, classes }: Shape, { features }: Row, model: Float64Array): Float64Array {
  const logitsOf = ({ places, values }: SparseRow): number[] =>
    Array.from(model.subarray(width * classes), (bias, label) =>
      values.reduce((sum, value, at) => sum + value * (model[(places[at] ?? 0) * classes + label] ?? 0), bias),
    );
  return Float64Array.from(features.flatMap(logitsOf));
}

async function fit(shape: Shape, rows: readonly Row[], progress: ProgressOptions): Promise<Float64Array> {
  const { width, classes } = shape;
  const weights = balancedWeights(countLabels(rows, classes));
  const objective = (model: Float64Array): Evaluation => {
    const gradient = model.map((weight) => penalty * weight).fill(0, width * classes);
    let value = gradient.reduce((sum, slope) => sum + (slope * slope) / (2 * penalty), 0);
    const add = (at: number, slope: number): number => (gradient[at] = (gradient[at] ?? 0) + slope);
    for (const row of rows) {
      const about = { classes, target: row.target, weight: weights[classOf(row)] ?? 1 };
      const { loss, slopes } = pooledCrossEntropy(windowLogits(shape, row, model), about);
      value += loss;
      for (const [window, { places, values }] of row.features.entries())
        for (let label = 0; label < classes; label++) {
          const slope = slopes[window * classes + label] ?? 0;
          add(width * classes + label, slope);
          for (let at = 0; at < places.length; at++)
            add((places[at] ?? 0) * classes + label, slope * (values[at] ?? 0));
        }
    }
    return { value, gradient };
  };
  const start = new Float64Array((width + 1) * classes);
  // Rows with several labels cannot be weighted by label, so the prior goes into the bias and is subtracted afterwards.
  if (rows[0]?.target.kind === 'labels') start.set(mixOf(rows, classes).prior, width * classes);
  return (await minimum(objective, start, progress)).map((value, at) => value - (start[at] ?? 0));
}

/** Returns the model of all rows, and each row's logits under a model that was fitted without its fold. */
export async function fitLogistic(shape: Shape, rows: readonly Row[], progress: ProgressOptions) {
  const folded = await outOfFold(rows, async (rest) => {
    const model = await fit(shape, rest, progress);
    return (row) => poolWindows(windowLogits(shape, row, model), shape.classes).logits;
  });
  return { model: await fit(shape, rows, progress), folded };
}
