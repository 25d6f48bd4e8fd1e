// Computes the 95% confidence intervals that the app, the report and the terminal show. It avoids the normal (Wald) approximation, which
// gives "± 0" when every prediction is right. It uses Wilson's interval for a proportion, Newcombe's for differences (Statistics in
// Medicine 17, 1998: method 10 on pages 873-890 for independent proportions, and method 10 on pages 2635-2650 for paired ones), and the
// exact Clopper-Pearson interval for the paired sign test.

export type Interval = { readonly low: number; readonly high: number };

/** A proportion between 0 and 1, and the number of rows that it was measured on. */
export type MeasuredShare = {
  readonly share: number;
  readonly examples: number;
  /** The factor by which several rows of one patient raise the variance. The default is 1. */
  readonly designEffect?: number | undefined;
};

export type Estimate = Interval & { readonly value: number };

/** The difference between two proportions, with its confidence interval. */
export type Difference = Interval & { readonly difference: number };

/** The discordant pairs of two models tested on the same rows: how often only one was right. Means over models may be fractional. */
export type Pairs = { readonly onlyFirst: number; readonly onlySecond: number; readonly examples: number };

/** The 97.5% quantile of the standard normal distribution. */
export const z95 = 1.959964;

/** The minimum number of test rows for a verdict. With 50 rows and 50% accuracy, the interval is ±14 percentage points. */
export const minTestRowsForVerdict = 50;
export const areTooFewForVerdict = (testRows: number): boolean => testRows < minTestRowsForVerdict;

/** Predictions with at least this probability count as confident. */
export const confidentThreshold = 0.9;

/** Returns Wilson's score interval for a proportion. With no rows the interval is [0, 1]. */
export function intervalOf({ share, examples: rows, designEffect = 1 }: MeasuredShare): Interval {
  const examples = rows / designEffect;
  if (examples <= 0) return { low: 0, high: 1 };
  const weight = z95 ** 2 / examples;
  const middle = (share + weight / 2) / (1 + weight);
  const half = (z95 * Math.sqrt((share * (1 - share)) / examples + weight / (4 * examples))) / (1 + weight);
  // Make sure that a proportion of 0 or 1 lies within its interval despite rounding errors.
  return { low: Math.max(0, Math.min(share, middle - half)), high: Math.min(1, Math.max(share, middle + half)) };
}

/** Returns half the width of the 95% interval of an AUROC (Hanley and McNeil, Radiology 143, 1982, equation 1). */
export function aurocMargin(area: number, positives: number, negatives: number): number {
  const [two, both] = [area / (2 - area), (2 * area ** 2) / (1 + area)];
  const spread = area * (1 - area) + (positives - 1) * (two - area ** 2) + (negatives - 1) * (both - area ** 2);
  return z95 * Math.sqrt(spread / (positives * negatives));
}

/**
 * True if an AUROC is significantly above the chance level of 0.5.
 * @param positives The number of positive rows among all `examples`.
 */
export function isAurocAboveChance(area: number, positives: number, examples: number): boolean {
  const negatives = examples - positives;
  return positives >= 1 && negatives >= 1 && area - aurocMargin(area, positives, negatives) > 0.5;
}

/** Returns `first` minus `second` with an unpaired interval, for different rows or for the same rows without per-row results. */
export function differenceOf(first: MeasuredShare, second: MeasuredShare): Difference {
  return withCorrelation(first, second, 0);
}

/** Combines the intervals of two correlated estimates into one for their difference (MOVER; Zou and Donner, Statistics in Medicine 27, 2008). */
export function differenceBetween(first: Estimate, second: Estimate, correlation: number): Difference {
  const margin = (x: number, y: number): number => Math.sqrt(Math.max(0, x ** 2 - 2 * correlation * x * y + y ** 2));
  const difference = first.value - second.value;
  return {
    difference,
    low: Math.max(-1, difference - margin(first.value - first.low, second.high - second.value)),
    high: Math.min(1, difference + margin(first.high - first.value, second.value - second.low)),
  };
}

export const estimateOfShare = (measured: MeasuredShare): Estimate => ({
  value: measured.share,
  ...intervalOf(measured),
});

const withCorrelation = (first: MeasuredShare, second: MeasuredShare, correlation: number): Difference =>
  differenceBetween(estimateOfShare(first), estimateOfShare(second), correlation);

/**
 * Returns the first model's accuracy minus the second's on the same rows. The interval excludes 0 only if the exact sign test on the
 * discordant rows is significant too.
 * @param second The fraction of rows on which the second model was right.
 */
export function pairedDifference({ onlyFirst, onlySecond, examples }: Pairs, second: number): Difference {
  if (examples <= 0) return { difference: 0, low: -1, high: 1 };
  const difference = (onlyFirst - onlySecond) / examples;
  const first = second + difference;
  const both = Math.max(0, second * examples - onlySecond);
  const neither = Math.max(0, examples - both - onlyFirst - onlySecond);
  const spread = Math.sqrt(first * (1 - first) * second * (1 - second)) * examples ** 2;
  const product = both * neither - onlyFirst * onlySecond;
  // Method 10 applies a continuity correction if the product is positive.
  const corrected = product > 0 ? Math.max(0, product - examples / 2) : product;
  const correlation = spread > 0 ? corrected / spread : 0;
  const score = withCorrelation({ share: first, examples }, { share: second, examples }, correlation);
  const differing = onlyFirst + onlySecond;
  if (differing === 0) return { ...score, difference };
  const exact = exactIntervalOf(onlyFirst, differing);
  const fromExact = (share: number): number => ((2 * share - 1) * differing) / examples;
  return {
    difference,
    low: Math.min(score.low, fromExact(exact.low)),
    high: Math.max(score.high, fromExact(exact.high)),
  };
}

/** True if the interval of a difference excludes 0, so that the difference is significant. */
export const isSignificant = ({ low, high }: Interval): boolean => low > 0 || high < 0;

/** Returns the exact Clopper-Pearson interval for `right` successes in `all` trials. */
export function exactIntervalOf(right: number, all: number): Interval {
  return {
    low: right <= 0 ? 0 : quantileOfBeta(0.025, right, all - right + 1),
    high: right >= all ? 1 : quantileOfBeta(0.975, right + 1, all - right),
  };
}

/** Returns the one-sided 95% Clopper-Pearson upper bound on a proportion, given `seen` occurrences in `all` trials. */
export function proportionUpperBound(seen: number, all: number): number {
  return seen >= all ? 1 : quantileOfBeta(0.95, seen + 1, all - seen);
}

function quantileOfBeta(probability: number, a: number, b: number): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < 50; step++) {
    const middle = (low + high) / 2;
    if (incompleteBeta(middle, a, b) < probability) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** Computes the regularised incomplete beta function from its continued fraction (DLMF 8.17.22) by Lentz's method. */
function incompleteBeta(x: number, a: number, b: number): number {
  if (x <= 0) return 0;
  if (x >= 1) return 1;
  // The continued fraction converges quickly only below this point, so use the symmetry relation above it.
  if (x > (a + 1) / (a + b + 2)) return 1 - incompleteBeta(1 - x, b, a);
  const front = Math.exp(
    logGamma(a + b) - logGamma(a) - logGamma(b) + a * Math.log(x) + b * Math.log1p(-x) - Math.log(a),
  );
  const tiny = 1e-300;
  const away = (value: number): number => (Math.abs(value) < tiny ? tiny : value);
  let c = 1;
  let d = 1 / away(1 - ((a + b) * x) / (a + 1));
  let fraction = d;
  for (let m = 1; m <= 1000; m++) {
    const even = (m * (b - m) * x) / ((a + 2 * m - 1) * (a + 2 * m));
    d = 1 / away(1 + even * d);
    c = away(1 + even / c);
    fraction *= d * c;
    const odd = (-(a + m) * (a + b + m) * x) / ((a + 2 * m) * (a + 2 * m + 1));
    d = 1 / away(1 + odd * d);
    c = away(1 + odd / c);
    const change = d * c;
    fraction *= change;
    if (Math.abs(change - 1) < 1e-13) break;
  }
  return front * fraction;
}

/** Computes log Γ(x) by Stirling's series (DLMF 5.11.1), after shifting x up to where the series is accurate to twelve digits. */
function logGamma(x: number): number {
  let [raised, shift] = [x, 0];
  while (raised < 12) {
    shift += Math.log(raised);
    raised += 1;
  }
  const inverse = 1 / raised;
  const series = inverse * (1 / 12 - inverse ** 2 * (1 / 360 - inverse ** 2 * (1 / 1260 - inverse ** 2 / 1680)));
  return (raised - 0.5) * Math.log(raised) - raised + Math.log(2 * Math.PI) / 2 + series - shift;
}
