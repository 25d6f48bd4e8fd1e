// Estimates the languages of a source from a sample of its texts, because the identifier check and a model each cover only some.

import type { ReadingFacts } from '../../common/schemas/datasets/import-facts.ts';
import { sumBy } from '../../common/base/sums.ts';

/** The first texts are all sampled, and after them one in as many. */
export const samplingInterval = 100;
const maxSampledTexts = 300;
/** Shorter texts are joined, because a few words do not show their language. */
const minPassageLength = 150;
const maxTextLength = 1000;
/** A language with fewer texts is not listed, so that the list says nothing about a single letter. */
const minMainTexts = 5;
const minMainShare = 0.1;

export class LanguageSample {
  readonly #passages: { text: string; texts: number }[] = [];
  #seen = 0;
  #sampled = 0;

  add(text: string): void {
    this.#seen++;
    if (this.#sampled >= maxSampledTexts || (this.#seen > samplingInterval && this.#seen % samplingInterval !== 0))
      return;
    this.#sampled++;
    const start = text.slice(0, maxTextLength);
    const last = this.#passages.at(-1);
    if (last === undefined || last.text.length >= minPassageLength) this.#passages.push({ text: start, texts: 1 });
    else Object.assign(last, { text: `${last.text}\n${start}`, texts: last.texts + 1 });
  }

  /** Returns each language's share of the sample, the largest first. Shorthand and lists of values have the language null. */
  async shares(): Promise<ReadingFacts['languages']> {
    if (this.#sampled === 0) return [];
    // The detector and the dictionaries are imported here because they take time to load.
    const { languageOf } = await import('./language-detector.ts');
    return this.#count(languageOf).map(({ language, texts }) => ({ language, share: texts / this.#sampled }));
  }

  /** Returns the languages of a tenth of the texts or more, the commonest first. It is empty unless most texts show their language. */
  async mainLanguages(): Promise<readonly string[]> {
    if (this.#sampled < minMainTexts) return [];
    const { languageOf, otherLanguageOf } = await import('./language-detector.ts');
    // English shorthand can slightly resemble another language, which must not count as that language.
    const counts = this.#count((text) => (languageOf(text) === 'en' ? 'en' : otherLanguageOf(text, ['en'])));
    const minTexts = Math.max(minMainTexts, minMainShare * this.#sampled);
    const main = counts.flatMap(({ language, texts }) =>
      language !== null && texts >= minTexts ? { language, texts } : [],
    );
    return sumBy(main, ({ texts }) => texts) > this.#sampled / 2 ? main.map(({ language }) => language) : [];
  }

  #count(languageOf: (passage: string) => string | null) {
    return [...Map.groupBy(this.#passages, ({ text }) => languageOf(text))]
      .map(([language, passages]) => ({ language, texts: sumBy(passages, ({ texts }) => texts) }))
      .toSorted((a, b) => b.texts - a.texts);
  }
}
