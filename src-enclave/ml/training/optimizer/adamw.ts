// AdamW (Loshchilov and Hutter, arXiv 1711.05101) over one flat array, with PyTorch's arithmetic and order of operations.
// Works in place: a step over half a million parameters takes a few milliseconds and allocates nothing.

import { expectPositiveInteger } from '../../../common/base/expect.ts';

export type AdamWState = {
  step: number;
  readonly firstMoment: Float32Array;
  readonly secondMoment: Float32Array;
};

/** A range of parameters [start, end) with its own learning rate. */
export type AdamWSegment = {
  readonly start: number;
  readonly end: number;
  readonly learningRate: number;
};

/** The options of the optimiser that a user can set. Every trainer and coordinator passes them on as one object. */
export type AdamWSettings = {
  /** The decoupled weight decay. The default is 0. */
  readonly weightDecay?: number | undefined;
};

/** Picks the optimiser's settings from a recipe. */
export const adamWSettings = ({ weightDecay }: AdamWSettings): AdamWSettings => ({ weightDecay });

type AdamWOptions = AdamWSettings & {
  /** The segments must be ascending and disjoint. Parameters outside all segments are not updated. */
  readonly segments: readonly AdamWSegment[];
};

/** PyTorch's defaults (`torch.optim.AdamW`). */
const defaults = { beta1: 0.9, beta2: 0.999, epsilon: 1e-8 };

export function initAdamW(length: number): AdamWState {
  expectPositiveInteger(length, 'length');
  return { step: 0, firstMoment: new Float32Array(length), secondMoment: new Float32Array(length) };
}

/**
 * Takes one step, updating `parameters` and `state` in place. All arrays must have the same length.
 * @throws RangeError, before anything is changed, if the lengths or segments are invalid.
 */
export function updateAdamW(
  state: AdamWState,
  parameters: Float32Array,
  gradients: Float32Array,
  { segments, weightDecay = 0 }: AdamWOptions,
): void {
  checkSegments(segments, parameters.length);
  if (gradients.length !== parameters.length || state.firstMoment.length !== parameters.length)
    throw new RangeError('parameters, gradients and the AdamW state must have the same length');
  const { beta1, beta2, epsilon } = defaults;
  state.step++;
  const correction1 = 1 - integerPower(beta1, state.step);
  const rootOfCorrection2 = Math.sqrt(1 - integerPower(beta2, state.step));
  for (const segment of segments)
    updateSegment(state, parameters, gradients, {
      start: segment.start,
      end: segment.end,
      keep: 1 - segment.learningRate * weightDecay,
      stepSize: segment.learningRate / correction1,
      rootOfCorrection2,
      beta2,
      rest1: 1 - beta1,
      rest2: 1 - beta2,
      epsilon,
    });
}

type SegmentStep = Readonly<
  Record<'start' | 'end' | 'keep' | 'stepSize' | 'rootOfCorrection2' | 'beta2' | 'rest1' | 'rest2' | 'epsilon', number>
>;

function updateSegment(
  { firstMoment, secondMoment }: AdamWState,
  parameters: Float32Array,
  gradients: Float32Array,
  { start, end, keep, stepSize, rootOfCorrection2, beta2, rest1, rest2, epsilon }: SegmentStep,
): void {
  for (let i = start; i < end; i++) {
    const gradient = gradients[i] ?? 0;
    const oldFirst = firstMoment[i] ?? 0;
    const first = Math.fround(oldFirst + rest1 * (gradient - oldFirst));
    const second = Math.fround((secondMoment[i] ?? 0) * beta2 + rest2 * gradient * gradient);
    firstMoment[i] = first;
    secondMoment[i] = second;
    parameters[i] =
      Math.fround((parameters[i] ?? 0) * keep) - (stepSize * first) / (Math.sqrt(second) / rootOfCorrection2 + epsilon);
  }
}

function checkSegments(segments: readonly AdamWSegment[], length: number): void {
  let previousEnd = 0;
  for (const { start, end } of segments) {
    if (
      !Number.isSafeInteger(start) ||
      !Number.isSafeInteger(end) ||
      start < previousEnd ||
      end < start ||
      end > length
    )
      throw new RangeError(`AdamW segments must be ascending, disjoint and within ${length}, got ${start} to ${end}`);
    previousEnd = end;
  }
}

// Uses only multiplication, because the result of Math.pow may differ between JavaScript engines, and a resumed run must be bit-identical.
function integerPower(base: number, exponent: number): number {
  let [power, square] = [1, base];
  for (let rest = exponent; rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) power *= square;
    square *= square;
  }
  return power;
}
