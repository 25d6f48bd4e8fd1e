// Calibrates the DP-SGD noise to a target ε.

import { noiseFor } from '../../common/schemas/dp/calibrate-noise.ts';
import { fallbackDelta } from '../../common/schemas/dp/dp-plan.ts';
import type { NoisySteps } from './mechanism.ts';
import { privacyLossEpsilon } from './privacy-loss.ts';

type Training = { readonly sampleRate: number; readonly steps: number };

/** Returns the default δ: at most `fallbackDelta`, and at most 1 / (10 · people), rounded down to a power of ten. */
export function deltaFor(people: number): number {
  return Math.min(fallbackDelta, 10 ** -Math.ceil(Math.log10(10 * people)));
}

/** Returns the smallest noise multiplier, with the sampling settings, that keeps the training within (ε, δ). */
export function planNoise({ sampleRate, steps }: Training, epsilon: number, delta: number): NoisySteps {
  const withNoise = (noiseMultiplier: number): NoisySteps => ({ noiseMultiplier, sampleRate, steps });
  return withNoise(noiseFor(epsilon, (noise) => privacyLossEpsilon([withNoise(noise)], delta)));
}
