// Finds the noise multiplier that achieves a target ε.

const [minNoise, maxNoise] = [0.05, 1e5];
const precision = 1e-6;

/**
 * Returns the smallest noise multiplier whose ε does not exceed `wanted`, to a relative precision of 1e-6.
 * @param epsilonOf Returns the ε of a noise multiplier. It must decrease as the noise grows.
 * @throws RangeError if no noise multiplier in the search range achieves so small an ε.
 */
export function noiseFor(wanted: number, epsilonOf: (noiseMultiplier: number) => number): number {
  if (!(wanted > 0)) throw new RangeError(`the target epsilon must be positive, got ${wanted}`);
  /** The log ratio of the achieved ε to the target, which is positive if there is too little noise. */
  const excess = (logNoise: number): number => Math.log(Math.max(1e-12, epsilonOf(Math.exp(logNoise))) / wanted);
  let low = 0;
  let high = 0;
  let above = excess(0);
  let below = above;
  while (above <= 0) {
    if (Math.exp(low) < minNoise) return Math.exp(low);
    [high, below] = [low, above];
    low -= 0.5;
    above = excess(low);
  }
  while (below > 0) {
    if (Math.exp(high) > maxNoise) throw new RangeError(`no noise multiplier achieves an epsilon of ${wanted}`);
    [low, above] = [high, below];
    high += 0.5;
    below = excess(high);
  }
  // Find the root by regula falsi, with the Illinois correction so that both ends of the bracket move.
  for (let last = 0; high - low > precision;) {
    // The accountant returns an infinite ε for very little noise, which cannot be interpolated.
    const cut = above === Infinity ? (low + high) / 2 : (high * above - low * below) / (above - below);
    const middle = Math.min(high - precision / 2, Math.max(low + precision / 2, cut));
    const value = excess(middle);
    if (value > 0) {
      [low, above] = [middle, value];
      if (last > 0) below /= 2;
      last = 1;
    } else {
      [high, below] = [middle, value];
      if (last < 0) above /= 2;
      last = -1;
    }
  }
  return Math.exp(high);
}
