// Reads the flags with which `import` and `dataset add` are told how to read the patients' consent.

import { resolve } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { withSourceFlags } from '../../../common/options/consent-flags.ts';
import { type ConsentAnswer, consentChoiceSchema } from '../../../common/schemas/datasets/consent-reading.ts';
import { ownIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';

/** Adds the flags to an answer, which is returned unchanged if there are none. @throws Failure option-invalid. */
export function withConsentFlags(answer: ConsentAnswer, given: GivenFlags, dataset: string): ConsentAnswer {
  const chosen = withSourceFlags(answer, {
    consentColumn: optionalText(given, 'consentColumn'),
    consentValues: optionalText(given, 'consentValues'),
    consentDateColumn: optionalText(given, 'consentDateColumn'),
    notConsent: optionalText(given, 'notConsent'),
  });
  const date = optionalText(given, 'consentDate');
  const idKind = optionalText(given, 'idKind');
  const optOutList = optionalText(given, 'optOutList');
  const keepList = optionalText(given, 'keepList');
  if (date !== null && !consentChoiceSchema.safeParse({ date }).success)
    throw new Failure('option-invalid', '--consent-date takes a date such as 2026-12-31.');
  if (idKind !== null && !consentChoiceSchema.safeParse({ idKind }).success)
    throw new Failure(
      'option-invalid',
      '--id-kind takes hospital, own, or a name of lower-case letters, digits and hyphens.',
    );
  const flagged = {
    ...(date !== null && { date }),
    ...(idKind !== null && { idKind: idKind === 'own' ? ownIdKind(dataset) : idKind }),
    ...(optOutList !== null && { optOutList: resolve(optOutList) }),
    ...(keepList !== null && { keepList: resolve(keepList) }),
    ...(given['acceptConsent'] === true && { acceptsProposal: true, isDraft: false }),
    ...(given['confirmDoubts'] === true && { confirmsDoubts: true }),
  };
  return Object.keys(flagged).length === 0 ? chosen : { ...chosen, consent: { ...chosen.consent, ...flagged } };
}
