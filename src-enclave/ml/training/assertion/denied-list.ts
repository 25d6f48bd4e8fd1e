// Recognises the items of a denied list, as in "No consolidation, effusion or pneumothorax". The assertion model often takes a later item
// for affirmed, and most radiology reports have such a sentence.

import type { MarkedSentence } from './sentence.ts';

const cue = '(?:no|without|denies|negative for|(?:clear|free) of)';
/** A list does not contain these words, so the model alone judges what follows them. */
const outsideWords = [
  // They begin another clause or phrase.
  'and|but|or|however|only|just|except|that|which|she|he|is|are|was|were|has|have|had|takes|taking|uses|using',
  'with|for|in|on|at|to|by|from|since|during|before|after',
  // "No change in" denies nothing.
  'changes?|improvement',
  // They describe something that is present, as in "No pneumothorax, mild atelectasis or scarring".
  'mild|minimal|moderate|stable|persistent|possible|likely',
].join('|');
const word = String.raw`(?!(?:${outsideWords})\b)[\p{L}/-]+`;
const item = `${word}(?: ${word}){0,5}`;
const deniedList = new RegExp(String.raw`\b${cue} ${item}(?:, ${item})*,? n?or ${item}`, 'giu');

export function isInDeniedList({ before, mention, after }: MarkedSentence): boolean {
  const lists = [...(before + mention + after).matchAll(deniedList)];
  return lists.some(({ 0: { length }, index }) => index < before.length && before.length < index + length);
}
