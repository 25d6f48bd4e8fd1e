// Why a coordinator refused what a hospital sent: one sentence for each code, which the hospital, its study office and their screens
// share.

import type { RefusalCode } from '../wire/federation-messages.ts';
import type { OfficeRefusal } from '../study/office.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';

const texts: Readonly<Record<ResultLanguage, Readonly<Record<RefusalCode, (round: string) => string>>>> = {
  en: {
    late: (round) => `It came too late: round ${round} went on without it.`,
    duplicate: (round) => `Another contribution to round ${round} has been counted already.`,
    'wrong-round': (round) => `Nobody had asked for it in round ${round}.`,
    'wrong-plan': () => 'It goes by other terms than the ones that were agreed to.',
    malformed: () => 'It cannot be read, or does not fit the terms. Use the same version of Cloister on both sides.',
    'not-finite': () => 'It has values that are no numbers.',
    'unknown-participant': () => 'Nobody who takes part is called so.',
    left: () => 'This hospital has left the study.',
  },
  de: {
    late: (round) => `Das kam zu spät: Runde ${round} ging ohne diesen Beitrag weiter.`,
    duplicate: (round) => `Ein anderer Beitrag zu Runde ${round} ist schon gezählt.`,
    'wrong-round': (round) => `Danach war in Runde ${round} nicht gefragt.`,
    'wrong-plan': () => 'Das beruht auf anderen Bedingungen als den vereinbarten.',
    malformed: () =>
      'Das ist nicht lesbar oder passt nicht zu den Bedingungen. Nehmen Sie auf beiden Seiten dieselbe Version von Cloister.',
    'not-finite': () => 'Darin sind Werte, die keine Zahlen sind.',
    'unknown-participant': () => 'So heißt niemand, der teilnimmt.',
    left: () => 'Dieses Krankenhaus hat die Studie verlassen.',
  },
};

/** A newer server may refuse for reasons that are unknown here: those are said as it said them. */
export function sayRefusal(
  { code, round, reason }: Pick<OfficeRefusal, 'code' | 'round' | 'reason'>,
  language: ResultLanguage,
): string {
  const words: Readonly<Record<string, (round: string) => string>> = texts[language];
  const say = Object.hasOwn(words, code) ? words[code] : undefined;
  return say?.(resultNumbers(language).count(round)) ?? reason;
}

export function refusalReason(code: RefusalCode, round: number): string {
  return texts.en[code](String(round));
}
