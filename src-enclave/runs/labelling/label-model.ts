// The model that is fitted while a person labels: the sum of the logits of a head on the frozen model and of a word-count model. It scores
// how uncertain a text is (uncertainty sampling, Lewis and Gale 1994) and whether recent labels have helped. It never assigns a label.

import { expectDefined } from '../../base/expect.ts';
import { meanOf } from '../../base/sums.ts';
import { poolWindows } from '../../model/heads/window-pooling.ts';
import { wordLogits } from '../../model/heads/word-head.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { LabelGain } from '../../protocol/datasets/labelling.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { binaryAuroc } from '../../training/evaluation/metrics.ts';
import { windowLogits } from '../../training/head-first/dense-head.ts';
import { asWordHead, headOf } from '../../training/linear/fit-linear.ts';
import { fitParts } from '../../training/linear/fit-parts.ts';
import { LinearSite, type ProgressOptions } from '../../training/linear/site.ts';
import type { ReadText } from './text-reader.ts';

export type LabelShape = { readonly width: number; readonly classes: number; readonly isMultiLabel: boolean };
export type LabelledText = ReadText & { readonly labels: readonly number[] };

/** Returns the log-odds of each label for a text, as if all labels were equally common. */
export type LabelModel = (text: ReadText) => readonly number[];

/** The minimum number of labels for fitting a model. Until then, texts are offered at random. */
const minLabelsToFit = 10;

/** Fits the model. Returns null if there are too few labelled texts, or if they all have the same labels. @throws Failure cancelled. */
export async function fitLabelModel(
  labelled: readonly LabelledText[],
  { width, classes, isMultiLabel }: LabelShape,
  progress: ProgressOptions = {},
): Promise<LabelModel | null> {
  if (labelled.length < minLabelsToFit || new Set(labelled.map(({ labels }) => labels.join())).size < 2) return null;
  const train = labelled.map(({ labels, source }): EncodedText => {
    const target = isMultiLabel ? { kind: 'labels' as const, labels } : classTarget(labels[0] ?? 0);
    return { ids: [], typeIds: [], target, source };
  });
  const encoder = { width, vectors: () => Promise.resolve(labelled.map(({ vectors }) => vectors)) };
  // This model stays in memory and has few rows, so it uses every word that occurs in at least two texts.
  const site = new LinearSite({ classes, isMultiLabel, train, encoder, keepsIdentifiers: true });
  const fit = fitParts({ classes, isMultiLabel, width, parts: ['head', 'baseline'], minPeople: 2, hasFolds: false });
  const { outputs, parts } = await site.run(fit, progress);
  const head = Float64Array.from(headOf(outputs, expectDefined(parts[0], 'head')));
  const words = asWordHead(outputs, parts.slice(1));
  return (text) => {
    const ofWords = wordLogits(words, text.source);
    const { logits } = poolWindows(windowLogits({ width, classes }, text.vectors, head), classes);
    const sums = Array.from(logits, (logit, label) => logit + (ofWords[label] ?? 0));
    if (isMultiLabel) return sums;
    return sums.map(
      (own, label) => -Math.log(sums.reduce((all, other, at) => all + (at === label ? 0 : Math.exp(other - own)), 0)),
    );
  };
}

/** Returns the model's uncertainty about a text: the sum over the labels of the Bernoulli variance p(1 − p). */
export function uncertaintyOf(odds: readonly number[]): number {
  return odds.reduce((sum, one) => sum + 1 / (2 + 2 * Math.cosh(one)), 0);
}

/** Returns the mean AUROC over the labels that have at least `fewestCases` positives and as many negatives, or null if no label does. */
export function meanAuroc(model: LabelModel, texts: readonly LabelledText[], fewestCases = 1): number | null {
  const odds = texts.map(model);
  const areas = (odds[0] ?? []).flatMap((_, label) => {
    const truth = texts.map(({ labels }) => labels.includes(label));
    const cases = truth.filter(Boolean).length;
    if (Math.min(cases, texts.length - cases) < fewestCases) return [];
    const scores = odds.map((own) => own[label] ?? 0);
    return binaryAuroc(scores, truth) ?? [];
  });
  return areas.length === 0 ? null : meanOf(areas);
}

/** The minimum numbers of held-out texts, and of positives and negatives among them. With fewer, an AUROC is mostly chance. */
const [minHeldOut, fewestCases] = [25, 5];
/** The AUROC gain that doubling the labels must bring to count as helping, and the AUROC below which the model counts as not learning. */
const [minGain, minAuroc] = [0.01, 0.7];

/**
 * Measures on the held-out texts how much the later half of the labels has improved the model. Returns null if there are too few held-out
 * texts.
 * @param labelled The texts that `model` was fitted on, in the order in which they were labelled.
 */
export async function gainOf(
  model: LabelModel,
  { labelled, aside }: { readonly labelled: readonly LabelledText[]; readonly aside: readonly LabelledText[] },
  shape: LabelShape,
  progress: ProgressOptions = {},
): Promise<LabelGain | null> {
  const auroc = meanAuroc(model, aside, fewestCases);
  if (auroc === null || aside.length < minHeldOut) return null;
  const earlier = await fitLabelModel(labelled.slice(0, labelled.length >> 1), shape, progress);
  const before = (earlier && meanAuroc(earlier, aside, fewestCases)) ?? 0.5;
  const verdict = auroc - before >= minGain ? 'helping' : auroc < minAuroc ? 'not-learning' : 'level';
  return { verdict, auroc, before, aside: aside.length };
}
