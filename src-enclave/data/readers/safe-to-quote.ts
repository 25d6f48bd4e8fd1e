// Decides whether a value from a file is safe to quote in a message. Real column names and labels are safe, but a data row can be mistaken
// for a header and a clinical letter for a label. A value is therefore quoted only if it is short and no identifier is detected in it.

import { findIdentifiers } from '../identifiers/find-identifiers.ts';

export const isSafeToQuote = (word: string): boolean =>
  word.length <= 40 && word.split(/\s+/).length <= 4 && findIdentifiers(word).length === 0;

/** Lists the first thirty values that are safe to quote, followed by the number of others. */
export function quoteIfSafe(words: readonly string[]): string {
  const told = words.filter(isSafeToQuote).slice(0, 30);
  const others = words.length - told.length;
  return [...told, ...(others === 0 ? [] : [`and ${others} ${others === 1 ? 'other' : 'others'}`])].join(', ');
}
