// Shows a study's terms in the terminal, and gets the user's approval before `cloister join` reads any data.

import { Failure } from '../../../common/base/failure.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { saySoftware } from '../../../common/i18n/software-messages.ts';
import { confirmationCode } from '../../../common/schemas/study/key-code.ts';
import { localDate } from '../../../reports/local-time.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import { approvedStudies, previousStudy } from '../../../workflows/runs/previous-study.ts';
import { softwareOfStudy } from '../../../workflows/runs/study-software.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { costBeforeApproval } from './describe-cost.ts';
import { describeFullTerms, describeTerms } from './describe-terms.ts';
import { confirmByHash } from './types-hash.ts';

/** Prints the terms and what identifies them. Returns a function that prints the full terms, if they have not been printed yet. */
async function showTerms(
  checked: CheckedInvitation,
  folder: string,
  asked: Invocation,
): Promise<(() => void) | undefined> {
  const { given, context, say } = asked;
  const { invitation, officeKey, termsHash } = checked;
  const { terms, hospital, validates } = invitation;
  const isFull = given['fullTerms'] === true;
  const { cost, warnings, details } = await costBeforeApproval(invitation, asked);
  const software = (await softwareOfStudy(folder, checked)) ?? undefined;
  const previous = (await previousStudy(await approvedStudies(context.dataRoot), checked)) ?? undefined;
  const display = { hospital, validates, software, previous, cost };
  const identity = [
    '',
    `You       ${hospitalNameIn(terms, hospital)}, connecting to ${invitation.server}; the invitation expires on ${localDate(invitation.expiresAt)}`,
    ...(software ? [`Software  ${saySoftware(software, 'en')}`] : []),
    `Signed by ${officeKey}`,
    `Code      ${confirmationCode(officeKey)} (compare this confirmation code with the study office)`,
    `Hash      ${termsHash}`,
  ];
  say([...describeTerms(terms, { ...display, isFull }), ...(isFull ? ['', ...details] : warnings), ...identity]);
  return isFull ? undefined : () => say([...describeFullTerms(terms, display), '', ...details, ...identity]);
}

/** @throws Failure not-approved unless the user agrees to exactly these terms. */
export async function approve(checked: CheckedInvitation, folder: string, asked: Invocation): Promise<void> {
  const { given, isJson } = asked;
  const { termsHash } = checked;
  const approved = optionalText(given, 'approve');
  if (approved !== null && approved !== termsHash)
    throw new Failure(
      'not-approved',
      `The hash passed to --approve does not match this invitation’s terms. Review the terms again; their hash is ${termsHash}. No data was read or sent.`,
    );
  const isShown = !isJson && (approved === null || given['fullTerms'] === true);
  const showFull = isShown ? await showTerms(checked, folder, asked) : undefined;
  if (approved !== null) return;
  const isTyped = await confirmByHash(
    termsHash,
    'Check that all 40 digits of the code match those that the study office reads to you.',
    asked,
    showFull,
  );
  if (isTyped === true) return;
  throw new Failure(
    'not-approved',
    isTyped === null
      ? `No data was read or sent. To approve these terms, run the command again with --approve ${termsHash}`
      : 'The terms were not approved. No data was read or sent.',
  );
}
