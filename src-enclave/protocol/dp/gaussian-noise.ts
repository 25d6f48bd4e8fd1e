// The exact ε of Gaussian noise on sums in which everybody takes part (Balle and Wang, arXiv 1805.06530, theorem 8).

import { noiseFor } from './noise-for.ts';
import { logNormalTail, normalTail } from './normal-tail.ts';

/** @param signal Most that one person changes the sum by, in deviations of the noise. */
export function gaussianDelta(epsilon: number, signal: number): number {
  const place = epsilon / signal;
  return normalTail(place - signal / 2) - Math.exp(epsilon + logNormalTail(place + signal / 2));
}

/** The noise multiplier of one sum over everybody that has this ε. */
export function gaussianNoise(epsilon: number, delta: number): number {
  return noiseFor(epsilon, (deviation) => gaussianEpsilon(1 / deviation, delta));
}

/** As rightGuesses (privacy-loss.ts), of one noisy sum over everybody; many steps over some of them come near it. */
export function usualGuesses(epsilon: number, delta: number): number {
  const noise = gaussianNoise(epsilon, delta);
  return (1 + gaussianDelta(0, 1 / noise)) / 2;
}

/** Steps add up like one whose `signal` is the root of the sum of their squares. */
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
 * About the ε of somebody whom two hospitals take for two people.
 * @param isOneSum Both parts are under one noise, and add up; else each has its own, as two steps have.
 */
export function epsilonInTwo(epsilon: number, delta: number, isOneSum: boolean): number {
  const noise = gaussianNoise(epsilon, delta);
  return gaussianEpsilon((isOneSum ? 2 : Math.SQRT2) / noise, delta);
}
