// Records which server software a hospital has approved for a study, and checks whether the current policy accepts anything beyond it. For
// a study that began without such an approval, the study office's signature on the policy is sufficient.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  acceptedSoftware,
  describePolicy,
  isNewerPolicy,
  PolicyFileError,
} from '../../security/attestation/policy-file.ts';
import {
  isWithin,
  softwareDigest,
  softwareOfPolicy,
  softwareSchema,
  weakestServer,
} from '../../security/attestation/policy-software.ts';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail, whileDoing } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { ownRelease, type Release } from '../../common/base/release.ts';
import type { CheckedInvitation } from '../../security/channel/invitation.ts';
import { readRenewal } from '../../security/channel/policy-renewal.ts';
import type { StudySoftware } from '../../common/schemas/study/study-record.ts';
import { lacksEvidence } from '../../common/schemas/study/unattested.ts';

/** The file that holds the newest policy that the study office has sent through the server. */
export const renewalFile = 'policy-renewal.json';
const approvalFile = 'approved-software.json';

type Invited = Pick<CheckedInvitation, 'invitation' | 'officeKey'>;

/** Returns the invitation's policy, or a newer one if the same study office has signed it. */
export function newestPolicy({ invitation: { terms, policy }, officeKey }: Invited, renewal: string | null): string {
  const text = renewal === null ? null : readRenewal(Buffer.from(renewal), terms.id, officeKey);
  return text !== null && isNewerPolicy(text, policy) ? text : policy;
}

const policyIn = async (folder: string, invited: Invited): Promise<Buffer> =>
  Buffer.from(newestPolicy(invited, await readTextIfThere(join(folder, renewalFile))));

async function isApproved(folder: string, policy: Uint8Array): Promise<boolean> {
  const text = await readTextIfThere(join(folder, approvalFile));
  if (text === null) return true;
  const damaged = failureMessage('softwareApprovalDamaged', { file: approvalFile });
  const approved = orFail('study-invalid', damaged, () => softwareSchema.parse(JSON.parse(text)));
  return isWithin(softwareOfPolicy(policy), approved);
}

let own: Release | undefined;

/**
 * Describes the software that the current policy accepts. Returns null for a study whose server is not attested, and for an
 * unreadable policy, which the server's attestation check then reports.
 */
export async function softwareOfStudy(folder: string, invited: Invited): Promise<StudySoftware | null> {
  if (lacksEvidence(invited.invitation.terms)) return null;
  try {
    const policy = await policyIn(folder, invited);
    const { releases, hasUnnamed } = acceptedSoftware(policy);
    const software = softwareOfPolicy(policy);
    return {
      releases: releases.map((release) => ({ ...release, isOwn: release.digest === (own ??= ownRelease()).digest })),
      hasUnnamed,
      server: weakestServer(software),
      isSimulated: describePolicy(policy).policy.allowSimulated === true,
      digest: softwareDigest(software),
      isApproved: await isApproved(folder, policy),
    };
  } catch (error) {
    if (error instanceof PolicyFileError) return null;
    throw error;
  }
}

/**
 * Stores the hospital's approval.
 * @param digest The digest of the software list that the user was shown.
 * @throws Failure not-approved if the policy has changed since then.
 */
export async function approveSoftware(folder: string, invited: Invited, digest: string): Promise<void> {
  const software = softwareOfPolicy(await policyIn(folder, invited));
  if (softwareDigest(software) !== digest) throw failureFor('not-approved', 'softwareChanged');
  await whileDoing('saving the approval', mkdir(folder, { recursive: true, mode: 0o700 }), 'approve again');
  await writeFileAtomically(join(folder, approvalFile), `${JSON.stringify(software, null, 2)}\n`, 0o600);
}

/** Checks before each connection that the policy accepts only approved software. @throws Failure software-not-approved. */
export async function expectSoftwareApproved(folder: string, policy: string): Promise<void> {
  // An unreadable policy is not rejected here. That is safe, because no server can pass attestation under it.
  const isAllowed = await isApproved(folder, Buffer.from(policy)).catch((error: unknown) => {
    if (error instanceof PolicyFileError) return true;
    throw error;
  });
  if (isAllowed) return;
  throw failureFor('software-not-approved', 'softwareNotApproved');
}
