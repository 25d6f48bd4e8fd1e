// The upper tail of the standard normal distribution, with a small relative error however small the tail is. Privacy accountants need this
// precision, which computing 1 minus the CDF would lose.

/** The largest x for which the series φ(x)·x·(1 + x²/3 + x⁴/15 + …) for P(0 < Z < x) is used (Abramowitz & Stegun 26.2.11). */
const largestForSeries = 2;

const density = (x: number): number => Math.exp((-x * x) / 2) / Math.sqrt(2 * Math.PI);

/** Returns the Mills ratio P(Z > x) / φ(x), evaluating its continued fraction from the inside out (Abramowitz & Stegun 26.2.14). */
function millsRatio(x: number): number {
  let fraction = x;
  for (let n = Math.ceil(20 + 320 / (x * x)); n >= 1; n--) fraction = x + n / fraction;
  return 1 / fraction;
}

/** Returns P(Z > x) for a standard normal Z. */
export function normalTail(x: number): number {
  if (x < 0) return 1 - normalTail(-x);
  if (x > largestForSeries) return density(x) * millsRatio(x);
  let [term, sum] = [x, x];
  for (let n = 3; term > 1e-17 * sum; n += 2) {
    term *= (x * x) / n;
    sum += term;
  }
  return 0.5 - density(x) * sum;
}

/** Returns log P(Z > x), even where the probability itself would underflow. */
export function logNormalTail(x: number): number {
  if (x <= largestForSeries) return Math.log(normalTail(x));
  return (-x * x) / 2 - 0.5 * Math.log(2 * Math.PI) + Math.log(millsRatio(x));
}
