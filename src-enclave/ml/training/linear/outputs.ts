// Defines the outputs of a linear model. A binary task has one logit, for the positive class, so that one passage can be evidence for a
// finding without the other passages having to be evidence against it. Other tasks have one logit per label.

import { sigmoid } from '../../model/objectives/label-set.ts';
import { classTarget, labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import { oneClass } from '../../model/objectives/one-class.ts';

export type LabelSpace = { readonly classes: number; readonly isMultiLabel: boolean };

/** `positive` is the class that the single logit stands for, or null if every label has a logit. */
export type Outputs = LabelSpace & { readonly positive: number | null };

export const outputCount = ({ classes, positive }: Outputs): number => (positive === null ? classes : 1);

/** True if the logits go through one softmax, false if each has a sigmoid of its own. */
export const isSoftmax = ({ isMultiLabel, positive }: Outputs): boolean => !isMultiLabel && positive === null;

/** Returns the outputs that should be high for this row. */
export function targetsOf({ positive }: Outputs, row: Targeted): readonly number[] {
  const labels = labelsOf(row);
  return positive === null ? labels : labels.includes(positive) ? [0] : [];
}

export function toOutputs({ positive }: Outputs, byClass: ArrayLike<number>): Float64Array {
  if (positive === null) return Float64Array.from(byClass);
  return Float64Array.of((byClass[positive] ?? 0) - (byClass[1 - positive] ?? 0));
}

/** Converts a matrix [rows, outputs] to [rows, classes]. The class without a logit gets zeros. */
export function toClasses({ positive }: Outputs, byOutput: ArrayLike<number>): Float32Array {
  if (positive === null) return Float32Array.from(byOutput);
  const byClass = new Float32Array(2 * byOutput.length);
  for (let row = 0; row < byOutput.length; row++) byClass[2 * row + positive] = byOutput[row] ?? 0;
  return byClass;
}

/**
 * Returns the cross-entropy of one row, and overwrites `logits` with its derivative.
 * @param weights Shape [2, outputs]: the weight of a row without each output, then with it. Null weighs every row as 1.
 */
export function crossEntropy(
  outputs: Outputs,
  logits: Float64Array,
  targets: readonly number[],
  weights: Float32Array | null,
): number {
  const count = logits.length;
  if (isSoftmax(outputs)) {
    const [label = 0] = targets;
    const weight = weights?.[count + label] ?? 1;
    const { loss, slopes } = oneClass.lossOf(logits, { target: classTarget(label) });
    logits.set(slopes.map((slope) => weight * slope));
    return weight * loss;
  }
  let loss = 0;
  for (let output = 0; output < count; output++) {
    const logit = logits[output] ?? 0;
    const truth = targets.includes(output) ? 1 : 0;
    const weight = weights?.[truth * count + output] ?? 1;
    loss += weight * (Math.max(logit, 0) + Math.log1p(Math.exp(-Math.abs(logit))) - truth * logit);
    logits[output] = weight * (sigmoid(logit) - truth);
  }
  return loss;
}
