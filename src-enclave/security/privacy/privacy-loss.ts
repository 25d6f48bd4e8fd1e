// The privacy loss distribution (PLD) accountant for DP-SGD (Koskela et al., arXiv 1906.03049), which gives a tighter ε than the Rényi
// accountant. Losses are discretised on a grid in a way that never underestimates δ (Doroshenko et al., arXiv 2207.04380, "connect the
// dots"). Steps are composed with the fast Fourier transform.

import { gaussianDelta, gaussianEpsilon } from '../../common/schemas/dp/gaussian-noise.ts';
import { normalTail } from '../../common/schemas/dp/normal-tail.ts';
import { fourierOf, type Complex } from './fourier.ts';
import { expectDelta, expectNoisySteps, type NoisySteps } from './mechanism.ts';

/** The direction of the neighbouring relation: whether the dataset being analysed is the one with the extra person or the one without. */
type Direction = 'with' | 'without';

/** A discrete privacy loss distribution. `masses[i]` is the probability of the loss (first + i) · width. */
type Losses = { readonly first: number; readonly masses: Float64Array };

/** The Gaussian is truncated at this many standard deviations. The probability of each tail is about 10⁻¹⁹. */
const tailDeviations = 9;
/** The grid width as a fraction of the standard deviation of one step's loss. Discretisation then changes ε by less than 0.1%. */
const gridShare = 0.04;
const maxGridPoints = 2 ** 17;

/** Returns the x at which the privacy loss log(1 − q + q·exp((2x − 1) / 2σ²)) equals `loss`, or −∞ if the loss is never that low. */
function placeOfLoss(loss: number, { noiseMultiplier: sigma, sampleRate: rate }: NoisySteps): number {
  const inner = rate === 1 ? loss : Math.log((Math.expm1(loss) + rate) / rate);
  return Number.isNaN(inner) ? -Infinity : sigma * sigma * inner + 0.5;
}

function lossAt(x: number, { noiseMultiplier: sigma, sampleRate: rate }: NoisySteps): number {
  const exponent = (2 * x - 1) / (2 * sigma * sigma);
  return rate === 1 ? exponent : Math.log1p(rate * Math.expm1(exponent));
}

/** Returns P(from < Z < to) for a standard normal Z, without losing precision in either tail. */
function between(from: number, to: number): number {
  return from >= 0 ? normalTail(from) - normalTail(to) : normalTail(-to) - normalTail(-from);
}

function lossesOfStep(step: NoisySteps, width: number, direction: Direction): Losses {
  const { noiseMultiplier: sigma, sampleRate: rate } = step;
  const lowest = Math.floor(lossAt(-tailDeviations * sigma, step) / width);
  const highest = Math.ceil(lossAt(1 + tailDeviations * sigma, step) / width);
  const isWith = direction === 'with';
  const first = isWith ? lowest : -highest;
  const masses = new Float64Array(highest - lowest + 1);
  let from = -Infinity;
  for (let point = lowest + 1; point <= highest; point++) {
    const to = placeOfLoss(point * width, step);
    const without = between(from / sigma, to / sigma);
    const mixed = (1 - rate) * without + rate * between((from - 1) / sigma, (to - 1) / sigma);
    from = to;
    const [likely, other] = isWith ? [mixed, without] : [without, mixed];
    const left = isWith ? point - 1 : -point;
    const right = (likely - Math.exp(left * width) * other) / -Math.expm1(-width);
    const share = Math.min(likely, Math.max(0, right));
    masses[left - first] = (masses[left - first] ?? 0) + likely - share;
    masses[left + 1 - first] = (masses[left + 1 - first] ?? 0) + share;
  }
  return { first, masses };
}

/** Returns a Chernoff bound that the total loss exceeds (`sign` 1) or falls below (`sign` -1) with a probability of less than `rare`. */
function chernoffBound(
  parts: readonly (Losses & { steps: number })[],
  width: number,
  rare: number,
  sign: 1 | -1,
): number {
  let best = Infinity;
  for (let power = 2 ** -6; power <= 2 ** 9; power *= 2) {
    let logMoment = 0;
    for (const { first, masses, steps } of parts) {
      const top = sign * power * width * (sign > 0 ? first + masses.length - 1 : first);
      let sum = 0;
      for (let i = 0; i < masses.length; i++)
        sum += (masses[i] ?? 0) * Math.exp(sign * power * width * (first + i) - top);
      logMoment += steps * (Math.log(sum) + top);
    }
    best = Math.min(best, (logMoment - Math.log(rare)) / power);
  }
  return sign * best;
}

function multiplyPower(product: Complex, values: Complex, exponent: number): void {
  for (let i = 0; i < product.real.length; i++) {
    let a = values.real[i] ?? 0;
    let b = values.imaginary[i] ?? 0;
    let c = product.real[i] ?? 0;
    let d = product.imaginary[i] ?? 0;
    for (let rest = exponent; rest > 0; rest = Math.floor(rest / 2)) {
      if (rest % 2 === 1) {
        const real = c * a - d * b;
        d = c * b + d * a;
        c = real;
      }
      const square = a * a - b * b;
      b *= 2 * a;
      a = square;
    }
    product.real[i] = c;
    product.imaginary[i] = d;
  }
}

function epsilonOf({ first, masses }: Losses, width: number, delta: number): number {
  let [mass, discounted] = [0, 0];
  for (let i = masses.length - 1; i >= 0; i--) {
    const loss = (first + i) * width;
    // Between this point and the next, δ(ε) = mass − exp(ε) · discounted.
    if (mass - Math.exp(loss) * discounted > delta) return Math.max(0, Math.log((mass - delta) / discounted));
    mass += Math.max(0, masses[i] ?? 0);
    discounted += Math.max(0, masses[i] ?? 0) * Math.exp(-loss);
  }
  return 0;
}

/** Returns δ at ε = 0, which is the total variation distance. */
function totalVariation({ first, masses }: Losses, width: number): number {
  return masses.reduce((sum, mass, i) => sum + Math.max(0, mass) * Math.max(0, -Math.expm1(-(first + i) * width)), 0);
}

/** Returns the composed loss distribution of all phases. Each tail may be truncated by a probability of up to `rare`. */
function lossesOfAll(phases: readonly NoisySteps[], rare: number, width: number, direction: Direction): Losses {
  const parts = phases.map((phase) => ({ ...lossesOfStep(phase, width, direction), steps: phase.steps }));
  const [lowest, highest] = [chernoffBound(parts, width, rare, -1), chernoffBound(parts, width, rare, 1)];
  const start = Math.floor(lowest / width);
  const length = 2 ** Math.ceil(Math.log2(Math.ceil(highest / width) - start + 1));
  const fourier = fourierOf(length);
  const empty = (): Complex => ({ real: new Float64Array(length), imaginary: new Float64Array(length) });
  const product = empty();
  product.real.fill(1);
  let offset = 0;
  for (const { first, masses, steps } of parts) {
    const transformed = empty();
    for (let i = 0; i < masses.length; i++)
      transformed.real[i % length] = (transformed.real[i % length] ?? 0) + (masses[i] ?? 0);
    fourier(transformed);
    multiplyPower(product, transformed, steps);
    offset += steps * first;
  }
  // Compute the inverse transform as the forward transform of the complex conjugate.
  for (let i = 0; i < length; i++) product.imaginary[i] = -(product.imaginary[i] ?? 0);
  fourier(product);
  const masses = new Float64Array(length);
  for (let i = 0; i < length; i++) {
    const place = (((start + i - offset) % length) + length) % length;
    masses[i] = (product.real[place] ?? 0) / length;
  }
  return { first: start, masses };
}

/** Returns the finest grid width that any of the phases needs. */
function fittingWidth(phases: readonly NoisySteps[]): number {
  const widths = phases.map((phase) => {
    const { noiseMultiplier: sigma, sampleRate: rate } = phase;
    // For small losses, the variance of a step's loss is approximately its χ² divergence.
    const deviation = Math.min(1 / sigma, rate * Math.sqrt(Math.expm1(Math.min(50, 1 / sigma ** 2))));
    const range = lossAt(1 + tailDeviations * sigma, phase) - lossAt(-tailDeviations * sigma, phase);
    return Math.max(gridShare * deviation, range / maxGridPoints);
  });
  return Math.min(...widths);
}

const counted = (phases: readonly NoisySteps[]): readonly NoisySteps[] => phases.filter(({ steps }) => steps > 0);

/**
 * Steps without subsampling compose to a single Gaussian mechanism (common/schemas/dp/gaussian-noise.ts). Returns its ratio of sensitivity to
 * noise, or null if any phase is subsampled.
 */
function signalOf(phases: readonly NoisySteps[]): number | null {
  if (phases.some(({ sampleRate }) => sampleRate < 1)) return null;
  return Math.hypot(...phases.map(({ steps, noiseMultiplier }) => Math.sqrt(steps) / noiseMultiplier));
}

const directions = ['with', 'without'] as const;

/**
 * Returns the ε of all phases composed. All steps must have been planned before the first released any output. For runs that are planned
 * after seeing other results, see renyi.ts.
 * @param gridWidth The spacing of the loss grid. A wider grid is faster, and can only overestimate ε.
 */
export function privacyLossEpsilon(phases: readonly NoisySteps[], delta: number, gridWidth?: number): number {
  expectDelta(delta);
  phases.forEach(expectNoisySteps);
  const taken = counted(phases);
  if (taken.length === 0) return 0;
  const signal = signalOf(taken);
  if (signal !== null) return gaussianEpsilon(signal, delta);
  const width = gridWidth ?? fittingWidth(taken);
  // The probability of the truncated tails is charged to δ.
  const rare = delta * 1e-6;
  return Math.max(
    ...directions.map((direction) => epsilonOf(lossesOfAll(taken, rare, width, direction), width, delta - 2 * rare)),
  );
}

/**
 * Returns the accuracy of the best possible membership inference attack on one person, if membership and non-membership are equally likely:
 * (1 + δ(0)) / 2 (Wasserman and Zhou 2010, Journal of the American Statistical Association 105).
 */
export function bestAttackAccuracy(phases: readonly NoisySteps[]): number {
  phases.forEach(expectNoisySteps);
  const taken = counted(phases);
  if (taken.length === 0) return 0.5;
  const signal = signalOf(taken);
  const width = fittingWidth(taken);
  const difference =
    signal === null
      ? Math.max(...directions.map((direction) => totalVariation(lossesOfAll(taken, 1e-9, width, direction), width)))
      : gaussianDelta(0, signal);
  return Math.min(1, (1 + difference) / 2);
}
