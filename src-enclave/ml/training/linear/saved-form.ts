// Describes fitted linear models as inputs of a blend, and converts them and their blend to the form in which a model is saved.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { noTerms, timesByLabel, type TermWeights, type WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import type { LinearPart } from '../../../common/wire/linear-sums.ts';
import type { Blend, BlendPrior, HeldOut } from './fit-blend.ts';
import { mixOfCounts, priorShare } from './label-prior.ts';
import { outputCount, toClasses, toOutputs, type Outputs } from './outputs.ts';
import type { FittedPart, FittedParts, RowCounts } from './parts.ts';
import { interceptTensors, type WithIntercepts } from './site-intercepts.ts';

const minRowsForDecision = 10;

export function priorOf(outputs: Outputs, { labels, rows }: RowCounts) {
  const { prior, loss } = mixOfCounts(labels, rows, outputs.isMultiLabel);
  return { prior: toOutputs(outputs, prior), loss };
}

/**
 * Merges the models of words, n-grams and overlap, in this order, into one word head.
 * @param factors For each of these models, the weight of each of its logits.
 */
export function asWordHead(
  outputs: Outputs,
  parts: readonly FittedPart[],
  factors: readonly ArrayLike<number>[] = parts.map(() => [1]),
): WordHead {
  const bias = new Float32Array(outputs.classes);
  const [words, chars, overlap] = parts.map(({ vocabulary, weights, sparse }, at): TermWeights => {
    const { terms, idf } = vocabulary ?? noTerms;
    const [own, end] = [expectDefined(factors[at], 'factors'), -outputCount(outputs)];
    bias.set(plus(toClasses(outputs, timesByLabel({ weight: weights.subarray(end) }, own)), bias));
    const weight = toClasses(outputs, timesByLabel({ weight: weights.subarray(0, end), sparse }, own));
    return { terms, idf, weight, ...(sparse && { sparse }) };
  });
  const { counting, isSalted } = parts[0]?.vocabulary ?? {};
  return {
    ...(words ?? noTerms),
    bias,
    chars: chars ?? noTerms,
    ...(counting && { counting }),
    ...(isSalted && { isSalted }),
    ...(overlap && { overlap: overlap.weight }),
  };
}

/** Returns a fitted head as the model stores it: weights [classes, width], then the bias. */
export function headOf(outputs: Outputs, { weights }: Pick<FittedPart, 'weights'>): Float32Array {
  const { classes } = outputs;
  const byFeature = toClasses(outputs, weights);
  const width = byFeature.length / classes - 1;
  return byFeature.map((value, at) =>
    at < width * classes ? (byFeature[(at % width) * classes + Math.floor(at / width)] ?? 0) : value,
  );
}

/** Returns a copy of the adapter in which `change` has replaced the values of the head's weight (rank 2) and bias (rank 1). */
export function withHead(
  adapter: NamedTensors,
  { headTensors }: { readonly headTensors: readonly string[] },
  change: (values: Float32Array, isBias: boolean) => Float32Array,
): NamedTensors {
  return new Map(
    [...adapter].map(([name, { shape, values }]) => [
      name,
      { shape, values: headTensors.includes(name) ? change(values, shape.length === 1) : values.slice() },
    ]),
  );
}

export const plus = (values: Float32Array, more: ArrayLike<number>): Float32Array =>
  values.map((value, at) => value + (more[at] ?? 0));

/**
 * Converts a blend to the form of a saved model. The adapter's logits keep the weight 1, because pooling over windows is not linear, and
 * the blend's scale goes into the decision instead. The saved model's logits include `priorShare` of the label prior.
 * @param canShift False if the model has neither a bias nor a word head that could hold the blend's offsets.
 * @param head The place of the adapter's logits among the blended models.
 */
export function unblend({ outputs, prior }: HeldOut, blend: Blend, canShift: boolean, head = 0) {
  const count = prior.length;
  const scales = blend.slice(head * count, (head + 1) * count);
  const offsets = blend
    .slice(-count)
    .map((offset, at) => (canShift ? offset - (1 - priorShare) * (prior[at] ?? 0) : 0));
  const relative = (values: Float64Array): Float64Array => values.map((value, at) => value / (scales[at] ?? 1));
  return {
    scales: [...scales],
    factorsOf: (part: number) => relative(blend.subarray(part * count, (part + 1) * count)),
    shift: toClasses(outputs, relative(offsets)),
    /** The blend that gives the saved model's logits, multiplied by `scales`. */
    calibrated: Float64Array.from([...blend.subarray(0, -count), ...offsets]),
  };
}

/**
 * Converts a calibration that was fitted on scaled logits to one for the saved model's logits, by multiplying `scales` into it. Returns
 * null if there is none or it was fitted on too few rows.
 */
export function withScales(decision: Decision | null | undefined, scales: readonly number[]): Decision | null {
  if (!decision || decision.rows < minRowsForDecision) return null;
  const labels = decision.labels?.map((label, at) => ({ ...label, scale: label.scale * (scales[at] ?? 1) }));
  return labels ? { ...decision, labels } : { ...decision, scale: decision.scale * (scales[0] ?? 1) };
}

export function outOfFold({ outputs, counts, parts }: FittedParts, task: WithIntercepts) {
  const { prior, loss } = priorOf(outputs, counts);
  const tensors = [...parts.flatMap((part) => part.tensors), ...interceptTensors(task, outputs, counts)];
  const heldOut: HeldOut = { outputs, prior, scoredBy: parts.map(({ name }) => name), tensors };
  /** Returns the blend that averages the logits of the named linear models and adds the given fraction of the log label prior. */
  const meanOf = (names: readonly LinearPart[], share: number): Blend =>
    Float64Array.from([
      ...parts.flatMap(({ name }) => Array.from(prior, () => (names.includes(name) ? 1 / names.length : 0))),
      ...prior.map((value) => share * value),
    ]);
  return {
    heldOut,
    meanOf,
    priorFor: (names: readonly LinearPart[], share = 1): BlendPrior => ({
      centre: meanOf(names, share),
      precision: 0.2,
    }),
    placeOf: (name: LinearPart): number => parts.findIndex((part) => part.name === name),
    priorLoss: counts.rows * loss,
  };
}
