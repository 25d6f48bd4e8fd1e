// A seeded random number generator that gives the same results on every platform, with independent labelled streams and a state that can be
// journalled. Use it only for sampling, shuffling and dropout: keys, cryptographic masks and differential privacy noise need the system's
// secure generator. To stay reproducible it avoids Math.pow, and uses only functions that V8 computes in software (log, exp, cos) or that
// IEEE 754 specifies exactly (sqrt).

import { createHash } from 'node:crypto';
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';

import { expectDefined, expectPositiveInteger } from './expect.ts';

/** The complete state of a stream: four signed 32-bit integers, which are safe to store as JSON. */
type RandomState = readonly [number, number, number, number];

export type Random = {
  /** Returns a uniform multiple of 2^-53 in [0, 1). */
  readonly uniform: () => number;
  /** Returns a uniform integer in [0, exclusiveMaximum). The maximum may be at most 2^32. */
  readonly integer: (exclusiveMaximum: number) => number;
  /** Returns a standard normal sample (Box-Muller). The second value is discarded rather than cached, so `state()` is complete. */
  readonly normal: () => number;
  /** Returns a shuffled copy (Fisher-Yates). */
  readonly shuffle: <T extends string | number | object>(values: readonly T[]) => T[];
  /** Returns a sample from the gamma distribution with this positive shape and scale 1. */
  readonly gamma: (shape: number) => number;
  /** Returns `parts` non-negative proportions that sum to 1, drawn from the symmetric Dirichlet with concentration `alpha`. */
  readonly dirichlet: (alpha: number, parts: number) => number[];
  readonly state: () => RandomState;
};

/**
 * Creates the random stream for a seed and labels, as in `createRandom(plan.seed, 'batches', hospital, epoch)`. Different labels give
 * independent streams, and `1` and `'1'` count as different labels.
 */
export function createRandom(seed: number, ...labels: readonly (string | number)[]): Random {
  if (!Number.isSafeInteger(seed)) throw new RangeError(`seed must be an integer, got ${seed}`);
  const hash = createHash('sha256')
    .update(JSON.stringify([seed, ...labels]))
    .digest();
  return restoreRandom([hash.readInt32LE(0), hash.readInt32LE(4), hash.readInt32LE(8), hash.readInt32LE(12)]);
}

/** Restores a stream from the result of `state()`. Throws a RangeError if the numbers are not a valid state. */
export function restoreRandom(state: readonly number[]): Random {
  if (state.length !== 4 || state.some((word) => word !== (word | 0)) || state.every((word) => word === 0))
    throw new RangeError('a random state must be four 32-bit integers, not all zero');
  const generator = xoroshiro128plusFromState(state);

  const uniform = (): number => uniformFloat64(generator);

  const integer = (exclusiveMaximum: number): number => {
    expectPositiveInteger(exclusiveMaximum, 'exclusiveMaximum');
    if (exclusiveMaximum > 2 ** 32) throw new RangeError('exclusiveMaximum must be at most 2^32');
    return uniformInt(generator, 0, exclusiveMaximum - 1);
  };

  // 1 - uniform() lies in (0, 1], so the logarithm is finite.
  const normal = (): number => Math.sqrt(-2 * Math.log(1 - uniform())) * Math.cos(2 * Math.PI * uniform());

  const shuffle = <T extends string | number | object>(values: readonly T[]): T[] => {
    const shuffled = [...values];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = integer(last + 1);
      const moved = expectDefined(shuffled[last], 'shuffled value');
      shuffled[last] = expectDefined(shuffled[other], 'shuffled value');
      shuffled[other] = moved;
    }
    return shuffled;
  };

  // Follows Marsaglia and Tsang, A simple method for generating gamma variables (2000). It returns the logarithm of the sample, because the
  // sample itself underflows for a small shape.
  const logGamma = (shape: number): number => {
    if (shape < 1) return logGamma(shape + 1) + Math.log(1 - uniform()) / shape;
    const d = shape - 1 / 3;
    const c = 1 / Math.sqrt(9 * d);
    for (;;) {
      const x = normal();
      const root = 1 + c * x;
      if (root <= 0) continue;
      const v = root * root * root;
      if (Math.log(1 - uniform()) < 0.5 * x * x + d - d * v + d * Math.log(v)) return Math.log(d * v);
    }
  };

  const gamma = (shape: number): number => Math.exp(logGamma(expectPositive(shape, 'shape')));

  const dirichlet = (alpha: number, parts: number): number[] => {
    expectPositive(alpha, 'alpha');
    const logs = Array.from({ length: expectPositiveInteger(parts, 'parts') }, () => logGamma(alpha));
    const largest = logs.reduce((high, value) => Math.max(high, value), -Infinity);
    const weights = logs.map((value) => Math.exp(value - largest));
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    return weights.map((weight) => weight / total);
  };

  return { uniform, integer, normal, shuffle, gamma, dirichlet, state: () => readState(generator.getState()) };
}

function readState(words: readonly number[]): RandomState {
  const word = (index: number): number => expectDefined(words[index], 'state word');
  return [word(0), word(1), word(2), word(3)];
}

function expectPositive(value: number, name: string): number {
  if (!(value > 0 && value < Infinity)) throw new RangeError(`${name} must be positive and finite, got ${value}`);
  return value;
}
