// The linear stage of a classifier. It fits linear models on the encoder's vectors (the head), on words and on character n-grams (both with
// naive Bayes weighting), then blends and calibrates them. It sees only totals over rows, so `train`, a simulation and a study get the same
// model from the same rows, unless hospitals have intercepts (docs/methods.md#the-recipe).

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { hasOptionalParts, isHead, type LinearPart, type Revised } from '../../../common/wire/linear-sums.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { describedWeights } from './described-prior.ts';
import { fitBlends, fitDecisions, type FittedBlend } from './fit-blend.ts';
import { fitParts } from './fit-parts.ts';
import type { FittedPart, RowCounts } from './parts.ts';
import type { Fit, Pace } from './sums.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { fitExtractor } from '../fields/fit-extractor.ts';
import { tuningConstants, type RecordedPolicy } from '../../../common/options/tuning-policy.ts';
import { baselinePriors, chooseBaseline, plainPartsOf, wordPartsOf, type Baseline } from './fit-baseline.ts';
import { asWordHead, headOf, outOfFold, plus, unblend, withHead, withScales } from './saved-form.ts';
import type { WithIntercepts } from './site-intercepts.ts';
import { onlyKeywords, startThreshold, type DescriptionStart } from '../head-first/description-start.ts';
import { keywordStartOf, splitKeywordPart } from './keyword-part.ts';
import { isBlendBetter, trustsDescriptions } from './keyword-trust.ts';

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
  /** True if the head alone is no better than the label prior, so fine-tuning starts from a random one. */
  readonly hasRandomHead?: boolean | undefined;
  /** True if the model is the corrected description, because there are too few positives to blend it or to judge fine-tuning. */
  readonly hasFewLabels?: boolean | undefined;
};

export type KeptModel = { readonly model: CompleteModel; readonly facts: KeptFacts };

export type LinearTask = Pick<Evaluator, 'labels' | 'fitHistograms'> &
  Pace &
  WithIntercepts &
  RecordedPolicy &
  Revised & {
    readonly isMultiLabel: boolean;
    /** True if each row has two texts. */
    readonly isPair?: boolean | undefined;
    /** The labels whose weights in the initial head come from a description. */
    readonly describedLabels?: readonly string[] | undefined;
    /** Set if the model reads the keywords of those descriptions. */
    readonly start?: DescriptionStart | undefined;
    /** True if the baseline weighs all character n-grams too. */
    readonly hasCharBaseline?: boolean | undefined;
    /** True at a single site, which fits its baseline apart from the model (../evaluation/baseline.ts). */
    readonly omitsBaseline?: boolean;
    /** The names of the head's weight and bias among the adapter's tensors. A decoder's head has no bias. */
    readonly headTensors: readonly string[];
    /** Set for structured extraction, whose linear stage fits the linear extractor instead. */
    readonly form?: Form | undefined;
  };

export const hasBias = ({ headTensors }: LinearTask): boolean => headTensors.length > 1;

const { maxLossShare, minUnsolvedRows, unsolvedLossShare } = tuningConstants.linearStage;
/** The word models must lower the held-out loss by one nat for each of their two weights in the blend (Akaike's criterion). */
const costOfWords = 2;

export type LinearStage = KeptModel & {
  /** The TF-IDF baseline, or null if it is omitted or no words were counted. */
  readonly baseline: Baseline | null;
  /**
   * The parameters that fine-tuning starts from: the adapter with the fitted head, or the initial adapter if that head barely beats the
   * label prior.
   */
  readonly start: NamedTensors;
};

function* extractorStage(form: Form, adapter: NamedTensors): Fit<LinearStage> {
  const { words, counts, loss } = yield* fitExtractor(form);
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

/** @param unblended The model with keywords as it is fitted, if there are so few positives that it may be used like that. */
function keptCandidate(chosen: ReturnType<typeof bestHead>, unblended: FittedBlend | undefined, counts: RowCounts) {
  if (unblended === undefined || isBlendBetter(counts, chosen.loss, unblended.loss)) return chosen;
  return { name: 'keywords' as const, headOnly: unblended, best: unblended };
}

/** Returns the head's weights, with the shape [labels, width]. */
export const initialHeadOf = ({ headTensors }: Pick<LinearTask, 'headTensors'>, initial: NamedTensors) =>
  headTensors.map((name) => initial.get(name)).find((one) => one?.shape.length === 2);

export function* fitLinearStage(task: LinearTask, initial: NamedTensors, countsWords: boolean): Fit<LinearStage> {
  if (task.form !== undefined) return yield* extractorStage(task.form, initial);
  const initialHead = initialHeadOf(task, initial);
  const isDescribed = task.labels.map((label) => task.describedLabels?.includes(label) === true);
  const described =
    hasOptionalParts(task) && isDescribed.includes(true)
      ? initialHead && describedWeights(initialHead, isDescribed)
      : undefined;
  const keywordStart = keywordStartOf(task, initial);
  const asked: readonly LinearPart[] = described ? ['head', keywordStart ? 'keywords' : 'described'] : ['head'];
  const ofWords = countsWords ? wordPartsOf(task) : [];
  const hasBaseline = countsWords && !task.omitsBaseline;
  const fitted = yield* fitParts({
    ...task,
    classes: task.labels.length,
    parts: [...asked, ...ofWords, ...(hasBaseline ? plainPartsOf(task) : [])],
    width: initialHead?.shape[1] ?? 0,
    described,
    keywordStart,
    hasFolds: true,
    lacksBias: !hasBias(task),
  });
  const { outputs, counts } = fitted;
  const parts = fitted.parts.map(({ name }) => name);
  const heads = parts.filter(isHead);
  const { heldOut, meanOf, priorFor, priorLoss: pooledLoss } = outOfFold(fitted, task);
  const partOf = (name: LinearPart): FittedPart => expectDefined(fitted.parts[parts.indexOf(name)], name);

  const ofHeads = heads.flatMap((name) =>
    [[name], [name, ...ofWords]].map((names) =>
      // The logits of the model with keywords already have the label prior.
      priorFor(names, name === 'keywords' ? 1 - 1 / names.length : 1),
    ),
  );
  const ofCandidates = hasBaseline ? baselinePriors(task, fitted) : [];
  // The hospitals' intercepts lower the loss by themselves, so a model must beat the blend of nothing else.
  const ofNothing = task.hasIntercepts ? [priorFor([])] : [];
  const isTrusted = keywordStart && heads.includes('keywords') && trustsDescriptions(keywordStart, fitted);
  const ofStart = isTrusted ? [{ centre: meanOf(['keywords'], 0), precision: null }] : [];
  const blends = [...(yield* fitBlends(heldOut, [...ofHeads, ...ofCandidates, ...ofNothing, ...ofStart], task))];
  const unblended = isTrusted ? blends.pop() : undefined;
  const priorLoss = task.hasIntercepts ? expectDefined(blends.pop(), 'blend').loss : pooledLoss;
  const baseline = hasBaseline ? chooseBaseline(task, fitted, blends.slice(ofHeads.length)) : null;
  const { name: keptHead, headOnly, best } = keptCandidate(bestHead(heads, blends, countsWords), unblended, counts);
  const hasFewLabels = best === unblended;
  const hasWords = best !== headOnly;
  const alone = unblend(heldOut, headOnly.blend, hasBias(task) && !hasFewLabels, parts.indexOf(keptHead));
  const together = unblend(heldOut, best.blend, (hasBias(task) || hasWords) && !hasFewLabels, parts.indexOf(keptHead));
  const toDecide = [together.calibrated, ...(baseline ? [baseline.blend] : [])];
  const [decision, ofBaseline = null] = yield* fitDecisions(
    heldOut,
    toDecide,
    { ...task, heldOutRows: counts.rows },
    hasFewLabels ? startThreshold : undefined,
  );

  // The adapter has the bias that is best without words, for programs that load it with PEFT alone.
  const both =
    keptHead === 'keywords' && keywordStart ? splitKeywordPart(outputs, partOf(keptHead), keywordStart.keywords) : null;
  const head = headOf(outputs, both?.head ?? partOf(keptHead));
  const adapter = withHead(initial, task, ({ length }, isBias) =>
    isBias ? plus(head.slice(-length), alone.shift) : head.slice(0, length),
  );
  const factors = ofWords.map((name) => together.factorsOf(parts.indexOf(name)));
  const terms = hasWords ? asWordHead(outputs, ofWords.map(partOf), factors) : null;
  const words = both ? { ...(terms ?? onlyKeywords(both.keywords, outputs.classes)), keywords: both.keywords } : terms;
  const restOfShift = together.shift.map((shift, label) => shift - (alone.shift[label] ?? 0));
  const { positive } = outputs;
  const isUnsolved = best.loss > unsolvedLossShare * priorLoss && counts.rows >= minUnsolvedRows;
  const hasRandomHead = !hasFewLabels && !(headOnly.loss < maxLossShare * priorLoss);
  const hasLearned = hasFewLabels || best.loss < maxLossShare * priorLoss;
  return {
    model: {
      adapter,
      words: words && { ...words, bias: plus(words.bias, restOfShift) },
      decision: hasFewLabels ? (decision ?? null) : withScales(decision, together.scales),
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
      ...(hasFewLabels && { hasFewLabels }),
    },
    baseline: baseline && baseline.withDecision(ofBaseline),
    start: hasRandomHead ? initial : adapter,
  };
}
