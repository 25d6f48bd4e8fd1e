// Where the terms ask for it, a hospital's machine proves what it runs, as the server's does, by the policy's rules for hospitals.

import { bindingFor } from '../attestation/connection-binding.ts';
import { AttestationError, permit } from '../attestation/errors.ts';
import { verifyEvidenceFile } from '../attestation/evidence-file.ts';
import { acceptPolicy, hospitalRules, PolicyFileError } from '../attestation/policy-file.ts';
import { Failure } from '../base/failure.ts';
import { decodeEvidence } from '../channel/evidence-message.ts';

/**
 * @param message As the hospital's claim has it.
 * @throws Failure machine-refused, whose cause says why; ChannelError message-malformed.
 */
export function expectAttestedHospital(
  message: string | undefined,
  reportData: Uint8Array,
  policyBytes: Uint8Array,
  atMs: number,
): void {
  const refused = (cause?: Error): Failure =>
    new Failure('machine-refused', 'The machine of this hospital has not proved that it runs accepted software.', {
      cause,
    });
  const policy = hospitalRules(policyBytes);
  if (message === undefined || policy === null) throw refused();
  const { kind, ...files } = decodeEvidence(Buffer.from(message));
  try {
    acceptPolicy(policyBytes, { trust: null, atMs, lastVersion: 0 });
    const binding = bindingFor(kind, reportData, reportData.subarray(0, 32));
    const proved = verifyEvidenceFile(kind, files, { atMs, binding, policy });
    permit(proved.class !== 'simulated', 'simulated-not-allowed');
    // Rules for one kind of machine are silent on the others.
    permit(
      proved.checks.some(({ id, verdict }) => id === 'software' && verdict === 'proved'),
      'measurement-not-allowed',
    );
  } catch (error) {
    throw error instanceof AttestationError || error instanceof PolicyFileError ? refused(error) : error;
  }
}
