// Decides whether a value from a file is safe to quote in a message. Real column names and labels are safe, but a data row can be mistaken
// for a header and a clinical letter for a label. A value is therefore quoted only if it is short and no identifier is detected in it.

import type { Wording } from '../../common/base/failure.ts';
import { inEnglish } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { findIdentifiers } from '../identifiers/find-identifiers.ts';

export const isSafeToQuote = (word: string): boolean =>
  word.length <= 40 && word.split(/\s+/).length <= 4 && findIdentifiers(word).length === 0;

/** Lists the first thirty values that are safe to quote, followed by the number of others. */
export function listIfSafe(words: readonly string[]): Wording {
  const told = words.filter(isSafeToQuote).slice(0, 30);
  const others = words.length - told.length;
  const listed = told.length === 0 ? [] : [told.join(', ')];
  return others === 0 ? listed : [...listed, sentence('failures.andOthers', { others: String(others), count: others })];
}

export const quoteIfSafe = (words: readonly string[]): string => inEnglish(listIfSafe(words));
