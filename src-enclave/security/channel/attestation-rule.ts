// Reads the rule with which a hospital's IT department forbids studies whose server is not attested. It is set in the same way as the rule
// for confinement (docs/deploy.md).

import { adminRuleFile, readAdminRule } from '../../common/base/admin-rule.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { lacksEvidence } from '../../common/schemas/study/unattested.ts';

/** True if this computer may join only studies with an attested server. Any word other than `optional` has this effect. */
export function isAttestationRequired(file = adminRuleFile('attestation')): boolean {
  const rule = readAdminRule(file, 'CLOISTER_ATTESTATION', 'optional');
  return rule !== '' && rule.trim().toLowerCase() !== 'optional';
}

type Server = Pick<StudyTerms, 'isSimulated' | 'unattested' | 'flower'>;

/** True if the rule forbids this study. It applies to every server that is not attested, including Flower's and a simulated one. */
export const isServerForbidden = (terms: Server): boolean =>
  (terms.isSimulated || lacksEvidence(terms)) && isAttestationRequired();

/** @throws Failure attestation-required. */
export function expectServerAllowed(terms: Server): void {
  if (!isServerForbidden(terms)) return;
  throw failureFor('attestation-required', 'attestedServerRequired');
}
