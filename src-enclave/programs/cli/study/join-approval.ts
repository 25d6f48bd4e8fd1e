// Shows a study's terms in the terminal, and gets the user's approval before `cloister join` reads any data.

import { Failure } from '../../../common/base/failure.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { confirmationCode } from '../../../common/schemas/study/key-code.ts';
import { localDate } from '../../../reports/local-time.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { costBeforeApproval } from './describe-cost.ts';
import { describeTerms } from './describe-terms.ts';
import { describeSoftware } from './join-software.ts';
import { confirmByHash } from './types-hash.ts';

/** @throws Failure not-approved unless the user agrees to exactly these terms. */
export async function approve(checked: CheckedInvitation, folder: string, asked: Invocation): Promise<void> {
  const { given, say } = asked;
  const { invitation, officeKey, termsHash } = checked;
  const approved = optionalText(given, 'approve');
  if (approved === termsHash) return;
  if (approved !== null)
    throw new Failure(
      'not-approved',
      `The hash passed to --approve does not match this invitation’s terms. Review the terms again; their hash is ${termsHash}. No data was read or sent.`,
    );
  say([
    ...describeTerms(invitation.terms, invitation),
    ...(await costBeforeApproval(invitation, asked)),
    `You       ${hospitalNameIn(invitation.terms, invitation.hospital)}, connecting to ${invitation.server}; the invitation expires on ${localDate(invitation.expiresAt)}`,
    ...(await describeSoftware(folder, checked)),
    `Signed by ${officeKey}`,
    `Code      ${confirmationCode(officeKey)} (compare this confirmation code with the study office)`,
    `Hash      ${termsHash}`,
  ]);
  const isTyped = await confirmByHash(
    termsHash,
    'Check that all 40 digits of the code match those that the study office reads to you.',
    asked,
  );
  if (isTyped === true) return;
  throw new Failure(
    'not-approved',
    isTyped === null
      ? `No data was read or sent. To approve these terms, run the command again with --approve ${termsHash}`
      : 'The terms were not approved. No data was read or sent.',
  );
}
