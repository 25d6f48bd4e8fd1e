// Reads the flags that tell `serve` and `join` where to get attestation evidence for their machine.

import { Failure } from '../../../common/base/failure.ts';
import { encodeEvidence } from '../../../security/channel/evidence-message.ts';
import type { HospitalProcessOptions } from '../../../workflows/host/hospital-host.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { defaultTpm, defaultTsmFolder, type ProviderOptions } from '../../../federation/server/evidence/provider.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText, textList } from '../read-flags.ts';

export const providerOptionsOf = (given: GivenFlags): ProviderOptions => ({
  tsmFolder: defaultTsmFolder,
  tpm: optionalText(given, 'tpm') ?? defaultTpm,
  collateralFiles: textList(given, 'collateral'),
  nsmHelper: optionalText(given, 'nsmHelper'),
});

/**
 * Returns the option with which a hospital's relay produces attestation evidence for its machine. The result is empty if the study does not
 * attest hospitals.
 * @throws Failure machine-refused, option-invalid.
 */
export async function hospitalEvidence(
  { attestsHospitals }: StudyTerms,
  given: GivenFlags,
): Promise<Pick<HospitalProcessOptions, 'makeEvidence'>> {
  const name = optionalText(given, 'evidence');
  if (attestsHospitals === undefined) {
    if (name === null) return {};
    throw new Failure('option-invalid', 'This study does not require hospitals to be attested. Remove --evidence.');
  }
  if (name !== 'tpm' && name !== 'tsm')
    throw new Failure(
      'machine-refused',
      'This study requires each hospital’s machine to pass attestation. Join from Cloister’s measured image with --evidence tpm or tsm (see docs/server.md). No data was read or sent.',
    );
  const { openProvider } = await import('../../../federation/server/evidence/open-provider.ts');
  const provider = await openProvider(name, providerOptionsOf(given));
  return { makeEvidence: async (reportData) => encodeEvidence(await provider.make(reportData)) };
}
