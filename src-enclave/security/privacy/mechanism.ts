// Describes the mechanism that the privacy accountants analyse: the subsampled Gaussian mechanism. Each step adds Gaussian noise to a sum
// over a random sample of people.

/** A sequence of DP-SGD steps with the same settings. Two datasets are neighbours if one has exactly one more person than the other. */
export type NoisySteps = {
  /** The noise's standard deviation as a multiple of the sensitivity, which is the most that one person can change the sum by. */
  readonly noiseMultiplier: number;
  /** The probability that a person is included in a step, independently of the others (Poisson sampling). */
  readonly sampleRate: number;
  readonly steps: number;
};

/** @throws RangeError if a parameter is out of range. */
export function expectNoisySteps({ noiseMultiplier, sampleRate, steps }: NoisySteps): void {
  if (!(noiseMultiplier > 0 && noiseMultiplier < Infinity))
    throw new RangeError(`noiseMultiplier must be positive and finite, got ${noiseMultiplier}`);
  if (!(sampleRate > 0 && sampleRate <= 1)) throw new RangeError(`sampleRate must be in (0, 1], got ${sampleRate}`);
  if (!Number.isSafeInteger(steps) || steps < 0)
    throw new RangeError(`steps must be a non-negative integer, got ${steps}`);
}

export function expectDelta(delta: number): void {
  if (!(delta > 0 && delta < 1)) throw new RangeError(`delta must be between 0 and 1, got ${delta}`);
}
