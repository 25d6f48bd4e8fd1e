// Splits an unwrapped line of a note into sentences.

import { isAnswer } from './answers.ts';
import { headingWords, openEndings } from './cues.ts';
import { endsWithColon, endsWithStop, isAbbreviation, isBox, startsLower, startsUpper, type Word } from './words.ts';

export const isHeadingWord = (word: string): boolean => headingWords.has(word.toLowerCase().replace(/[:：]$/, ''));

/** Returns true if a known heading follows, as it does in a note that has lost its line breaks. */
function isBeforeHeading(word: string, following: readonly string[]): boolean {
  const label = following.slice(0, following.findIndex(endsWithColon) + 1);
  const isBound = isHeadingWord(word) || openEndings.has(word.toLowerCase()) || endsWithColon(word);
  return startsUpper(label[0] ?? '') && label.every(isHeadingWord) && !isBound;
}

function endsSentence(sentence: readonly Word[], following: readonly string[]): boolean {
  const [first, word, next] = [sentence[0]?.text ?? '', sentence.at(-1)?.text ?? '', following[0] ?? ''];
  if (!endsWithStop(word)) return sentence.length > 1 && isBeforeHeading(word, following);
  const isAnswered = isAnswer(next.replace(/[,;]$/, '')) && (following.length === 1 || /[.,;]$/.test(next));
  if (isAnswered || next === '|' || word === '?' || (word.endsWith('?') && isBox(next))) return false;
  if (isAbbreviation(word) || (sentence.length === 1 && /^(?:[0-9]{1,2}|\p{L})\.$/u.test(word))) return false;
  if (/^(?:neg|pos)\. for$|^(?:z\. n|v\. a)\.$/i.test(`${word} ${next}`) || /^[an]\.$/.test(word)) return false;
  // An author who begins sentences with a capital has abbreviated a short word if lower case follows it.
  return !(startsUpper(first) && startsLower(next) && /^[\p{L}.]{1,4}\.$/u.test(word));
}

export function sentencesOf(words: readonly Word[]): readonly (readonly Word[])[] {
  const texts = words.map(({ text }) => text);
  const sentences: Word[][] = [];
  let open: Word[] = [];
  for (const [at, word] of words.entries()) {
    open.push(word);
    if (at < words.length - 1 && !endsSentence(open, texts.slice(at + 1, at + 5))) continue;
    sentences.push(open);
    open = [];
  }
  return sentences;
}
