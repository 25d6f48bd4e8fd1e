// Counting words: TF-IDF and logistic regression. It is the baseline of every result, and a part of the head where it wins.

import { setImmediate as turn } from 'node:timers/promises';
import { expectDefined } from '../../base/expect.ts';
import { throwIfCancelled } from '../../base/failure.ts';
import { termCounts, tfIdf, wordLogits, type SparseRow, type WordCounts } from '../../model/heads/word-head.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { EncodedText } from '../batching/encode.ts';
import { evenlySpread } from '../evaluation/evaluation.ts';
import { outOfFold } from '../evaluation/folds.ts';
import type { Patience } from './lbfgs.ts';
import { fitLogistic, windowLogits, type Features } from './logistic-regression.ts';
import { textsByPerson } from '../dp/dp-sgd.ts';

type Counted = Pick<EncodedText, 'words' | 'target' | 'person'>;

export type WordModel = {
  readonly head: WordHead;
  /** Of balanced labels: calibrate them on `outOfFold`. */
  readonly logits: (text: Pick<EncodedText, 'words'>) => Float64Array;
  /** For each text that it was fitted on, of a model that did not see it. Five more fits, the first time. */
  readonly outOfFold: () => Promise<readonly Float64Array[]>;
};

/** A word of one person alone, such as a name, is no term. */
const fewestPeople = 2;
/** The commonest terms are kept: so many, and no more weights than so many. */
const [mostTerms, mostWeights] = [100_000, 600_000];
/** Terms are looked for among so many people: a Map holds 16 million entries at most. */
const mostPeople = 10_000;

const wordsIn = ({ words }: Pick<EncodedText, 'words'>): Uint32Array => expectDefined(words, 'words');

async function pause(count: number, { signal, onSign }: Patience): Promise<void> {
  if (count % 256 !== 0) return;
  await turn();
  throwIfCancelled(signal);
  onSign?.();
}

async function vocabularyOf(texts: readonly Counted[], classes: number, patience: Patience): Promise<WordCounts> {
  const people = evenlySpread(textsByPerson(texts), mostPeople);
  const holders = new Map<number, number>();
  for (const [count, places] of people.entries()) {
    const own = places.flatMap((place) => [...termCounts(wordsIn(expectDefined(texts[place], 'text'))).keys()]);
    for (const term of new Set(own)) holders.set(term, (holders.get(term) ?? 0) + 1);
    await pause(count, patience);
  }
  const kept = [...holders]
    .filter(([, count]) => count >= fewestPeople)
    .toSorted(([a, ofA], [b, ofB]) => ofB - ofA || a - b)
    .slice(0, Math.min(mostTerms, Math.floor(mostWeights / classes)))
    .toSorted(([a], [b]) => a - b);
  return {
    terms: Float32Array.from(kept, ([term]) => term),
    idf: Float32Array.from(kept, ([, count]) => 1 + Math.log((1 + people.length) / (1 + count))),
  };
}

function sparseFeatures(width: number, classes: number): Features<SparseRow> {
  return {
    width,
    classes,
    times: ({ places, values }, model) => {
      const logits = new Float64Array(classes);
      for (let at = 0; at < places.length; at++) {
        const start = (places[at] ?? 0) * classes;
        const value = values[at] ?? 0;
        for (let label = 0; label < classes; label++)
          logits[label] = (logits[label] ?? 0) + value * (model[start + label] ?? 0);
      }
      return logits;
    },
    addGradient: ({ places, values }, slopes, gradient) => {
      for (let at = 0; at < places.length; at++) {
        const start = (places[at] ?? 0) * classes;
        const value = values[at] ?? 0;
        for (let label = 0; label < classes; label++)
          gradient[start + label] = (gradient[start + label] ?? 0) + value * (slopes[label] ?? 0);
      }
    },
  };
}

/** The same bits for the same texts. @throws Failure cancelled. */
export async function fitWordModel(
  texts: readonly Counted[],
  classes: number,
  patience: Patience = {},
): Promise<WordModel> {
  const counts = await vocabularyOf(texts, classes, patience);
  const features = sparseFeatures(counts.terms.length, classes);
  const rows: (Counted & { readonly row: SparseRow })[] = [];
  for (const text of texts) await pause(rows.push({ ...text, row: tfIdf(counts, wordsIn(text)) }), patience);
  const model = Float32Array.from(await fitLogistic(features, rows, patience));
  const head = { ...counts, weight: model.slice(0, -classes), bias: model.slice(-classes) };
  let folded: Promise<readonly Float64Array[]> | null = null;
  return {
    head,
    logits: (text) => wordLogits(head, wordsIn(text)),
    outOfFold: async () =>
      await (folded ??= outOfFold(rows, async (rest) => {
        const ofRest = await fitLogistic(features, rest, patience);
        return ({ row }) => windowLogits(features, row, ofRest);
      })),
  };
}
