// Says how many patients have consented, in the same words in the terminal, the app and the report.

import type { ConsentShare } from '../schemas/datasets/consent-share.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

const words = messagesOf('consentShare');

/** The counts are exact. reports/journal/consent-stage.ts decides whether they may be published. */
export function sayConsent(share: ConsentShare | undefined, language: ResultLanguage): string {
  const say = words[language];
  return share?.isRecorded ? say.recorded({ usable: share.usable, count: share.patients }) : say.notRecorded;
}
