// The model that is fitted while a person labels: the sum of the logits of a head on the frozen model and of a word-count model. It scores
// how uncertain a text is (uncertainty sampling, Lewis and Gale 1994), and never assigns a label.

import { expectDefined } from '../../../common/base/expect.ts';
import { poolWindows } from '../../../ml/model/heads/window-pooling.ts';
import { wordLogits } from '../../../ml/model/heads/word-head.ts';
import { classTarget } from '../../../ml/model/objectives/objective.ts';
import { affirmativeLabel } from '../../../common/schemas/results/decision.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { windowLogits } from '../../../ml/training/head-first/dense-head.ts';
import { asWordHead, headOf } from '../../../ml/training/linear/saved-form.ts';
import { fitParts } from '../../../ml/training/linear/fit-parts.ts';
import type { ProgressOptions } from '../../../ml/training/linear/site.ts';
import { LinearSite } from '../../../ml/training/linear/text-site.ts';
import type { ReadText } from './text-reader.ts';

export type LabelShape = {
  readonly width: number;
  readonly classes: number;
  readonly isMultiLabel: boolean;
  /** The labels' names. With two labels they tell which one is the finding. */
  readonly names?: readonly string[];
};
export type LabelledText = ReadText & { readonly labels: readonly number[] };

/** Returns the log-odds of each label for a text, as if all labels were equally common. */
export type LabelModel = (text: ReadText) => readonly number[];

/** The minimum number of labels for fitting a model. Until then, texts are offered by the description or at random. */
export const minLabelsToFit = 10;

/** Fits the model. Returns null if there are too few labelled texts, or if they all have the same labels. @throws Failure cancelled. */
export async function fitLabelModel(
  labelled: readonly LabelledText[],
  { width, classes, isMultiLabel, names = [] }: LabelShape,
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
  // Naive Bayes weighting keeps only the words that speak for the finding, so it needs to know which of two labels that is.
  const isFindingKnown = isMultiLabel || classes > 2 || affirmativeLabel(names) !== null;
  const fit = fitParts({
    classes,
    isMultiLabel,
    width,
    labels: names,
    parts: ['head', isFindingKnown ? 'words' : 'baseline'],
    minPeople: 2,
    hasFolds: false,
  });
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
