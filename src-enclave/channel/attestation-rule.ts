// Reads the rule with which a hospital's IT department forbids studies whose server is not attested. It is set in the same way as the rule
// for confinement (docs/deploying.md).

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure, hasCode } from '../base/failure.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import { lacksEvidence } from '../protocol/study/unattested.ts';

const ruleFile =
  process.platform === 'win32'
    ? join(process.env['ProgramData'] ?? String.raw`C:\ProgramData`, 'Cloister', 'attestation')
    : '/etc/cloister/attestation';

const isOptional = (word: string): boolean => word.trim().toLowerCase() === 'optional';

/**
 * True if this computer may join only studies with an attested server. If the administrator's file exists, it overrides
 * CLOISTER_ATTESTATION. Any word other than `optional` requires attestation, and so does a file that cannot be read.
 */
export function isAttestationRequired(file = ruleFile): boolean {
  try {
    return !isOptional(readFileSync(file, 'utf8'));
  } catch (error) {
    return !hasCode(error, 'ENOENT', 'ENOTDIR') || !isOptional(process.env['CLOISTER_ATTESTATION'] || 'optional');
  }
}

type Server = Pick<StudyTerms, 'isSimulated' | 'unattested' | 'flower'>;

/** True if the rule forbids this study. It applies to every server that is not attested, including Flower's and a simulated one. */
export const isServerForbidden = (terms: Server): boolean =>
  (terms.isSimulated || lacksEvidence(terms)) && isAttestationRequired();

/** @throws Failure attestation-required. */
export function expectServerAllowed(terms: Server): void {
  if (!isServerForbidden(terms)) return;
  throw new Failure(
    'attestation-required',
    'This study’s server is not attested, and your IT department allows only studies with an attested server on this computer. No data was read or sent.',
  );
}
