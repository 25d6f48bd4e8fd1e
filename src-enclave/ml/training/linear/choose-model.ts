// Chooses between a fine-tuned adapter and the best model so far, on the validation rows of all sites. They are compared by their calibrated
// loss, because F1 on a few positives is mostly chance.

import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { wordTensors } from '../../model/adapters/word-file.ts';
import { timesByLabel, type WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { evaluateBlends, fitBlends, fitDecisions, type Blend, type FittedBlend, type HeldOut } from './fit-blend.ts';
import { hasBias, type KeptFacts, type KeptModel, type LinearTask } from './fit-linear.ts';
import { priorShare } from './label-prior.ts';
import { withPrefix, type Fit } from './sums.ts';
import { tuningConstants } from '../../../common/options/tuning-policy.ts';
import { plus, priorOf, unblend, withHead, withScales } from './saved-form.ts';
import { interceptTensors } from './site-intercepts.ts';

const { chanceLoss, solvedLoss, minToCalibrate, minPositives } = tuningConstants.selection;

/** Compares two summed losses. The standard error of their difference grows with the square root of their size. */
const isClearlyBelow = (loss: number, other: number): boolean => loss < other - Math.sqrt(other);

function rescaled(words: WordHead, byClass: ArrayLike<number>): WordHead {
  const chars = words.chars && { ...words.chars, weight: timesByLabel(words.chars, byClass) };
  const overlap = words.overlap && { overlap: timesByLabel({ weight: words.overlap }, byClass) };
  const keywords = words.keywords && { keywords: { ...words.keywords, weight: timesByLabel(words.keywords, byClass) } };
  return {
    ...words,
    weight: timesByLabel(words, byClass),
    bias: timesByLabel({ weight: words.bias }, byClass),
    chars,
    ...overlap,
    ...keywords,
  };
}

/**
 * Keeps the earlier threshold if the validation set has few positives. Such a set can calibrate a model, but a threshold would overfit it.
 */
function withSteadyThreshold(decision: Decision | null, earlier: Decision | null): Decision | null {
  const [own, kept] = [decision?.finding, earlier?.finding];
  if (!decision || !own || own.cases >= minPositives || own.label !== kept?.label) return decision;
  // The lower threshold reaches a target sensitivity on these rows too.
  if (own.fittedToFind !== undefined && own.fitted < kept.fitted) return decision;
  return { ...decision, finding: { ...own, threshold: kept.fitted, fitted: kept.fitted } };
}

/** Returns helpers for scoring the validation rows with an adapter and the kept model's word-count models. */
function validationOf(task: LinearTask, { model: { words }, facts }: KeptModel) {
  const outputs = { classes: task.labels.length, isMultiLabel: task.isMultiLabel, positive: facts.positive };
  const { prior } = priorOf(outputs, facts.counts);
  const ofWords = words ? withPrefix('words', wordTensors(words)) : [];
  const ofPrior = interceptTensors(task, outputs, facts.counts);
  return {
    scoredWith: (adapter: NamedTensors): HeldOut => ({
      outputs,
      prior,
      scoredBy: null,
      tensors: [...withPrefix('adapter', adapter), ...ofWords, ...ofPrior],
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

/** Returns true if the validation set can calibrate a fine-tuned model. */
function canCalibrate({ counts, positive }: KeptFacts): boolean {
  const { validationRows, labels, rows } = counts;
  const cases = positive === null ? Infinity : (validationRows * (labels[positive] ?? 0)) / rows;
  return validationRows >= minToCalibrate.rows && cases >= minToCalibrate.cases;
}

/** Returns the blend of an adapter without word features if it makes almost no mistakes on the validation rows, and otherwise null. */
function* solvedWithoutWords(task: LinearTask, { model, facts }: KeptModel, heldOut: HeldOut): Fit<FittedBlend | null> {
  const { blendOf } = validationOf(task, { model: { ...model, words: null }, facts });
  const [fitted] = yield* fitBlends(heldOut, [{ centre: blendOf(facts.scales.map(() => 1)), precision: 1 }], task);
  return fitted && fitted.loss <= solvedLoss ? fitted : null;
}

/**
 * Returns false if the kept model is so good on the validation rows that no fine-tuned adapter could be chosen over it. Word features know
 * only the words of the training texts, so a model that owes its score to them can still be improved.
 */
export function* canImprove(task: LinearTask, kept: KeptModel): Fit<boolean> {
  const [{ model, facts }, validation] = [kept, validationOf(task, kept)];
  if (!facts.hasLearned || facts.counts.validationRows === 0) return true;
  if ((yield* validationLoss(kept, validation)) > solvedLoss) return true;
  if (model.words === null || !canCalibrate(facts)) return false;
  return (yield* solvedWithoutWords(task, kept, validation.scoredWith(model.adapter))) === null;
}

/** Returns the blend of an adapter with the kept model's word features. */
function* withWords(task: LinearTask, kept: KeptModel, heldOut: HeldOut): Fit<FittedBlend> {
  const { scales, isTuned, counts } = kept.facts;
  // The prior weight of the adapter's logits. Fine-tuning tends to calibrate them, so the weight is expected between the linear head's
  // scale and 1, and their geometric mean is used.
  const centre = validationOf(task, kept).blendOf(scales.map((scale) => (isTuned ? scale : Math.sqrt(scale))));
  const [fitted] = counts.validationRows > 0 ? yield* fitBlends(heldOut, [{ centre, precision: 1 }], task) : [];
  return fitted ?? { blend: centre, loss: 0 };
}

type Candidate = FittedBlend & Pick<KeptModel['model'], 'adapter' | 'words'> & { readonly heldOut: HeldOut };

/** Returns the adapter and the blend that replace the kept model, or null if it stays. */
function* successorOf(task: LinearTask, kept: KeptModel, tuned: NamedTensors): Fit<Candidate | null> {
  const [{ model, facts }, validation] = [kept, validationOf(task, kept)];
  const { words } = model;
  if (facts.hasFewLabels) return null;
  const before =
    facts.counts.validationRows > 0 && facts.hasLearned ? yield* validationLoss(kept, validation) : Infinity;
  const whole = { adapter: tuned, heldOut: validation.scoredWith(tuned) };
  const fitted = { ...whole, words, ...(yield* withWords(task, kept, whole.heldOut)) };
  if (!canCalibrate(facts) || before === Infinity)
    return fitted.loss + (facts.isTuned ? 0 : chanceLoss) < before ? fitted : null;

  const alone = task.hasFewSums?.() ? null : yield* solvedWithoutWords(task, kept, whole.heldOut);
  if (alone) return { ...whole, words: null, ...alone };
  return isClearlyBelow(fitted.loss, before) || fitted.loss + chanceLoss < before ? fitted : null;
}

/** Returns the model to keep after fine-tuning. Without validation rows, the fine-tuned adapter always replaces the kept one. */
export function* chooseModel(task: LinearTask, kept: KeptModel, tuned: NamedTensors): Fit<KeptModel> {
  const next = yield* successorOf(task, kept, tuned);
  return next === null ? kept : yield* calibratedModel(task, kept, next);
}

/** Turns a candidate into a complete model. */
function* calibratedModel(task: LinearTask, kept: KeptModel, next: Candidate): Fit<KeptModel> {
  const [{ model, facts }, { adapter, heldOut }] = [kept, next];
  const rows = facts.counts.validationRows;
  const { scales, factorsOf, shift, calibrated } = unblend(heldOut, next.blend, hasBias(task) || next.words !== null);
  const [fitted] = rows > 0 ? yield* fitDecisions(heldOut, [calibrated], { ...task, heldOutRows: rows }) : [];
  const own = withScales(fitted, scales);
  // A model without a threshold would ignore the study's target sensitivity.
  if (own === null && model.decision?.finding?.fittedToFind !== undefined) return kept;
  const words = next.words && rescaled(next.words, factorsOf(1));
  return {
    model: {
      adapter: withHead(adapter, task, (values, isBias) => (isBias && !words ? plus(values, shift) : values.slice())),
      words: words && { ...words, bias: plus(words.bias, shift) },
      decision: withSteadyThreshold(own, model.decision),
    },
    facts: { ...facts, scales, loss: next.loss / Math.max(1, rows), isTuned: true, hasLearned: true },
  };
}

/** Combines the adapter with the linear stage without any sum, as if there were no validation rows. The result is not calibrated. */
export function chooseUnvalidated(task: LinearTask, { model, facts }: KeptModel, tuned: NamedTensors): Fit<KeptModel> {
  return chooseModel(task, { model, facts: { ...facts, counts: { ...facts.counts, validationRows: 0 } } }, tuned);
}

/**
 * Returns the model to keep after a later round of a study. The round's adapter is combined with the linear stage, as in `train`, because
 * combining it with the previous round's model would fit the same validation rows again and again. That model stays if it is clearly better.
 */
export function* chooseAgain(task: LinearTask, stage: KeptModel, kept: KeptModel, tuned: NamedTensors): Fit<KeptModel> {
  const rows = stage.facts.counts.validationRows;
  if (kept.facts.counts.validationRows === 0) return yield* chooseModel(task, stage, tuned);
  const before = yield* validationLoss(kept, validationOf(task, kept));
  const next = yield* chooseModel(task, stage, tuned);
  return next === stage || isClearlyBelow(before, rows * next.facts.loss) ? kept : next;
}

/**
 * Works like `chooseAgain` for a split study, whose rows can change between rounds. Only the earlier model's adapter is carried over. Its word
 * weights and calibration come from the current rows, so that a withdrawal takes effect on them.
 */
export function* chooseOnCurrentRows(
  task: LinearTask,
  stage: KeptModel,
  earlier: KeptModel['model'],
  tuned: NamedTensors,
): Fit<KeptModel> {
  const rows = stage.facts.counts.validationRows;
  const next = yield* chooseModel(task, stage, tuned);
  if (rows === 0 || stage.facts.hasFewLabels) return next;
  const { adapter } = earlier;
  const words = earlier.words && stage.model.words;
  const validation = validationOf(task, stage);
  const heldOut = validation.scoredWith(adapter);
  const fitted = yield* withWords(task, { ...stage, model: { ...stage.model, words } }, heldOut);
  const stageLoss = yield* validationLoss(stage, validation);
  const stays =
    next === stage ? fitted.loss - chanceLoss < stageLoss : isClearlyBelow(fitted.loss, rows * next.facts.loss);
  if (!stays) return next;
  return yield* calibratedModel(task, stage, { ...fitted, adapter, words, heldOut });
}
