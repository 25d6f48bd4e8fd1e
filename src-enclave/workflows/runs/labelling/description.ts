// Scores how closely a text matches a description such as "pleural effusion", without any labels. The score adds the largest cosine between
// the description and a span of the text to the share of the description's words that the text contains. It finds mentions, not assertions:
// "no pleural effusion" matches too.

import { setImmediate as turn } from 'node:timers/promises';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import { dot, sumBy } from '../../../common/base/sums.ts';
import { statementsOf } from '../../../common/notes/statements.ts';
import type { Highlight } from '../../../common/schemas/datasets/labelling.ts';
import type { ReadText } from './text-reader.ts';

/** Returns the share of a description's words that occur in a text or pair, from 0 to 1. Rare words count more. */
export type KeywordShare = (source: readonly string[]) => number;

/**
 * The weights of the two parts. The cosines of the built-in model vary by about 0.1 between texts, so one unit of the score is about one
 * standard deviation.
 */
const [cosineWeight, keywordWeight] = [10, 2.5];
/** A sentence with a lower score has too little in common with the description to be highlighted. */
const minHighlightScore = 3.5;
const textsBetweenPauses = 256;

const letter = String.raw`[\p{L}\p{N}]`;
/** Words are compared by their first six letters, so that "effusions" matches "effusion". */
const stemLength = 6;
/** A statement of more than 300 characters is highlighted in parts. */
const partPattern = /\S.{0,300}(?<=\S)(?!\S)|\S{1,300}/gsu;

function* sentencesIn(text: string): Generator<{ readonly sentence: string; readonly start: number }> {
  // The items of a check list on one line have the same range.
  for (const [start, end] of new Map(statementsOf(text).map((one) => [one.start, one.end])))
    for (const { 0: sentence, index } of text.slice(start, end).matchAll(partPattern))
      yield { sentence, start: start + index };
}

/** Weights the description's words by their inverse document frequency in `sources`. @throws Failure cancelled. */
export async function weighKeywords(
  description: string,
  sources: readonly (readonly string[])[],
  signal?: AbortSignal,
): Promise<KeywordShare> {
  const words = description.toLowerCase().match(new RegExp(`${letter}+`, 'gu')) ?? [];
  const keywords = [...new Set(words.map((word) => Array.from(word).slice(0, stemLength).join('')))].map((stem) => {
    const end = stem.length < stemLength ? `(?!${letter})` : '';
    // The lookbehind comes after the stem, so that the regular expression engine can search for the stem's letters directly.
    const pattern = new RegExp(`${stem}(?<!${letter}${stem})${end}`, 'iu');
    return { isIn: (source: readonly string[]) => source.some((text) => pattern.test(text)), texts: 0 };
  });
  for (const [at, source] of sources.entries()) {
    if (at % textsBetweenPauses === 0) await turn();
    throwIfCancelled(signal);
    for (const keyword of keywords) if (keyword.isIn(source)) keyword.texts++;
  }
  const weightOf = ({ texts }: { readonly texts: number }): number => Math.log((2 + sources.length) / (1 + texts));
  const total = sumBy(keywords, weightOf);
  return (source) => sumBy(keywords, (keyword) => (keyword.isIn(source) ? weightOf(keyword) / total : 0));
}

export class Description {
  readonly keywordShare: KeywordShare;
  /** The encoder's vector of the description. It is set once, when the encoder has loaded, and only keywords count until then. */
  vector: Float32Array | null = null;
  readonly #scores = new WeakMap<ReadText['source'], number>();

  constructor(keywordShare: KeywordShare) {
    this.keywordShare = keywordShare;
  }

  /** Returns the score of an encoded text. Scores are cached, so call it only after `vector` is set. */
  readonly score = (text: ReadText): number => {
    const score = this.#scores.get(text.source) ?? combine(this.#cosines(text), this.keywordShare(text.source));
    this.#scores.set(text.source, score);
    return score;
  };

  /** Returns the sentence with the highest score, or null if none is close. In a pair, only the keywords decide. */
  highlight(text: Pick<ReadText, 'source' | 'spans'>): Highlight | null {
    const [cosines, offsets] = [this.#cosines(text), text.spans?.offsets ?? []];
    let best: { readonly highlight: Highlight; readonly score: number } | null = null;
    for (const [index, whole] of text.source.entries())
      for (const { sentence, start } of sentencesIn(whole)) {
        const end = start + sentence.length;
        const inside = cosines.filter((_, span) => (offsets[span] ?? -1) >= start && (offsets[span] ?? -1) < end);
        const share = this.keywordShare([sentence]);
        const score = combine(inside, share);
        if ((score >= minHighlightScore || share > 0.5) && score > (best?.score ?? 0))
          best = { highlight: { text: index === 0 ? 'first' : 'second', start, end }, score };
      }
    return best?.highlight ?? null;
  }

  #cosines({ spans }: Pick<ReadText, 'spans'>): readonly number[] {
    const { vector } = this;
    if (vector === null || spans === undefined) return [];
    const [width, squaredNorm] = [vector.length, dot(vector, vector)];
    return Array.from(spans.offsets, (_, span) => {
      let [product, squares] = [0, 0];
      for (let at = 0; at < width; at++) {
        const value = spans.directions[span * width + at] ?? 0;
        product += value * (vector[at] ?? 0);
        squares += value * value;
      }
      return product / Math.sqrt(squares * squaredNorm) || 0;
    });
  }
}

const combine = (cosines: readonly number[], keywordShare: number): number =>
  cosineWeight * cosines.reduce((most, one) => Math.max(most, one), 0) + keywordWeight * keywordShare;

/** Returns the `count` rows with the highest positive keyword share, or none once `isOutdated`. It holds at most twice that many. */
export async function bestByKeywords<Row>(
  rows: AsyncIterable<Row>,
  shareOf: (row: Row) => number,
  count: number,
  isOutdated: () => boolean,
): Promise<readonly Row[]> {
  const found: { readonly row: Row; readonly share: number }[] = [];
  const prune = () => found.sort((a, b) => b.share - a.share).splice(count);
  for await (const row of rows) {
    if (isOutdated()) return [];
    const share = shareOf(row);
    if (share > 0 && found.push({ row, share }) >= 2 * count) prune();
  }
  prune();
  return found.map(({ row }) => row);
}
