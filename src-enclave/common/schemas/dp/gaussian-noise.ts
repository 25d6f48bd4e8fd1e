// The exact privacy of the Gaussian mechanism on sums without subsampling (Balle and Wang, arXiv 1805.06530, theorem 8).

import { noiseFor } from './calibrate-noise.ts';
import { logNormalTail, normalTail } from './normal-tail.ts';

/**
 * Returns the Gaussian mechanism's δ at this ε.
 * @param signal The sensitivity (the most that one person can change the sum) divided by the noise's standard deviation.
 */
export function gaussianDelta(epsilon: number, signal: number): number {
  const place = epsilon / signal;
  return normalTail(place - signal / 2) - Math.exp(epsilon + logNormalTail(place + signal / 2));
}

/** Returns the noise multiplier that gives this (ε, δ) for a single sum over everybody. */
export function gaussianNoise(epsilon: number, delta: number): number {
  return noiseFor(epsilon, (deviation) => gaussianEpsilon(1 / deviation, delta));
}

/**
 * Returns the best membership attack's accuracy, like `rightGuesses` in privacy/privacy-loss.ts, for a single Gaussian mechanism with this
 * (ε, δ). It approximates the value for many subsampled steps.
 */
export function gaussianAttackAccuracy(epsilon: number, delta: number): number {
  const noise = gaussianNoise(epsilon, delta);
  return (1 + gaussianDelta(0, 1 / noise)) / 2;
}

/**
 * Returns the Gaussian mechanism's ε at this δ. Several steps compose like one step whose `signal` is the root of the sum of their squared
 * signals.
 */
export function gaussianEpsilon(signal: number, delta: number): number {
  if (gaussianDelta(0, signal) <= delta) return 0;
  let [low, high] = [0, 1];
  while (gaussianDelta(high, signal) > delta) high *= 2;
  for (let i = 0; i < 60 && high - low > 1e-13 * high; i++) {
    const middle = (low + high) / 2;
    if (gaussianDelta(middle, signal) > delta) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * Returns the approximate ε for a person who is in the data of two hospitals and so counts as two people.
 * @param isOneSum True if both contributions go into one noisy sum, which doubles the sensitivity. If false, each has its own noise and
 * they compose like two steps.
 */
export function epsilonInTwoHospitals(epsilon: number, delta: number, isOneSum: boolean): number {
  const noise = gaussianNoise(epsilon, delta);
  return gaussianEpsilon((isOneSum ? 2 : Math.SQRT2) / noise, delta);
}
