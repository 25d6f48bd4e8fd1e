// Why a coordinator refused what a hospital sent: one sentence for each code, which the hospital, its study office and their screens
// share.

import type { RefusalCode } from '../wire/federation-messages.ts';
import type { OfficeRefusal } from '../study/office.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { inWords, sentence, wordsFor } from './sentence.ts';

/** A newer server may refuse for reasons that are unknown here: those are said as it said them. */
export function sayRefusal(
  { code, round, reason }: Pick<OfficeRefusal, 'code' | 'round' | 'reason'>,
  language: ResultLanguage,
): string {
  return wordsFor(`refusals.${code}`, { round }, language) ?? reason;
}

export const refusalReason = (code: RefusalCode, round: number): string =>
  inWords(sentence(`refusals.${code}`, { round: String(round) }));
