// Calibrates the DP-SGD noise to a target ε.

import { noiseFor } from '../../common/schemas/dp/calibrate-noise.ts';
import type { NoisySteps } from './mechanism.ts';
import { privacyLossEpsilon } from './privacy-loss.ts';

type Training = { readonly sampleRate: number; readonly steps: number };

/** Returns the smallest noise multiplier, with the sampling settings, that keeps the training within (ε, δ). */
export function planNoise({ sampleRate, steps }: Training, epsilon: number, delta: number): NoisySteps {
  const withNoise = (noiseMultiplier: number): NoisySteps => ({ noiseMultiplier, sampleRate, steps });
  return withNoise(noiseFor(epsilon, (noise) => privacyLossEpsilon([withNoise(noise)], delta)));
}
