// The DP-SGD settings of one site, and what they mean for its trainer and for the privacy account of its dataset.

import type { DistributedDpSgd } from '../participants/secure-fedsgd-participant.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import type { DpSgdOptions } from '../../ml/training/dp/dp-sgd.ts';

/**
 * One hospital's DP-SGD settings. `steps` covers all rounds, `party` identifies the hospital in the privacy account, and `sharesPeople` is
 * true if one person may be in the rows of several hospitals.
 */
export type SiteNoise = Omit<DistributedDpSgd, 'journal'> & Pick<PrivacySpend, 'party' | 'sharesPeople'>;

/** Returns the entry for the privacy account after `steps` DP-SGD steps. */
export function privacySpent(noise: Omit<SiteNoise, 'clipNorm' | 'key'>, steps: number): PrivacySpend {
  const { noiseMultiplier, sampleRate, steps: planned, party, sharesPeople } = noise;
  return { noiseMultiplier, sampleRate, steps, planned, party, sharesPeople };
}

/** Returns the options of a trainer that takes `steps` of the planned DP-SGD steps. */
export async function dpSgdOptions(noise: SiteNoise, steps: number): Promise<DpSgdOptions> {
  const { noiseMultiplier, sampleRate, clipNorm, fixedLabel, sharedDirection } = noise;
  return { noiseMultiplier, sampleRate, steps, clipNorm, fixedLabel, sharedDirection, key: await noise.key() };
}
