// Classifies capitalised words as names, places or neither. It is a linear model over the features in ./features.ts, trained on synthetic
// sentences (build/identifiers/train-tagger.ts). Its scores become findings in ../detectors/tagged.ts.

import { readFileSync } from 'node:fs';

import { assetPath } from '../../../common/base/assets.ts';
import type { Subject, Word } from '../subject.ts';
import {
  contextFeatures,
  contextSize,
  nameTag,
  noTag,
  placeTag,
  shapeOf,
  tableSize,
  wordFeatures,
  type Beside,
  type LanguageNumber,
  type Tag,
} from './features.ts';
import { inLanguage, inList, Lexicon } from './lexicon.ts';

/** A word's tag, and its logits for "name" and "place" relative to "neither". */
export type Scored = { readonly tag: Tag; readonly name: number; readonly place: number };

type Known = { readonly listed: number; readonly shape: number; readonly name: number; readonly place: number };

export const weightStep = 1 / 24;

export class Tagger {
  readonly #weights: Int8Array;
  readonly #lexicon: Pick<Lexicon, 'listsOf' | 'isTown'>;
  /** A cache of each word's context-free scores, with one map for each language. */
  readonly #known: Map<string, Known>[] = [];
  readonly #features = new Int32Array(contextSize);

  /** @param weights The weights for names followed by those for places, `tableSize` of each. */
  constructor(weights: Int8Array, lexicon: Pick<Lexicon, 'listsOf' | 'isTown'>) {
    if (weights.length !== 2 * tableSize)
      throw new RangeError(`weights must be ${2 * tableSize}, got ${weights.length}`);
    this.#weights = weights;
    this.#lexicon = lexicon;
  }

  static shipped(): Tagger {
    const bytes = readFileSync(assetPath('identifiers', 'tagger.bin'));
    return new Tagger(new Int8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength), Lexicon.shipped());
  }

  score(subject: Subject): readonly Scored[] {
    const { words, text, language } = subject;
    const scored: Scored[] = [];
    const [weights, features] = [this.#weights, this.#features];
    let previous: Beside | null = null;
    for (const [index, word] of words.entries()) {
      const known = this.#wordOf(word, language);
      const next = words[index + 1];
      const following = next !== undefined && next.start - word.end < 4 ? this.#wordOf(next, language) : null;
      const last = words[index - 1];
      const beside: Beside | null = last !== undefined && word.start - last.end < 4 ? previous : null;
      const count = contextFeatures(text, word, known.listed, language, beside, following, features);
      let { name, place } = known;
      for (let at = 0; at < count; at++) {
        const feature = features[at] ?? 0;
        name += weights[feature] ?? 0;
        place += weights[feature + tableSize] ?? 0;
      }
      const limit = thresholdOf(known.listed);
      const tag: Tag = name <= limit && place <= limit ? noTag : name >= place ? nameTag : placeTag;
      scored.push({ tag, name: name * weightStep, place: place * weightStep });
      previous = { listed: known.listed, shape: known.shape, tag };
    }
    return scored;
  }

  isTown(name: string, isSmall: boolean): boolean {
    return this.#lexicon.isTown(name, isSmall);
  }

  readonly #listed = new Map<string, number>();
  listsOf(key: string): number {
    const before = this.#listed.get(key);
    if (before !== undefined) return before;
    if (this.#listed.size >= maxCachedWords) this.#listed.clear();
    const listed = this.#lexicon.listsOf(key.replaceAll('’', "'"));
    this.#listed.set(key, listed);
    return listed;
  }

  /** Returns the cached context-free scores of a word. */
  #wordOf(word: Word, language: LanguageNumber): Known {
    const words = (this.#known[language] ??= new Map<string, Known>());
    const before = words.get(word.text);
    if (before !== undefined) return before;
    const listed = inLanguage(this.listsOf(word.key), language);
    let [name, place] = [0, 0];
    for (const feature of wordFeatures(word, listed, language)) {
      name += this.#weights[feature] ?? 0;
      place += this.#weights[feature + tableSize] ?? 0;
    }
    const known: Known = { listed, shape: shapeOf(word), name, place };
    if (words.size >= maxCachedWords) words.clear();
    words.set(word.text, known);
    return known;
  }
}

/**
 * The maximum size of each cache. The cached words come from patient records, so they should neither fill the memory nor stay in it for
 * long.
 */
const maxCachedWords = 20_000;

/**
 * The logit thresholds above which a word is tagged as a name or a place, depending on the lists that contain it. They were chosen on
 * letters outside the training data, where hardly any name scored lower and few other words scored higher.
 */
const townThreshold = -3.2 / weightStep;
const nameThreshold = -1 / weightStep;
const unknownWordThreshold = -0.5 / weightStep;
const defaultThreshold = 0.5 / weightStep;
const towns = inList.town | inList.village;
const namesAndTowns = inList.given | inList.family | towns;

function thresholdOf(listed: number): number {
  if (listed === 0) return unknownWordThreshold;
  if ((listed & ~towns) === 0) return townThreshold;
  return (listed & ~namesAndTowns) === 0 ? nameThreshold : defaultThreshold;
}
