// Fits the head and the word-count model of runs that began before the linear stage existed (see learn.ts).

import { expectDefined } from '../../../../common/base/expect.ts';
import { termCounts, tfIdf, wordsOf, type WordHead } from '../../../model/heads/word-head.ts';
import type { EncodedText } from '../../batching/encode.ts';
import { textsByPerson } from '../../dp/dp-sgd.ts';
import { evenlySpread } from '../../evaluation/evaluation.ts';
import type { ProgressOptions } from '../../linear/site.ts';
import type { FrozenModel } from '../frozen-model.ts';
import { fitLogistic } from './logistic-regression.ts';

type Texts = readonly EncodedText[];

/** Fits the head on vectors that are centred and scaled to a root-mean-square norm of 1. */
export async function fitHead(frozen: FrozenModel, texts: Texts, progress: ProgressOptions) {
  const { width, classes } = frozen.features;
  const vectors = texts.map((text) => frozen.vectorsOf(text));
  const count = vectors.reduce((sum, { length }) => sum + length, 0) / width;
  const mean = new Float64Array(width);
  let squares = 0;
  for (const own of vectors)
    for (const [at, value] of own.entries()) {
      mean[at % width] = (mean[at % width] ?? 0) + value / count;
      squares += (value * value) / count;
    }
  const variance = mean.reduce((rest, value) => rest - value * value, squares);
  const spread = Math.sqrt(Math.max(variance, 1e-6 * squares, 1e-12));
  const places = Uint16Array.from(mean.keys());
  const rows = texts.map((text) => {
    const own = frozen.vectorsOf(text).map((value, at) => (value - (mean[at % width] ?? 0)) / spread);
    const windowAt = (at: number) => ({ places, values: own.subarray(at * width, (at + 1) * width) });
    return { ...text, features: Array.from({ length: own.length / width }, (_, at) => windowAt(at)) };
  });
  const { model, folded } = await fitLogistic(frozen.features, rows, progress);
  const weights = Array.from({ length: classes }, (_, label) =>
    Array.from(places, (place) => (model[place * classes + label] ?? 0) / spread),
  );
  const bias = weights.map((own, label) =>
    own.reduce((rest, weight, at) => rest - weight * (mean[at] ?? 0), model[width * classes + label] ?? 0),
  );
  return { head: Float64Array.from([...weights.flat(), ...bias]), folded };
}

const [minPeople, maxPeople, maxTerms, maxWeights] = [2, 10_000, 100_000, 600_000];

const termsOf = (text: EncodedText | undefined) => termCounts(wordsOf(...expectDefined(text?.source, 'source text')));

/** Fits a TF-IDF model of word unigrams and bigrams. */
export async function fitWords(texts: Texts, classes: number, progress: ProgressOptions) {
  const people = evenlySpread(textsByPerson(texts), maxPeople);
  const holders = new Map<number, number>();
  for (const places of people)
    for (const term of new Set(places.flatMap((place) => [...termsOf(texts[place]).keys()])))
      holders.set(term, (holders.get(term) ?? 0) + 1);
  const kept = [...holders]
    .filter(([, count]) => count >= minPeople)
    .toSorted(([a, ofA], [b, ofB]) => ofB - ofA || a - b)
    .slice(0, Math.min(maxTerms, Math.floor(maxWeights / classes)))
    .toSorted(([a], [b]) => a - b);
  const vocabulary = {
    terms: Float32Array.from(kept, ([term]) => term),
    idf: Float32Array.from(kept, ([, count]) => 1 + Math.log((1 + people.length) / (1 + count))),
  };
  const rows = texts.map((text) => ({ ...text, features: [tfIdf(vocabulary, termsOf(text))] }));
  const { model, folded } = await fitLogistic({ width: kept.length, classes }, rows, progress);
  const all = Float32Array.from(model);
  const head: WordHead = { ...vocabulary, weight: all.slice(0, -classes), bias: all.slice(-classes), chars: null };
  return { head, folded };
}
