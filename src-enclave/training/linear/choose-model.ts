// Decides on the validation rows of all sites whether a fine-tuned adapter replaces the best model so far. The two are compared by their
// calibrated loss, because F1 on a few validation positives is mostly chance.

import type { NamedTensors } from '../../base/named-tensors.ts';
import { wordTensors } from '../../model/adapters/word-file.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../protocol/results/decision.ts';
import { evaluateBlends, fitBlends, fitDecisions, type Blend, type HeldOut } from './fit-blend.ts';
import {
  hasBias,
  plus,
  priorOf,
  unblend,
  withHead,
  withScales,
  type KeptModel,
  type LinearTask,
} from './fit-linear.ts';
import { priorShare } from './label-prior.ts';
import { withPrefix, type Fit } from './sums.ts';

/**
 * A fine-tuned adapter must lower the linear model's summed validation loss by more than this many nats, because its blend is fitted on the
 * same rows that it is evaluated on.
 */
const costOfTuning = 1.5;
/** With fewer positives than this in the validation set, a fine-tuned model keeps the threshold from cross-validation. */
const minCasesForThreshold = 20;

function rescaled(words: WordHead, byClass: ArrayLike<number>): WordHead {
  const times = (values: Float32Array): Float32Array =>
    values.map((value, at) => value * (byClass[at % byClass.length] ?? 0));
  const chars = words.chars && { ...words.chars, weight: times(words.chars.weight) };
  return { ...words, weight: times(words.weight), bias: times(words.bias), chars };
}

/**
 * Keeps the earlier threshold if the validation set has few positives. Such a set can calibrate a model, but a threshold would overfit it.
 */
function withSteadyThreshold(decision: Decision | null, earlier: Decision | null): Decision | null {
  const [own, kept] = [decision?.finding, earlier?.finding];
  if (!decision || !own || own.cases >= minCasesForThreshold || own.label !== kept?.label) return decision;
  return { ...decision, finding: { ...own, threshold: kept.fitted, fitted: kept.fitted } };
}

/** Returns helpers for scoring the validation rows with an adapter and the kept model's word-count models. */
function validationOf(task: LinearTask, { model: { words }, facts }: KeptModel) {
  const outputs = { classes: task.labels.length, isMultiLabel: task.isMultiLabel, positive: facts.positive };
  const { prior } = priorOf(outputs, facts.counts);
  const ofWords = words ? withPrefix('words', wordTensors(words)) : [];
  return {
    scoredWith: (adapter: NamedTensors): HeldOut => ({
      outputs,
      prior,
      scoredBy: null,
      tensors: [...withPrefix('adapter', adapter), ...ofWords],
    }),
    blendOf: (adapterWeights: readonly number[]): Blend =>
      Float64Array.from([
        ...adapterWeights,
        ...facts.scales.map((scale) => (words ? scale : 0)),
        ...prior.map((value) => (1 - priorShare) * value),
      ]),
  };
}

function* validationLoss(kept: KeptModel, { scoredWith, blendOf }: ReturnType<typeof validationOf>): Fit<number> {
  const [evaluation] = yield* evaluateBlends(scoredWith(kept.model.adapter), [blendOf(kept.facts.scales)]);
  return evaluation?.value ?? Infinity;
}

/** Returns false if the kept model is so good on the validation rows that no fine-tuned adapter could be chosen over it. */
export function* canImprove(task: LinearTask, kept: KeptModel): Fit<boolean> {
  if (!kept.facts.hasLearned || kept.facts.counts.validationRows === 0) return true;
  return (yield* validationLoss(kept, validationOf(task, kept))) > 2 * costOfTuning;
}

/**
 * Blends a fine-tuned adapter with the kept model's word-count models, and returns whichever of the two models has the lower loss. Without
 * validation rows, the fine-tuned adapter always replaces the kept one.
 */
export function* chooseModel(task: LinearTask, kept: KeptModel, tuned: NamedTensors): Fit<KeptModel> {
  const { model, facts } = kept;
  const rows = facts.counts.validationRows;
  const validation = validationOf(task, kept);
  const heldOut = validation.scoredWith(tuned);
  // The prior weight of the adapter's logits. Fine-tuning tends to calibrate them, so the weight is expected between the linear head's
  // scale and 1, and their geometric mean is used.
  const centre = validation.blendOf(facts.scales.map((scale) => (facts.isTuned ? scale : Math.sqrt(scale))));
  const before = rows > 0 && facts.hasLearned ? yield* validationLoss(kept, validation) : Infinity;
  const [fitted = { blend: centre, loss: 0 }] = rows > 0 ? yield* fitBlends(heldOut, [{ centre, precision: 1 }]) : [];
  if (!(fitted.loss + (facts.isTuned ? 0 : costOfTuning) < before)) return kept;

  const { scales, factorsOf, shift, calibrated } = unblend(
    heldOut,
    fitted.blend,
    hasBias(task) || model.words !== null,
  );
  const [decision] = rows > 0 ? yield* fitDecisions(heldOut, [calibrated], { ...task, heldOutRows: rows }) : [];
  const words = model.words && rescaled(model.words, factorsOf(1));
  return {
    model: {
      adapter: withHead(tuned, task, (values, isBias) => (isBias && !words ? plus(values, shift) : values.slice())),
      words: words && { ...words, bias: plus(words.bias, shift) },
      decision: withSteadyThreshold(withScales(decision, scales), model.decision),
    },
    facts: { ...facts, scales, loss: fitted.loss / Math.max(1, rows), isTuned: true, hasLearned: true },
  };
}
