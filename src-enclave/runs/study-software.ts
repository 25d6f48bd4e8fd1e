// Which software a hospital has approved for the server of a study, and whether the policy in force accepts other software. A
// study that began here without such an approval keeps its rule: its office's signature is enough.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { acceptedSoftware, describePolicy, isNewerPolicy, PolicyFileError } from '../attestation/policy-file.ts';
import { isWithin, softwareDigest, softwareOfPolicy, softwareSchema } from '../attestation/policy-software.ts';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { Failure, orFail, whileDoing } from '../base/failure.ts';
import { readTextIfThere } from '../base/read-if-there.ts';
import { ownRelease, type Release } from '../base/release.ts';
import type { CheckedInvitation } from '../channel/invitation.ts';
import { readRenewal } from '../channel/policy-renewal.ts';
import type { StudySoftware } from '../protocol/study/study-record.ts';

/** The newest policy that the office has sent through the server. */
export const renewalFile = 'policy-renewal.json';
const approvalFile = 'approved-software.json';

type Invited = Pick<CheckedInvitation, 'invitation' | 'officeKey'>;

/** The invitation's, or a newer one that the same office has signed since. */
export function newestPolicy({ invitation: { terms, policy }, officeKey }: Invited, renewal: string | null): string {
  const text = renewal === null ? null : readRenewal(Buffer.from(renewal), terms.id, officeKey);
  return text !== null && isNewerPolicy(text, policy) ? text : policy;
}

const policyIn = async (folder: string, invited: Invited): Promise<Buffer> =>
  Buffer.from(newestPolicy(invited, await readTextIfThere(join(folder, renewalFile))));

async function isApproved(folder: string, policy: Uint8Array): Promise<boolean> {
  const text = await readTextIfThere(join(folder, approvalFile));
  if (text === null) return true;
  const damaged = `${approvalFile} of this study is damaged. Restore it from a backup.`;
  const approved = orFail('study-invalid', damaged, () => softwareSchema.parse(JSON.parse(text)));
  return isWithin(softwareOfPolicy(policy), approved);
}

let own: Release | undefined;

/** Null on Flower, whose server proves nothing, and for a policy that cannot be read: the check of the server says why. */
export async function softwareOfStudy(folder: string, invited: Invited): Promise<StudySoftware | null> {
  if (invited.invitation.terms.flower !== undefined) return null;
  try {
    const policy = await policyIn(folder, invited);
    const { releases, hasUnnamed } = acceptedSoftware(policy);
    return {
      releases: releases.map((release) => ({ ...release, isOwn: release.digest === (own ??= ownRelease()).digest })),
      hasUnnamed,
      isSimulated: describePolicy(policy).policy.allowSimulated === true,
      digest: softwareDigest(softwareOfPolicy(policy)),
      isApproved: await isApproved(folder, policy),
    };
  } catch (error) {
    if (error instanceof PolicyFileError) return null;
    throw error;
  }
}

/** @param digest Of what a person was shown. @throws Failure not-approved where the policy has changed since. */
export async function approveSoftware(folder: string, invited: Invited, digest: string): Promise<void> {
  const software = softwareOfPolicy(await policyIn(folder, invited));
  if (softwareDigest(software) !== digest)
    throw new Failure('not-approved', 'The study accepts other software than was shown. Read it again.');
  await whileDoing('keeping the approval', mkdir(folder, { recursive: true, mode: 0o700 }), 'approve again');
  await writeFileAtomically(join(folder, approvalFile), `${JSON.stringify(software, null, 2)}\n`, 0o600);
}

/** Before each connection. @throws Failure software-not-approved. */
export async function expectSoftwareApproved(folder: string, policy: string): Promise<void> {
  // One that cannot be read accepts no server.
  const isAllowed = await isApproved(folder, Buffer.from(policy)).catch((error: unknown) => {
    if (error instanceof PolicyFileError) return true;
    throw error;
  });
  if (isAllowed) return;
  throw new Failure(
    'software-not-approved',
    'The study office now accepts other software on the server than this hospital approved. Nothing was sent to it. Give the same command again to see it.',
  );
}
