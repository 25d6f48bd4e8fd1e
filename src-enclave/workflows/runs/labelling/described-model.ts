// Scores encoded texts with the model that starts from a description, before any label and after each. It is the part `keywords` of the
// linear stage, so the ranking that a person sees is that of the model which `train` fits on the same labels.

import { expectDefined } from '../../../common/base/expect.ts';
import { keywordPlaces } from '../../../ml/model/heads/keyword-head.ts';
import { poolWindows } from '../../../ml/model/heads/window-pooling.ts';
import { classTarget } from '../../../ml/model/objectives/objective.ts';
import { windowLogits } from '../../../ml/training/head-first/dense-head.ts';
import { fitParts } from '../../../ml/training/linear/fit-parts.ts';
import { splitKeywordPart, startWeights, type KeywordStart } from '../../../ml/training/linear/keyword-part.ts';
import { trustsDescriptions } from '../../../ml/training/linear/keyword-trust.ts';
import type { ProgressOptions } from '../../../ml/training/linear/site.ts';
import { LinearSite } from '../../../ml/training/linear/text-site.ts';
import { findingLabels } from './description.ts';
import type { ReadText } from './text-reader.ts';
import { revisionFor } from '../../../common/wire/linear-sums.ts';

export type DescribedModel = {
  /** Returns the log-odds that a text has the finding. */
  readonly oddsOf: (text: ReadText) => number;
  /** False if the labels contradict the keywords, or are so many that training would blend other models with this one. */
  readonly isTrusted: boolean;
};

const outputs = { classes: findingLabels.length, isMultiLabel: false, positive: 1 };

/** The keyword features of each text, for each description. A new model is fitted after every label, and searching again would be slow. */
const knownPlaces = new WeakMap<readonly string[], WeakMap<ReadText['source'], readonly number[]>>();

function placesIn(descriptions: readonly string[], { source }: ReadText): readonly number[] {
  const known = knownPlaces.get(descriptions) ?? new WeakMap<ReadText['source'], readonly number[]>();
  const places = known.get(source) ?? keywordPlaces(descriptions, source.join('\n'));
  knownPlaces.set(descriptions, known.set(source, places));
  return places;
}

function modelOf(start: KeywordStart, weights: Float32Array, isTrusted: boolean): DescribedModel {
  const { head, keywords } = splitKeywordPart(outputs, { weights }, start.keywords);
  const [dense, shape] = [Float64Array.from(head.weights), { width: head.weights.length - 1, classes: 1 }];
  const oddsOf = (text: ReadText): number =>
    placesIn(keywords.descriptions, text).reduce(
      (odds, place) => odds + (keywords.weight[place * outputs.classes + outputs.positive] ?? 0),
      poolWindows(windowLogits(shape, text.vectors, dense), 1).logits[0] ?? 0,
    );
  return { oddsOf, isTrusted };
}

/** @throws Failure cancelled. */
export async function fitDescribedModel(
  start: KeywordStart,
  labelled: readonly (ReadText & { readonly hasFinding: boolean })[],
  progress: ProgressOptions = {},
): Promise<DescribedModel> {
  if (labelled.length === 0) return modelOf(start, Float32Array.from(startWeights(start, outputs)), true);
  const width = start.head.length / outputs.classes - 1;
  const train = labelled.map(({ hasFinding, source }) => ({
    ids: [],
    typeIds: [],
    target: classTarget(Number(hasFinding)),
    source: [source.join('\n')],
  }));
  const encoder = { width, vectors: () => Promise.resolve(labelled.map(({ vectors }) => vectors)) };
  const space = { ...outputs, revision: revisionFor(findingLabels) };
  const site = new LinearSite({ ...space, train, encoder, start });
  const fit = fitParts({ ...space, width, parts: ['keywords'], keywordStart: start, hasFolds: false });
  const fitted = await site.run(fit, progress);
  return modelOf(start, expectDefined(fitted.parts[0], 'model').weights, trustsDescriptions(start, fitted));
}
