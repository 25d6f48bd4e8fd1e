// From a wanted ε to the noise of a training.

import { noiseFor } from '../protocol/dp/noise-for.ts';
import { usualDelta } from '../protocol/dp/dp-plan.ts';
import type { NoisySteps } from './mechanism.ts';
import { privacyLossEpsilon } from './privacy-loss.ts';

type Training = { readonly sampleRate: number; readonly steps: number };

/** Below one in ten of the people: what may happen to one of them by bad luck. */
export function deltaFor(people: number): number {
  return Math.min(usualDelta, 10 ** -Math.ceil(Math.log10(10 * people)));
}

/** The least noise with which a training of so many steps stays within ε and δ. */
export function planNoise({ sampleRate, steps }: Training, epsilon: number, delta: number): NoisySteps {
  const withNoise = (noiseMultiplier: number): NoisySteps => ({ noiseMultiplier, sampleRate, steps });
  return withNoise(noiseFor(epsilon, (noise) => privacyLossEpsilon([withNoise(noise)], delta)));
}
