// How sure a number is that was measured on some rows: the one place where intervals are computed, for the app, the report and the
// terminal. All are 95% intervals. No normal approximation around the measured share: it gives "± 0" where all rows were right.
// Wilson's interval for a share; Newcombe's for differences (Statistics in Medicine 17, 1998: method 10 of pages 873-890 for two
// shares, method 10 of pages 2635-2650 for pairs); Clopper and Pearson's exact one for what a paired sign test decides.

export type Interval = { readonly low: number; readonly high: number };

/** A share of 1 that was measured on so many rows. */
export type MeasuredShare = { readonly share: number; readonly examples: number };

/** Of two shares, as a fraction of 1, with its interval. */
export type Difference = Interval & { readonly difference: number };

/** Rows that two models were both tried on, and of which only one was right. Means over several models may be fractions. */
export type Pairs = { readonly onlyFirst: number; readonly onlySecond: number; readonly examples: number };

/** 97.5% of a normal distribution lies below it. */
const z = 1.959964;

/** Fewer rows than this say too little for any verdict: of 50 right and wrong alike the interval is 14 points to either side. */
export const fewTestRows = 50;
export const areTooFewToTell = (testRows: number): boolean => testRows < fewTestRows;

/** Answers from this probability on are called sure. */
export const sureFrom = 0.9;

/** Wilson's score interval. Without rows anything is possible. */
export function intervalOf({ share, examples }: MeasuredShare): Interval {
  if (examples <= 0) return { low: 0, high: 1 };
  const weight = z ** 2 / examples;
  const middle = (share + weight / 2) / (1 + weight);
  const half = (z * Math.sqrt((share * (1 - share)) / examples + weight / (4 * examples))) / (1 + weight);
  // A share of 0 or 1 is in its interval, whatever rounding does.
  return { low: Math.max(0, Math.min(share, middle - half)), high: Math.min(1, Math.max(share, middle + half)) };
}

/**
 * Whether an area under the ROC curve is clearly more than the half that guessing gives (Hanley and McNeil, Radiology 143, 1982).
 * @param positives Rows with what is looked for, of all `examples`.
 */
export function isClearArea(area: number, positives: number, examples: number): boolean {
  const negatives = examples - positives;
  if (positives < 1 || negatives < 1) return false;
  const [two, both] = [area / (2 - area), (2 * area ** 2) / (1 + area)];
  const spread = area * (1 - area) + (positives - 1) * (two - area ** 2) + (negatives - 1) * (both - area ** 2);
  return area - z * Math.sqrt(spread / (positives * negatives)) > 0.5;
}

/** `first` minus `second`, measured on different rows, or on the same without knowing which were right. */
export function differenceOf(first: MeasuredShare, second: MeasuredShare): Difference {
  return withCorrelation(first, second, 0);
}

/** Both margins of a difference from those of its two shares, which move together by `correlation`. */
function withCorrelation(first: MeasuredShare, second: MeasuredShare, correlation: number): Difference {
  const [a, b] = [intervalOf(first), intervalOf(second)];
  const margin = (x: number, y: number): number => Math.sqrt(Math.max(0, x ** 2 - 2 * correlation * x * y + y ** 2));
  const difference = first.share - second.share;
  return {
    difference,
    low: Math.max(-1, difference - margin(first.share - a.low, b.high - second.share)),
    high: Math.min(1, difference + margin(a.high - first.share, second.share - b.low)),
  };
}

/**
 * The first model's share minus the second's on the same rows. The interval leaves 0 out only where the exact sign test of the rows
 * on which they differ finds the same.
 * @param second Share of the rows on which the second was right.
 */
export function pairedDifference({ onlyFirst, onlySecond, examples }: Pairs, second: number): Difference {
  if (examples <= 0) return { difference: 0, low: -1, high: 1 };
  const difference = (onlyFirst - onlySecond) / examples;
  const first = second + difference;
  const both = Math.max(0, second * examples - onlySecond);
  const neither = Math.max(0, examples - both - onlyFirst - onlySecond);
  const spread = Math.sqrt(first * (1 - first) * second * (1 - second)) * examples ** 2;
  const product = both * neither - onlyFirst * onlySecond;
  // Corrected for continuity where it is positive, as method 10 asks.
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

/** Whether an interval of a difference leaves out that there is none. */
export const isClear = ({ low, high }: Interval): boolean => low > 0 || high < 0;

/** Clopper and Pearson's interval of `right` of `all`. */
export function exactIntervalOf(right: number, all: number): Interval {
  return {
    low: right <= 0 ? 0 : quantileOfBeta(0.025, right, all - right + 1),
    high: right >= all ? 1 : quantileOfBeta(0.975, right + 1, all - right),
  };
}

/** The share at which so few of all would be seen once in twenty times (Clopper and Pearson, one-sided). */
export function largestShareOf(seen: number, all: number): number {
  return seen >= all ? 1 : quantileOfBeta(0.95, seen + 1, all - seen);
}

function quantileOfBeta(probability: number, a: number, b: number): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < 50; step++) {
    const middle = (low + high) / 2;
    if (shareOfBeta(middle, a, b) < probability) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** The regularised incomplete beta function, by its continued fraction (DLMF 8.17.22) in Lentz's form. */
function shareOfBeta(x: number, a: number, b: number): number {
  if (x <= 0) return 0;
  if (x >= 1) return 1;
  // The fraction converges quickly on this side only.
  if (x > (a + 1) / (a + b + 2)) return 1 - shareOfBeta(1 - x, b, a);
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

/** Stirling's series (DLMF 5.11.1), after raising the argument to where it is exact to twelve digits. */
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
