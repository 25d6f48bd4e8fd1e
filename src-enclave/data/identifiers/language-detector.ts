// Detects the language of a text, for the identifier check and for a model's predictions. Clinical shorthand resembles many languages, so
// every answer is null unless it is sure.

import { eld } from 'eld/extrasmall';
import { isCoveredLanguage } from '../../common/schemas/datasets/import-steps.ts';
import { hasForeignWords } from './foreign-words.ts';

/** The detector reads no more of a text. */
const maxCharacters = 1000;
/** Matches a word that is longer than most units and abbreviations, or two characters of a script that has no spaces. */
const word = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]{2}|\p{L}{3,}/gu;
const minDistinctWords = 5;
/** A language's score must exceed those of the expected languages by this much. Scores range from 0 to 1. */
const minLead = 0.15;

/** The detector scores medical Chinese too low to call it reliable, but its script leaves no doubt. Japanese also has kana. */
const isChinese = (passage: string): boolean =>
  !/[\p{Script=Hiragana}\p{Script=Katakana}]/u.test(passage) &&
  (passage.match(/\p{Script=Han}/gu)?.length ?? 0) > passage.length / 2;

/** Returns the ISO 639-1 code of a passage's language. A few words are not enough. */
export function languageOf(passage: string): string | null {
  const result = eld.detect(passage);
  if (result.language === 'zh' && isChinese(passage)) return 'zh';
  const isCertain = result.isReliable() && (isCoveredLanguage(result.language) || hasForeignWords(passage));
  return isCertain ? result.language : null;
}

/** Returns the language of a text of any length, but only if it is clearly none of the expected ones. */
export function otherLanguageOf(text: string, expected: readonly string[]): string | null {
  const start = text.slice(0, maxCharacters);
  const language = languageOf(start);
  if (language === null || expected.includes(language)) return null;
  if (new Set(start.toLowerCase().match(word)).size < minDistinctWords) return null;
  const scores = eld.detect(start).getScores();
  return expected.every((one) => (scores[language] ?? 0) - (scores[one] ?? 0) > minLead) ? language : null;
}
