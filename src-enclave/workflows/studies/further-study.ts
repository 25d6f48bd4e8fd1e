// Makes a new study a further one of a consortium. It keeps the earlier study's office key, so the hospitals keep knowing each other.

import { randomBytes } from 'node:crypto';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { OfficeFolder } from '../../federation/server/office-folder.ts';
import { addsNoSoftware } from '../../security/attestation/policy-software.ts';
import type { StudyChoices } from './create-study.ts';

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
