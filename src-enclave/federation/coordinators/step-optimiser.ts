// The server's optimiser in synchronous training. It clips the mean gradient of all hospitals and takes an AdamW step, as a centralised
// trainer does. Its state is exposed as tensors, to be stored with the adapter.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import {
  joinParameters,
  layOutParameters,
  splitParameters,
  type ParameterLayout,
} from '../../ml/engine/parameter-layout.ts';
import { adamWSettings, type AdamWSettings, updateAdamW, type AdamWState } from '../../ml/training/optimizer/adamw.ts';
import { clipByGlobalNorm } from '../../ml/training/optimizer/clip.ts';
import { maxGradientNorm } from '../../ml/training/scale-to-dataset.ts';

const parts = ['parameters', 'firstMoment', 'secondMoment'] as const;

export class StepOptimiser {
  readonly #layout: ParameterLayout;
  readonly #rateOf: (tensor: string) => number;
  readonly #parameters: Float32Array;
  readonly #gradients: Float32Array;
  readonly #adam: AdamWState;
  /** The latest parameter values. They share memory with the optimiser. */
  readonly values: NamedTensors;

  constructor(initial: NamedTensors, rateOf: (tensor: string) => number) {
    this.#layout = layOutParameters([...initial].map(([name, { shape }]) => [name, shape]));
    const { length, entries } = this.#layout;
    this.#rateOf = rateOf;
    this.#parameters = new Float32Array(length);
    this.#gradients = new Float32Array(length);
    this.#adam = { step: 0, firstMoment: new Float32Array(length), secondMoment: new Float32Array(length) };
    this.values = new Map(
      entries.map(({ name, shape, offset, length: size }) => [
        name,
        { shape, values: this.#parameters.subarray(offset, offset + size) },
      ]),
    );
    joinParameters(this.#layout, initial, this.#parameters);
  }

  /** The optimiser's whole state except the step count. The tensors share memory with the optimiser. */
  get memory(): NamedTensors {
    return new Map(parts.map((name) => [name, flat(this.#partOf(name))]));
  }

  /**
   * Restores the state of an optimiser that had taken `steps` steps. @throws TypeError or RangeError if a tensor is missing or has the
   * wrong size.
   */
  remember(memory: NamedTensors, steps: number): void {
    for (const name of parts) {
      const { values } = expectDefined(memory.get(name), name);
      const own = this.#partOf(name);
      if (values.length !== own.length)
        throw new RangeError(`${name} has ${values.length} values, expected ${own.length}`);
      own.set(values);
    }
    this.#adam.step = steps;
  }

  reset(initial: NamedTensors): void {
    joinParameters(this.#layout, initial, this.#parameters);
    this.#adam.firstMoment.fill(0);
    this.#adam.secondMoment.fill(0);
    this.#adam.step = 0;
  }

  copy(): NamedTensors {
    return splitParameters(this.#layout, this.#parameters);
  }

  /** Takes one step, and returns the gradient's norm before clipping. @param factor The learning-rate factor from the schedule. */
  take(gradient: NamedTensors, factor: number, settings: AdamWSettings = {}, rateOf = this.#rateOf): number {
    joinParameters(this.#layout, gradient, this.#gradients);
    const norm = clipByGlobalNorm(this.#gradients, maxGradientNorm);
    const segments = this.#layout.entries.map(({ name, offset, length }) => ({
      start: offset,
      end: offset + length,
      learningRate: factor * rateOf(name),
    }));
    updateAdamW(this.#adam, this.#parameters, this.#gradients, { segments, ...adamWSettings(settings) });
    return norm;
  }

  #partOf(name: (typeof parts)[number]): Float32Array {
    return name === 'parameters' ? this.#parameters : this.#adam[name];
  }
}

const flat = (values: Float32Array): NamedTensor => ({ shape: [values.length], values });
