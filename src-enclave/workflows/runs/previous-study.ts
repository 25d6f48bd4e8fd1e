// Finds a consortium's last study on this computer, with which the terms of a new one are compared. A consortium is the set of studies
// that are signed with the same office key.

import { readdir } from 'node:fs/promises';
import { dataFolders } from '../../common/base/data-root.ts';
import { asFailure, Failure, hasCode } from '../../common/base/failure.ts';
import { studyIdSchema, type PreviousStudy } from '../../common/schemas/study/study-record.ts';
import type { CheckedInvitation } from '../../security/channel/invitation.ts';
import { StudyFolder } from './study-folder.ts';
import { softwareOfStudy } from './study-software.ts';

export type ApprovedStudy = { readonly folder: StudyFolder; readonly termsHash: string; readonly atMs: number };

/** A damaged study must not keep a hospital from reading new terms. The comparison names the study that it used instead. */
function skipDamaged(error: unknown): null {
  if (error instanceof Failure) return null;
  throw error;
}

/** Returns the studies that have an approval, the most recently approved first. */
export async function approvedStudies(dataRoot: string): Promise<ApprovedStudy[]> {
  const entries = await readdir(dataFolders(dataRoot).studies, { withFileTypes: true }).catch((error: unknown) => {
    if (hasCode(error, 'ENOENT')) return [];
    throw asFailure(error, 'reading the studies', 'try again');
  });
  const approved = [];
  for (const entry of entries) {
    if (entry.isFile() || !studyIdSchema.safeParse(entry.name).success) continue;
    const folder = StudyFolder.of(dataRoot, entry.name);
    const agreement = await folder.agreement().catch(skipDamaged);
    if (agreement !== null) approved.push({ folder, termsHash: agreement.termsHash, atMs: agreement.atMs });
  }
  return approved.toSorted((left, right) => right.atMs - left.atMs);
}

/**
 * Returns the other study of the same office key and hospital that was approved last, or null if there is none. If the hospital has
 * approved this study too, only earlier approvals count.
 */
export async function previousStudy(
  approved: readonly ApprovedStudy[],
  checked: CheckedInvitation,
): Promise<PreviousStudy | null> {
  const ownMs = approved.find(({ termsHash }) => termsHash === checked.termsHash)?.atMs ?? Infinity;
  for (const { folder, termsHash, atMs } of approved) {
    if (termsHash === checked.termsHash || atMs > ownMs) continue;
    const earlier = await folder.invitation().catch(skipDamaged);
    if (earlier?.termsHash !== termsHash || earlier.officeKey !== checked.officeKey) continue;
    const { terms, hospital, validates } = earlier.invitation;
    if (hospital !== checked.invitation.hospital) continue;
    const software = await softwareOfStudy(folder.path, earlier).catch(skipDamaged);
    return { terms, ...(validates && { validates }), ...(software && { software }) };
  }
  return null;
}
