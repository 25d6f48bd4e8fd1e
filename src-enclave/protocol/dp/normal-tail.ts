// The upper tail of the standard normal distribution, accurate relative to itself however small it is: what accountants need,
// and what 1 minus the distribution loses.

/** Of φ(x)·x·(1 + x²/3 + x⁴/15 + …), which is the probability between 0 and x (Abramowitz & Stegun 26.2.11). */
const largestForSeries = 2;

const density = (x: number): number => Math.exp((-x * x) / 2) / Math.sqrt(2 * Math.PI);

/** P(Z > x) / φ(x), by its continued fraction from the inside out (Abramowitz & Stegun 26.2.14). */
function millsRatio(x: number): number {
  let fraction = x;
  for (let n = Math.ceil(20 + 320 / (x * x)); n >= 1; n--) fraction = x + n / fraction;
  return 1 / fraction;
}

/** P(Z > x). */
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

/** Its logarithm, also where the tail itself is too small for a number. */
export function logNormalTail(x: number): number {
  if (x <= largestForSeries) return Math.log(normalTail(x));
  return (-x * x) / 2 - 0.5 * Math.log(2 * Math.PI) + Math.log(millsRatio(x));
}
