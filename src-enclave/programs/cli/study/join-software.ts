// Handles a hospital's approval of the software on a study's server. The hospital approves it with the terms, and again whenever the study
// office accepts different software. Both approvals are recorded in the audit log.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import type { ServerProof } from '../../../common/schemas/study/hospital-events.ts';
import { saySoftware } from '../../../common/i18n/software-messages.ts';
import { approveSoftware, softwareOfStudy } from '../../../workflows/runs/study-software.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { confirmByHash } from './types-hash.ts';

/** Says what the check of the server has established. */
export function describeProof({ kind, class: backing }: ServerProof, isAgain: boolean): string {
  if (backing === 'simulated') return 'SIMULATED server: it is not attested.';
  if (backing === 'unattested') return 'The server has the key that the terms name. It is not attested.';
  return backing === 'hardware' || backing === 'delegated'
    ? `The server passed attestation${isAgain ? ' again' : ''}: ${kind} (${backing}).`
    : `The server meets the policy, but no enclave is attested: ${kind} (${backing}).`;
}

/**
 * Records the approval of the server's software, asking the user if the software has changed. Call it after the terms are approved.
 * @throws Failure software-not-approved.
 */
export async function agreeToSoftware(folder: string, checked: CheckedInvitation, asked: Invocation): Promise<void> {
  const software = await softwareOfStudy(folder, checked);
  if (software === null) return;
  const { digest, isApproved } = software;
  const hasBegun = existsSync(join(folder, 'study.json'));
  if (isApproved) return hasBegun ? undefined : await approveSoftware(folder, checked, digest);
  if (optionalText(asked.given, 'approveSoftware') !== digest) {
    const accepted = `The study office has changed which server software it accepts. ${saySoftware(software, 'en')}`;
    if (!(await confirmByHash(digest, `${accepted}\nThe hash to approve is ${digest}.`, asked)))
      throw new Failure(
        'software-not-approved',
        `${accepted} No data was sent to the new software. To approve it, run the command again with --approve-software ${digest}`,
      );
  }
  await openAuditLog(dataFolders(asked.context.dataRoot).ledger, asked.context.nowMs).append({
    action: 'software.approved',
    role: 'researcher',
    outcome: 'done',
    study: checked.invitation.terms.id,
    hashes: { software: digest },
  });
  await approveSoftware(folder, checked, digest);
}

/**
 * Records the approved terms in the audit log. Call it before anything is sent.
 * @param dataset The registered dataset, or null if the rows come from a file.
 */
export async function logAgreement(
  folder: string,
  { invitation: { terms }, termsHash }: CheckedInvitation,
  dataset: string | null,
  { context }: Invocation,
): Promise<void> {
  await openAuditLog(dataFolders(context.dataRoot).ledger, context.nowMs).append({
    action: existsSync(join(folder, 'study.json')) ? 'study.resumed' : 'study.joined',
    role: 'researcher',
    outcome: 'done',
    study: terms.id,
    object: { kind: 'study', id: terms.id },
    ids: dataset === null ? {} : { dataset: dataset.replace(/@.*/, '') },
    hashes: { terms: termsHash },
  });
}
