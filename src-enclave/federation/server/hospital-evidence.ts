// Verifies a hospital's attestation evidence against the policy's rules for hospitals, in studies whose terms require that.

import { bindingFor } from '../../security/attestation/connection-binding.ts';
import { AttestationError, permit } from '../../security/attestation/errors.ts';
import { verifyEvidenceFile } from '../../security/attestation/evidence-file.ts';
import { acceptPolicy, hospitalRules, PolicyFileError } from '../../security/attestation/policy-file.ts';
import { Failure } from '../../common/base/failure.ts';
import { decodeEvidence } from '../../security/channel/evidence-message.ts';

/**
 * @param message The evidence message from the hospital's claim.
 * @throws Failure machine-refused, with the reason as its cause; ChannelError message-malformed.
 */
export function expectAttestedHospital(
  message: string | undefined,
  reportData: Uint8Array,
  policyBytes: Uint8Array,
  atMs: number,
): void {
  const refused = (cause?: Error): Failure =>
    new Failure('machine-refused', 'This hospital’s machine did not pass attestation.', {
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
    // Rules for one kind of hardware say nothing about other kinds, so require that the software check actually passed.
    permit(
      proved.checks.some(({ id, verdict }) => id === 'software' && verdict === 'proved'),
      'measurement-not-allowed',
    );
  } catch (error) {
    throw error instanceof AttestationError || error instanceof PolicyFileError ? refused(error) : error;
  }
}
