// Words the reason why the coordinator refused a hospital's message. There is one sentence per code, which the hospital and the study
// office both show.

import type { OfficeRefusal } from '../schemas/study/office.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messageFor } from './sentence.ts';

/** Returns the sentence for a refusal. For an unknown code from a newer server, it returns the server's own wording. */
export function sayRefusal(
  { code, round, reason }: Pick<OfficeRefusal, 'code' | 'round' | 'reason'>,
  language: ResultLanguage,
): string {
  return messageFor(`refusals.${code}`, { round }, language) ?? reason;
}
