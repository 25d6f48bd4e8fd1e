// Words the reason why the coordinator refused a hospital's message. There is one sentence per code, which the hospital and the study
// office both show.

import type { RefusalCode } from '../wire/federation-messages.ts';
import type { OfficeRefusal } from '../schemas/study/office.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { sentence, wordsFor } from './sentence.ts';
import { inServerWords } from './server-words.ts';

/** Returns the sentence for a refusal. For an unknown code from a newer server, it returns the server's own wording. */
export function sayRefusal(
  { code, round, reason }: Pick<OfficeRefusal, 'code' | 'round' | 'reason'>,
  language: ResultLanguage,
): string {
  return wordsFor(`refusals.${code}`, { round }, language) ?? reason;
}

export const refusalReason = (code: RefusalCode, round: number): string =>
  inServerWords(sentence(`refusals.${code}`, { round: String(round) }));
