// How a classifier learns where all its rows are in one place and nobody chose otherwise: the texts are read once, the head is fitted
// and blended with word counts, the adapter is trained from there, and held-out rows say which of the two is kept. docs/accuracy.md has
// what that gives. The same bits for the same rows, so that a run that goes on works it out again.

import { expectDefined } from '../../base/expect.ts';
import { plusWords, type WordHead } from '../../model/heads/word-head.ts';
import { planEvaluation } from '../batching/batches.ts';
import type { EncodedText } from '../batching/encode.ts';
import { foldsOf } from '../evaluation/folds.ts';
import type { Patience } from '../linear/lbfgs.ts';
import { countLabels } from '../collapse-detection.ts';
import { fitWordModel, type WordModel } from '../linear/word-model.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import type { Decision } from '../../protocol/results/decision.ts';
import { mixOf } from '../linear/label-prior.ts';
import { costOfNumber, fitBlend, lossOf, priorOffsets, priorShare, type Blend, type HeldOut } from './blend.ts';
import { fitHead } from './fit-head.ts';
import { shifted, type FrozenModel } from './frozen-model.ts';

export type Learned = {
  readonly parameters: Float32Array;
  readonly words: WordHead | null;
  /** Fitted on rows that it did not learn from. */
  readonly decision: Decision | null;
  /** Whether more than the head was trained, and kept. */
  readonly isTuned: boolean;
  /** Of texts that the frozen model has read, before the decision. */
  readonly logits: (texts: readonly EncodedText[]) => Promise<readonly Float64Array[]>;
};

/** Trains adapter and head from `start`, on logits that `labelOffsets` are added to. */
export type Tune<Event> = (
  texts: readonly EncodedText[],
  start: Float32Array,
  labelOffsets: Float32Array | null,
) => AsyncGenerator<Event, Float32Array, void>;

type ToLearn<Event> = Patience & {
  /** It has read both parts. */
  readonly frozen: FrozenModel;
  readonly evaluator: Evaluator;
  readonly train: readonly EncodedText[];
  /** Without any, an eighth of the training rows stands in while the adapter is tried. */
  readonly validation: readonly EncodedText[];
  readonly countsWords: boolean;
  /** Null: the head is all there is to train. */
  readonly tune: Tune<Event> | null;
  /** Somebody chose how long the adapter is trained: it is, however little is left to learn. */
  readonly isTuningAsked: boolean;
  /** Told the logits of the validation rows once the head is fitted. */
  readonly onHead?: (logits: readonly Float64Array[]) => AsyncGenerator<Event, void, void>;
};

/** The numbers of a blend, which are fitted on the very rows that judge the adapter. */
const margin = 3 * costOfNumber;
/** Of the loss of knowing only the mix of labels: a head that is no better has learned its rows by heart, and is no start. */
const worthless = 0.95;
const fewestCases = 20;
const standInFolds = 8;
const textsAtOnce = 64;

/** The blend as one model: its scale is left to the decision. Without its words it is still the best that it can be by itself. */
function assemble(
  frozen: FrozenModel,
  parameters: Float32Array,
  { plain, best }: { readonly plain: Blend; readonly best: Blend },
  { prior, wordModel }: { readonly prior: Float64Array; readonly wordModel: WordModel | null },
) {
  const shiftOf = (blend: Blend, label: number): number =>
    ((blend.prior - (1 - priorShare)) * (prior[label] ?? 0)) / blend.scale;
  const head = shifted(
    frozen.headOf(parameters),
    prior.map((_, label) => shiftOf(plain, label)),
  );
  const counted = best.words === 0 ? undefined : wordModel?.head;
  const words = counted && {
    ...counted,
    weight: counted.weight.map((weight) => best.words * weight),
    bias: counted.bias.map((value, label) => best.words * value + shiftOf(best, label) - shiftOf(plain, label)),
  };
  const logitsOf = (row: HeldOut): Float64Array =>
    prior.map((_, label) => (row.model[label] ?? 0) + best.words * (row.words?.[label] ?? 0) + shiftOf(best, label));
  return { parameters: frozen.withHead(head, parameters), words: words ?? null, logitsOf };
}

async function fitFrozen<Event>(toLearn: ToLearn<Event>) {
  const { frozen, evaluator, train, validation, countsWords } = toLearn;
  const { prior, loss: ofMix } = mixOf(train, frozen.features.classes);
  const { head, outOfFold } = await fitHead(frozen, train, toLearn);
  const headOutOfFold = await outOfFold();
  const wordModel = countsWords ? await fitWordModel(train, frozen.features.classes, toLearn) : null;
  const wordsOutOfFold = await wordModel?.outOfFold();
  const folded = train.map(({ target }, place) => ({
    target,
    model: expectDefined(headOutOfFold[place], 'logits'),
    words: wordsOutOfFold?.[place] ?? null,
  }));
  const blends = await fitBlend(folded, prior);
  const { parameters, words, logitsOf } = assemble(frozen, frozen.withHead(head), blends, { prior, wordModel });
  const heldOut = validation.map((text) => ({
    target: text.target,
    model: frozen.logits(text, head),
    words: wordModel?.logits(text) ?? null,
  }));
  const all = [...folded, ...heldOut];
  const own = frozen.headOf(parameters);
  const learned: Learned = {
    parameters,
    words,
    decision: evaluator.fitDecision(all.map(logitsOf), all),
    isTuned: false,
    logits: (texts) => Promise.resolve(texts.map((text) => plusWords(frozen.logits(text, own), words, text.words))),
  };
  const hasLearned = (blend: Blend): boolean => lossOf(folded, blend, prior) < worthless * train.length * ofMix;
  return {
    learned,
    prior,
    wordModel: words && wordModel,
    validationLoss: lossOf(heldOut, blends.best, prior),
    isStart: hasLearned(blends.plain),
    isOfUse: hasLearned(blends.best),
  };
}

async function logitsOfModel(
  { session, features: { classes } }: FrozenModel,
  parameters: Float32Array,
  texts: readonly EncodedText[],
  { signal, onSign }: Patience,
): Promise<readonly Float64Array[]> {
  const all: Float64Array[] = texts.map(() => new Float64Array());
  const lengths = texts.map(({ ids }) => ids.length);
  for (const places of planEvaluation(lengths, textsAtOnce)) {
    const batch = places.map((place) => expectDefined(texts[place], 'text'));
    const { logits } = await session.predict(batch, textsAtOnce, parameters, signal);
    for (const [row, place] of places.entries())
      all[place] = Float64Array.from(logits.subarray(row * classes, (row + 1) * classes));
    onSign?.();
  }
  return all;
}

/** Of a rare finding, too few to tell two models apart, or to set a threshold by. The head has those of all training rows. */
function hasFewCases(validation: readonly EncodedText[], classes: number): boolean {
  const cases = Math.min(...countLabels(validation, classes));
  return classes === 2 && cases < fewestCases && cases < validation.length / 4;
}

/** Null where the head by itself does better on the validation rows. */
async function* tuned<Event>(
  toLearn: ToLearn<Event>,
  tune: Tune<Event>,
  { learned, prior, wordModel, validationLoss, isStart, isOfUse }: Awaited<ReturnType<typeof fitFrozen>>,
): AsyncGenerator<Event, Learned | null, void> {
  const { frozen, evaluator, train, validation, isTuningAsked } = toLearn;
  const canGain = validationLoss >= 2 * margin && !hasFewCases(validation, frozen.features.classes);
  if (isOfUse && !canGain && !isTuningAsked) return null;
  const offsets = priorOffsets(prior, 'plain');
  const trained = yield* tune(train, isStart ? learned.parameters : frozen.initial, offsets);
  const logits = await logitsOfModel(frozen, trained, validation, toLearn);
  const heldOut = validation.map((text, place) => ({
    target: text.target,
    model: expectDefined(logits[place], 'logits'),
    words: wordModel?.logits(text) ?? null,
  }));
  const blends = await fitBlend(heldOut, prior);
  if (isOfUse && lossOf(heldOut, blends.best, prior) + margin >= validationLoss) return null;
  const { parameters, words, logitsOf } = assemble(frozen, trained, blends, { prior, wordModel });
  return {
    parameters,
    words,
    decision: evaluator.fitDecision(heldOut.map(logitsOf), heldOut),
    isTuned: true,
    logits: async (texts) =>
      (await logitsOfModel(frozen, parameters, texts, toLearn)).map((row, at) =>
        plusWords(row, words, texts[at]?.words),
      ),
  };
}

/** @throws Failure cancelled, and what `tune` throws. */
export async function* learnHeadFirst<Event>(toLearn: ToLearn<Event>): AsyncGenerator<Event, Learned, void> {
  const { train, validation, tune, onHead } = toLearn;
  if (tune !== null && validation.length === 0 && train.length >= standInFolds) {
    const folds = foldsOf(train, standInFolds);
    const [rest, standIn] = [train.filter((_, at) => folds[at] !== 0), train.filter((_, at) => folds[at] === 0)];
    const divided = { ...toLearn, train: rest.length > 0 ? rest : train, validation: standIn };
    return (yield* tuned(divided, tune, await fitFrozen(divided))) ?? (await fitFrozen(toLearn)).learned;
  }
  const fitted = await fitFrozen(toLearn);
  if (onHead && validation.length > 0) yield* onHead(await fitted.learned.logits(validation));
  return (tune && (yield* tuned(toLearn, tune, fitted))) ?? fitted.learned;
}
