// FedAdagrad, FedYogi and FedAdam (Reddi et al., arXiv 2003.00295, algorithm 2): the change Δ of a round's average is taken for
// a gradient. m ← β₁·m + (1 − β₁)·Δ and w ← w + η·m / (√v + τ), where v is
//   FedAdagrad  v + Δ²      FedYogi  v − (1 − β₂)·Δ²·sign(v − Δ²)      FedAdam  β₂·v + (1 − β₂)·Δ²
// FedAdam's η is corrected for the start at zero as Flower does it: by √(1 − β₂^(t+1)) / (1 − β₁^(t+1)) in round t.

import { assertNever, expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import type { ServerState, ServerStep } from './server-state.ts';

type AdaptiveOptions = {
  readonly kind: 'fedadagrad' | 'fedyogi' | 'fedadam';
  /** η, the server learning rate: roughly how far a value moves in one round. */
  readonly rate: number;
  /** β₁ and β₂. FedAdagrad ignores β₂. */
  readonly betas: readonly [number, number];
  /** τ, the adaptivity constant. The larger it is, the less small updates are amplified. */
  readonly floor: number;
};

/** Takes one adaptive server step. `state` is null in the first round. The arguments are not modified. */
export function adaptiveStep(
  state: ServerState | null,
  current: NamedTensors,
  average: NamedTensors,
  { kind, rate, betas: [beta1, beta2], floor }: AdaptiveOptions,
): ServerStep {
  const step = (state?.step ?? 0) + 1;
  const scaled =
    kind === 'fedadam'
      ? (rate * Math.sqrt(1 - integerPower(beta2, step + 1))) / (1 - integerPower(beta1, step + 1))
      : rate;
  const squares = (old: number, square: number): number => {
    switch (kind) {
      case 'fedadagrad':
        return old + square;
      case 'fedyogi':
        return old - (1 - beta2) * square * Math.sign(old - square);
      case 'fedadam':
        return beta2 * old + (1 - beta2) * square;
      default:
        return assertNever(kind);
    }
  };
  const [adapter, first, second] = [newTensors(), newTensors(), newTensors()];
  for (const [name, { shape, values }] of current) {
    const target = expectDefined(average.get(name), name).values;
    const mean = state?.first.get(name)?.values.slice() ?? new Float32Array(values.length);
    const square = state?.second?.get(name)?.values.slice() ?? new Float32Array(values.length);
    const moved = new Float32Array(values.length);
    for (let index = 0; index < values.length; index++) {
      const value = values[index] ?? 0;
      const change = (target[index] ?? 0) - value;
      const newMean = beta1 * (mean[index] ?? 0) + (1 - beta1) * change;
      const newSquare = squares(square[index] ?? 0, change * change);
      mean[index] = newMean;
      square[index] = newSquare;
      moved[index] = value + (scaled * newMean) / (Math.sqrt(newSquare) + floor);
    }
    adapter.set(name, { shape, values: moved });
    first.set(name, { shape, values: mean });
    second.set(name, { shape, values: square });
  }
  return { adapter, state: { step, first, second } };
}

const newTensors = (): Map<string, NamedTensor> => new Map();

// Uses only multiplication, because the result of Math.pow may differ between JavaScript engines.
function integerPower(base: number, exponent: number): number {
  let power = 1;
  for (let count = 0; count < exponent; count++) power *= base;
  return power;
}
