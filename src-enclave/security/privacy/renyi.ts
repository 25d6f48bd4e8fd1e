// The Rényi differential privacy (RDP) accountant for DP-SGD (Mironov, Talwar and Zhang, arXiv 1908.10530). RDP adds up over steps, and
// remains valid if later steps were chosen after seeing the results of earlier ones (Feldman and Zrnic, arXiv 2008.11193).

import { expectDelta, expectNoisySteps, type NoisySteps } from './mechanism.ts';

type Step = Omit<NoisySteps, 'steps'>;

/** The customary Rényi orders (as used with Opacus 1.6 and dp-accounting 0.6). */
const renyiOrders: readonly number[] = [
  ...Array.from({ length: 99 }, (_, index) => 1 + (index + 1) / 10),
  ...Array.from({ length: 53 }, (_, index) => index + 11),
  128,
  256,
  512,
];

/** Returns log E[(P/Q)^α] for an integer order α, as a binomial sum (section 3.3). */
function logMomentOfInteger(order: number, { noiseMultiplier: sigma, sampleRate: rate }: Step): number {
  let [sum, logBinomial] = [-Infinity, 0];
  for (let i = 0; i <= order; i++) {
    const term = logBinomial + i * Math.log(rate) + (order - i) * Math.log1p(-rate) + (i * i - i) / (2 * sigma * sigma);
    const [high, low] = term > sum ? [term, sum] : [sum, term];
    sum = high + Math.log1p(Math.exp(low - high));
    logBinomial += Math.log((order - i) / (i + 1));
  }
  return sum;
}

/**
 * Returns log E[(P/Q)^α] for any small order α, by the trapezoidal rule. Few points suffice, because the integrand is smooth and decays to
 * zero on both sides (Trefethen and Weideman, SIAM Review 2014).
 */
function logMoment(order: number, { noiseMultiplier: sigma, sampleRate: rate }: Step): number {
  const width = Math.min(sigma, sigma * sigma) / 8;
  let sum = 0;
  for (let x = -10 * sigma; x < order + 10 * sigma; x += width) {
    const ratio = rate * Math.expm1((2 * x - 1) / (2 * sigma * sigma));
    // E[P/Q − 1] is 0, so α times that term can be subtracted. The remainder is positive, which avoids cancellation errors.
    sum += Math.exp((-x * x) / (2 * sigma * sigma)) * (Math.expm1(order * Math.log1p(ratio)) - order * ratio);
  }
  return Math.log1p((sum * width) / (sigma * Math.sqrt(2 * Math.PI)));
}

/** Returns the Rényi divergence of one step at an order above 1. */
export function renyiOfStep(order: number, step: Step): number {
  expectNoisySteps({ ...step, steps: 1 });
  if (step.sampleRate === 1) return order / (2 * step.noiseMultiplier ** 2);
  return (Number.isInteger(order) ? logMomentOfInteger : logMoment)(order, step) / (order - 1);
}

/**
 * Returns the ε of all phases composed, using the order that gives the smallest value (Canonne, Kamath and Steinke, arXiv 2004.00010,
 * proposition 12).
 */
export function renyiEpsilon(phases: readonly NoisySteps[], delta: number): number {
  expectDelta(delta);
  phases.forEach(expectNoisySteps);
  if (phases.every(({ steps }) => steps === 0)) return 0;
  const epsilons = renyiOrders.map((order) => {
    const divergence = phases.reduce((sum, phase) => sum + phase.steps * renyiOfStep(order, phase), 0);
    return divergence + Math.log1p(-1 / order) - Math.log(delta * order) / (order - 1);
  });
  return Math.max(0, Math.min(...epsilons));
}
