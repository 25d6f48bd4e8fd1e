// Makes a new study a further one of a consortium. It keeps the earlier study's office key, so the hospitals keep knowing each other.

import { randomBytes } from 'node:crypto';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { OfficeFolder } from '../../federation/server/office-folder.ts';
import { addsNoSoftware } from '../../security/attestation/policy-software.ts';
import type { StudyChoices } from './create-study.ts';
import { sentence, type Sentence } from '../../common/i18n/message.ts';
import { wouldConflict } from '../../common/schemas/study/exact-sums.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';

/**
 * @param isSubmitted True if the study runs on the earlier one's server.
 * @throws Failure option-invalid.
 */
export function furtherChoices(choices: StudyChoices, earlier: OfficeFolder, isSubmitted: boolean): StudyChoices {
  const { flower, isSimulated, unattested } = earlier.terms;
  if (flower ?? choices.flower) throw failureFor('option-invalid', 'consortiumOnFlower');
  if (choices.isSimulated !== isSimulated) throw failureFor('option-invalid', 'consortiumMixed');
  if (isSubmitted && (choices.unattested === undefined) !== (unattested === undefined))
    throw failureFor('option-invalid', 'consortiumOtherKind');
  const consortium = { nonce: randomBytes(32).toString('hex'), ...(isSubmitted && { isSubmitted }) };
  return { ...choices, consortium, earlier };
}

/**
 * Returns the address and the policy of the earlier study's server.
 * @param newerPolicy Replaces its policy, which may have expired.
 * @throws Failure option-invalid, policy-refused.
 */
export function serverOfConsortium({ server, policy }: OfficeFolder, newerPolicy: string | null) {
  if (server === null || policy === null) throw failureFor('option-invalid', 'consortiumWithoutServer');
  if (newerPolicy !== null && !addsNoSoftware(newerPolicy, policy))
    throw failureFor('policy-refused', 'consortiumOtherSoftware');
  return { server, policy: newerPolicy ?? policy };
}

type Flags = Readonly<Record<string, unknown>>;

/** The options that ask for counts. */
export const countOptions = [
  'feasibility',
  'results',
  'compareAlone',
  'jsonFields',
  'subgroups',
  'validators',
] as const;

/**
 * Plans a further study on the same patients. If its hospitals differ from the earlier study's, they would refuse exact sums, so it omits
 * the linear stage, and the counts unless the flags ask for them. `notes` says so.
 * @param earlier Undefined if no earlier study has the same patients.
 * @throws Failure option-invalid if the study needs the linear stage, and whatever `plan` throws.
 */
export async function planOnSamePatients<Planned extends { readonly choices: StudyChoices }>(
  earlier: StudyTerms | undefined,
  flags: Flags,
  plan: (flags: Flags, omitsLinearStage: boolean) => Promise<Planned>,
): Promise<Planned & { readonly notes: readonly Sentence[] }> {
  const usual = await plan(flags, false);
  const { hospitals, recipe, counts } = usual.choices;
  if (earlier === undefined || !wouldConflict(earlier.hospitals, hospitals)) return { ...usual, notes: [] };
  const omitsStage = recipe.federation?.linear !== undefined && counts?.given === undefined;
  if (omitsStage && (recipe.form ?? recipe.targetSensitivity) !== undefined)
    throw failureFor('option-invalid', 'afterNeedsLinearStage');
  const keepsCounts = [...countOptions, 'validate'].some((name) => flags[name] !== undefined);
  const omitsResults = counts !== undefined && !keepsCounts;
  const parts = [
    ...(omitsStage ? [sentence('continuation.linearStage')] : []),
    ...(omitsResults ? [sentence('continuation.results')] : []),
  ];
  const atRisk = counts !== undefined && keepsCounts ? [sentence('continuation.countsAtRisk')] : [];
  if (parts.length === 0) return { ...usual, notes: atRisk };
  const planned = await plan({ ...flags, ...(omitsResults && { results: 'none' }) }, omitsStage);
  return { ...planned, notes: [sentence('continuation.omitted', { parts }), ...atRisk] };
}
