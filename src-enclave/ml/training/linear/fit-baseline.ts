// The word-count baseline. Cross-validation chooses between a blend of plain TF-IDF of words and of character n-grams, and a blend of the
// linear stage's word models. The baseline therefore has everything that the linear stage has, except the language model.

import { expectDefined } from '../../../common/base/expect.ts';
import { selectablePoints, type Decision, type OperatingPoint } from '../../../common/schemas/results/decision.ts';
import { hasOptionalParts, type LinearPart } from '../../../common/wire/linear-sums.ts';
import { fitBlends, fitDecisions, type Blend, type BlendPrior, type FittedBlend } from './fit-blend.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { fitParts } from './fit-parts.ts';
import { isSoftmax } from './outputs.ts';
import type { FittedParts, PartsOptions } from './parts.ts';
import { asWordHead, outOfFold, plus, unblend, withScales } from './saved-form.ts';
import type { Fit } from './sums.ts';

/** A stand-alone word-count model, with the calibration and thresholds for its logits. */
export type Baseline = { readonly words: WordHead; readonly decision: Decision | null };

type Task = Pick<Evaluator, 'labels' | 'fitHistograms'> &
  Pick<PartsOptions, 'isMultiLabel' | 'revision' | 'hasFewSums' | 'hasIntercepts'> & {
    readonly isPair?: boolean | undefined;
    readonly hasCharBaseline?: boolean | undefined;
  };

/**
 * All character n-grams are weighed only if there are two classes. Every further output would add as much time and traffic again, and tasks
 * with many classes gained nothing clear.
 */
export const baselineTerms = (labels: readonly string[], isMultiLabel: boolean) =>
  labels.length === 2 && !isMultiLabel && ({ hasCharBaseline: true } as const);

/** Returns the models of plain TF-IDF, which only the baseline uses. */
export const plainPartsOf = (task: Task): readonly LinearPart[] =>
  task.hasCharBaseline && hasOptionalParts(task) ? ['baseline', 'baselineChars'] : ['baseline'];

/** Returns the word models that a blend can use. */
export const wordPartsOf = (task: Task): readonly LinearPart[] =>
  task.isPair && hasOptionalParts(task) ? ['words', 'chars', 'overlap'] : ['words', 'chars'];

/** A recipe without optional parts, such as that for many labels, has no candidates and keeps plain TF-IDF. */
const candidatesOf = (task: Task): readonly (readonly LinearPart[])[] =>
  hasOptionalParts(task) ? [plainPartsOf(task), wordPartsOf(task)] : [];

/** Returns the blends to fit for `chooseBaseline`. The linear stage fits them in the same sums as its own. */
export const baselinePriors = (task: Task, fitted: FittedParts): readonly BlendPrior[] =>
  candidatesOf(task).map(outOfFold(fitted, task).priorFor);

/** A baseline that ranks no better than chance can flag no row at all. It then gets the threshold with the best held-out F1. */
function withUsableThreshold(decision: Decision | null): Decision | null {
  if (!decision?.finding) return decision;
  const { finding } = decision;
  const points = selectablePoints(finding);
  const f1Of = ({ found, falseAlarms }: Omit<OperatingPoint, 'threshold'>): number =>
    (2 * found) / (finding.cases + found + falseAlarms);
  const current = points.find(({ threshold }) => threshold === finding.threshold);
  if (current === undefined || current.found > 0) return decision;
  const { threshold } = points.reduce((best, one) => (f1Of(one) > f1Of(best) ? one : best));
  return { ...decision, finding: { ...finding, threshold, fitted: threshold } };
}

/** Returns the blend whose decision must be fitted, and a function that completes the baseline with that decision. */
export function chooseBaseline(
  task: Task,
  fitted: FittedParts,
  blends: readonly FittedBlend[],
): { readonly blend: Blend; readonly withDecision: (decision: Decision | null) => Baseline } {
  const { outputs, parts } = fitted;
  const { heldOut, meanOf, placeOf } = outOfFold(fitted, task);
  const partOf = (name: LinearPart) => expectDefined(parts[placeOf(name)], name);
  const [best] = blends.toSorted((a, b) => a.loss - b.loss);
  if (best === undefined) {
    const words = asWordHead(outputs, [partOf('baseline')]);
    return {
      blend: meanOf(['baseline'], 0),
      withDecision: (decision) => ({ words, decision: isSoftmax(outputs) ? null : decision }),
    };
  }
  const names = expectDefined(candidatesOf(task)[blends.indexOf(best)], 'candidate');
  const places = names.map(placeOf);
  const { scales, factorsOf, shift, calibrated } = unblend(heldOut, best.blend, true, places[0]);
  const words = asWordHead(outputs, names.map(partOf), places.map(factorsOf));
  return {
    blend: calibrated,
    withDecision: (decision) => ({
      words: { ...words, bias: plus(words.bias, shift) },
      decision: withUsableThreshold(withScales(decision, scales)),
    }),
  };
}

/** Fits the baseline by itself, without a language model. */
export function* fitBaseline(task: Task): Fit<Baseline> {
  const isTuned = hasOptionalParts(task);
  const hasFolds = isTuned || task.isMultiLabel;
  const parts = [...(isTuned ? wordPartsOf(task) : []), ...plainPartsOf(task)];
  const fitted = yield* fitParts({ ...task, classes: task.labels.length, parts, width: 0, hasFolds });
  const { heldOut } = outOfFold(fitted, task);
  const blends = isTuned ? yield* fitBlends(heldOut, baselinePriors(task, fitted), task) : [];
  const { blend, withDecision } = chooseBaseline(task, fitted, blends);
  const [decision = null] = yield* fitDecisions(heldOut, [blend], { ...task, heldOutRows: fitted.counts.rows });
  return withDecision(decision);
}
