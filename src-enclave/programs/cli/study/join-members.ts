// Reads `cloister join --members-code` and `--trust-office`, and says whose keys a hospital relies on.

import { Failure } from '../../../common/base/failure.ts';
import type { HospitalJob } from '../../../common/schemas/study/hospital-job.ts';
import {
  issuedKeysCaution,
  keyGroupOf,
  membersSentences,
  type MembersView,
} from '../../../common/schemas/study/members.ts';
import type { InvitationBody } from '../../../common/schemas/study/study.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';

/** @throws Failure option-invalid. */
export function membersCodeFlag(
  given: GivenFlags,
  { terms, hospital, validates }: InvitationBody,
): Pick<HospitalJob, 'membersCode'> {
  const text = optionalText(given, 'membersCode');
  const isTrusting = given['trustOffice'] === true;
  const hasCode = keyGroupOf(terms, hospital, validates) !== null;
  if (text === null) return isTrusting && hasCode ? { membersCode: 'trust' } : {};
  if (isTrusting) throw new Failure('option-invalid', '--members-code cannot be combined with --trust-office.');
  if (!hasCode)
    throw new Failure(
      'option-invalid',
      `This hospital has no members’ code, because ${terms.ownKeys ? 'it takes part in no secure sum' : 'the study office issues the keys under these terms'}. Remove --members-code.`,
    );
  if (text === 'ask') return { membersCode: text };
  const digits = text.replaceAll(/[\s-]/g, '');
  if (/^\d{60}$/.test(digits)) return { membersCode: digits.replaceAll(/\d{5}(?!$)/g, '$& ') };
  throw new Failure('option-invalid', '--members-code must be the code’s 60 digits, or ask.');
}

/** Returns the line for a study in which the office issues the keys, or null for any other. */
export function describeIssuedKeys(invitation: InvitationBody): string | null {
  const caution = issuedKeysCaution(invitation.terms, invitation);
  return caution && `${renderMessage(caution)}.`;
}

/** @param view Has the hospitals' names in place of their identifiers. */
export function describeMembers(view: MembersView): string {
  const text = membersSentences(view, {})
    .map((says) => `${renderMessage(says)}.`)
    .join(' ');
  return view.state === 'known'
    ? `${renderMessage(sentence('members.known'))}.`
    : `The members’ code is ${view.code}. ${text}`;
}
