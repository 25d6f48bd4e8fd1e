// The linear stage of a classifier. It fits linear models on the encoder's vectors (the head), on words and on character n-grams (both with
// naive Bayes weighting), then blends and calibrates them. It sees only totals over rows, so `train`, a simulation and a study get the same
// model from the same rows (docs/explanations/recipe.md).

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { timesByLabel, type TermWeights, type WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { hasOptionalParts, type LinearPart } from '../../../common/wire/linear-sums.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { describedWeights } from './described-prior.ts';
import { fitBlends, fitDecisions, type Blend, type FittedBlend, type HeldOut } from './fit-blend.ts';
import { fitParts } from './fit-parts.ts';
import { mixOfCounts, priorShare } from './label-prior.ts';
import { isSoftmax, outputCount, toClasses, toOutputs, type Outputs } from './outputs.ts';
import type { FittedPart, FittedParts, RowCounts } from './parts.ts';
import type { Fit, Pace } from './sums.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { fitExtractor, type ExtractorTerms } from '../fields/fit-extractor.ts';
import { policyOf, tuningConstants, type RecordedPolicy } from '../../../common/options/tuning-policy.ts';

/** A stand-alone word-count model, with the calibration and thresholds for its logits. */
export type Baseline = { readonly words: WordHead; readonly decision: Decision | null };

/** Everything that `predict` needs. The logits of `words` are added to the adapter's, and `decision` is fitted to that sum. */
export type CompleteModel = {
  readonly adapter: NamedTensors;
  readonly words: WordHead | null;
  readonly decision: Decision | null;
};

/** Facts about the best model so far, as plain data that a server can store. */
export type KeptFacts = {
  readonly positive: number | null;
  readonly counts: RowCounts;
  /** For each output, the factor that calibrates the model's logit. */
  readonly scales: readonly number[];
  /** The mean loss per held-out row. */
  readonly loss: number;
  /** True if more than the head was trained. */
  readonly isTuned: boolean;
  /** False if the model is no better than the label prior. */
  readonly hasLearned: boolean;
  /** True if the linear model's held-out loss is still high, and there are enough rows for fine-tuning to lower it. */
  readonly isUnsolved: boolean;
  /** True if the head alone is no better than the label prior, so fine-tuning starts from a random one. Release 0.2.0 omits it. */
  readonly hasRandomHead?: boolean | undefined;
};

export type KeptModel = { readonly model: CompleteModel; readonly facts: KeptFacts };

export type LinearTask = Pick<Evaluator, 'labels' | 'fitHistograms'> &
  Pace &
  RecordedPolicy &
  ExtractorTerms & {
    readonly isMultiLabel: boolean;
    /** True if each row has two texts. */
    readonly isPair?: boolean | undefined;
    /** The labels whose weights in the initial head come from a description. */
    readonly describedLabels?: readonly string[] | undefined;
    /** The names of the head's weight and bias among the adapter's tensors. A decoder's head has no bias. */
    readonly headTensors: readonly string[];
    /** Set for structured extraction, whose linear stage fits the linear extractor instead. */
    readonly form?: Form | undefined;
  };

export const hasBias = ({ headTensors }: LinearTask): boolean => headTensors.length > 1;

const { maxLossShare, minUnsolvedRows } = tuningConstants.linearStage;
/** The word models must lower the held-out loss by one nat for each of their two weights in the blend (Akaike's criterion). */
const costOfWords = 2;
const minRowsForDecision = 10;

const noTerms = { terms: new Float32Array(0), idf: new Float32Array(0), weight: new Float32Array(0) };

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
export function headOf(outputs: Outputs, { weights }: FittedPart): Float32Array {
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
  { headTensors }: LinearTask,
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

function outOfFold({ outputs, counts, parts }: FittedParts) {
  const { prior, loss } = priorOf(outputs, counts);
  const tensors = parts.flatMap((part) => part.tensors);
  const heldOut: HeldOut = { outputs, prior, scoredBy: parts.map(({ name }) => name), tensors };
  /** Returns the blend that averages the logits of the named linear models and adds the given fraction of the log label prior. */
  const meanOf = (names: readonly LinearPart[], share: number): Blend =>
    Float64Array.from([
      ...parts.flatMap(({ name }) => Array.from(prior, () => (names.includes(name) ? 1 / names.length : 0))),
      ...prior.map((value) => share * value),
    ]);
  return { heldOut, meanOf, priorLoss: counts.rows * loss };
}

const partsOptions = ({ labels, isMultiLabel }: Omit<LinearTask, 'headTensors'>) => ({
  labels,
  classes: labels.length,
  isMultiLabel,
});

/** Fits plain TF-IDF of words and logistic regression, for runs that have no linear stage. */
export function* fitBaseline(task: Omit<LinearTask, 'headTensors'>): Fit<Baseline> {
  const hasFolds = task.isMultiLabel || task.labels.length === 2;
  const fitted = yield* fitParts({
    ...partsOptions(task),
    parts: ['baseline'],
    width: 0,
    hasFolds,
    revision: task.revision,
  });
  const { heldOut, meanOf } = outOfFold(fitted);
  const deciding = { ...task, heldOutRows: fitted.counts.rows };
  const [decision = null] = hasFolds ? yield* fitDecisions(heldOut, [meanOf(['baseline'], 0)], deciding) : [];
  return { words: asWordHead(fitted.outputs, fitted.parts), decision };
}

export type LinearStage = KeptModel & {
  /** The TF-IDF baseline, or null if no words were counted. */
  readonly baseline: Baseline | null;
  /**
   * The parameters that fine-tuning starts from: the adapter with the fitted head, or the initial adapter if that head barely beats the
   * label prior.
   */
  readonly start: NamedTensors;
};

function* extractorStage(form: Form, adapter: NamedTensors, recipe: ExtractorTerms): Fit<LinearStage> {
  const { words, counts, loss } = yield* fitExtractor(form, recipe);
  const facts = { positive: null, counts, scales: [], loss, isTuned: false, hasLearned: true, isUnsolved: false };
  return { model: { adapter, words, decision: null }, facts, baseline: null, start: adapter };
}

/**
 * Returns the head with the lowest loss in cross-validation, so that a description is dropped if it misleads.
 * @param blends For each head, its blend alone and its blend with the word models.
 */
function bestHead(heads: readonly LinearPart[], blends: readonly FittedBlend[], countsWords: boolean) {
  return heads
    .map((name, at) => {
      const headOnly = expectDefined(blends[2 * at], 'blend');
      const all = expectDefined(blends[2 * at + 1], 'blend');
      const hasWords = countsWords && all.loss + costOfWords < headOnly.loss;
      return {
        name,
        headOnly,
        best: hasWords ? all : headOnly,
        loss: hasWords ? all.loss + costOfWords : headOnly.loss,
      };
    })
    .reduce((kept, one) => (one.loss < kept.loss ? one : kept));
}

export function* fitLinearStage(task: LinearTask, initial: NamedTensors, countsWords: boolean): Fit<LinearStage> {
  if (task.form !== undefined) return yield* extractorStage(task.form, initial, task);
  const initialHead = task.headTensors.map((name) => initial.get(name)).find((one) => one?.shape.length === 2);
  const isDescribed = task.labels.map((label) => task.describedLabels?.includes(label) === true);
  const described =
    hasOptionalParts(task) && isDescribed.includes(true)
      ? initialHead && describedWeights(initialHead, isDescribed)
      : undefined;
  const heads: readonly LinearPart[] = described ? ['head', 'described'] : ['head'];
  const ofPair: readonly LinearPart[] = task.isPair && hasOptionalParts(task) ? ['overlap'] : [];
  const ofWords: readonly LinearPart[] = countsWords ? ['words', 'chars', ...ofPair] : [];
  const parts: readonly LinearPart[] = [...heads, ...ofWords, ...(countsWords ? (['baseline'] as const) : [])];
  const fitted = yield* fitParts({
    ...partsOptions(task),
    parts,
    width: initialHead?.shape[1] ?? 0,
    described,
    hasFolds: true,
    revision: task.revision,
    hasFewSums: task.hasFewSums,
    lacksBias: !hasBias(task),
  });
  const { outputs, counts } = fitted;
  const { heldOut, meanOf, priorLoss } = outOfFold(fitted);
  const partOf = (name: LinearPart): FittedPart => expectDefined(fitted.parts[parts.indexOf(name)], name);

  const centres = heads.flatMap((name) => [meanOf([name], 1), meanOf([name, ...ofWords], 1)]);
  const blends = yield* fitBlends(
    heldOut,
    centres.map((centre) => ({ centre, precision: 0.2 })),
    task,
  );
  const { name: keptHead, headOnly, best } = bestHead(heads, blends, countsWords);
  const hasWords = best !== headOnly;
  const alone = unblend(heldOut, headOnly.blend, hasBias(task), parts.indexOf(keptHead));
  const together = unblend(heldOut, best.blend, hasBias(task) || hasWords, parts.indexOf(keptHead));
  const toDecide = [together.calibrated, ...(countsWords ? [meanOf(['baseline'], 0)] : [])];
  const [decision, ofBaseline = null] = yield* fitDecisions(heldOut, toDecide, { ...task, heldOutRows: counts.rows });

  // The adapter has the bias that is best without words, for programs that load it with PEFT alone.
  const head = headOf(outputs, partOf(keptHead));
  const adapter = withHead(initial, task, ({ length }, isBias) =>
    isBias ? plus(head.slice(-length), alone.shift) : head.slice(0, length),
  );
  const factors = ofWords.map((name) => together.factorsOf(parts.indexOf(name)));
  const words = hasWords ? asWordHead(outputs, ofWords.map(partOf), factors) : null;
  const restOfShift = together.shift.map((shift, label) => shift - (alone.shift[label] ?? 0));
  const { positive } = outputs;
  const isUnsolved = best.loss > policyOf(task).unsolvedLossShare * priorLoss && counts.rows >= minUnsolvedRows;
  const hasRandomHead = !(headOnly.loss < maxLossShare * priorLoss);
  const hasLearned = best.loss < maxLossShare * priorLoss;
  return {
    model: {
      adapter,
      words: words && { ...words, bias: plus(words.bias, restOfShift) },
      decision: withScales(decision, together.scales),
    },
    facts: {
      positive,
      counts,
      scales: together.scales,
      loss: best.loss / counts.rows,
      isTuned: false,
      hasLearned,
      isUnsolved,
      hasRandomHead,
    },
    baseline: countsWords
      ? { words: asWordHead(outputs, [partOf('baseline')]), decision: isSoftmax(outputs) ? null : ofBaseline }
      : null,
    start: hasRandomHead ? initial : adapter,
  };
}
