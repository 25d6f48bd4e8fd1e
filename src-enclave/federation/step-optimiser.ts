// One optimiser where the gradients of all hospitals meet: it clips their mean and takes an AdamW step, as a trainer in one place
// does. What it remembers is data, to be kept with the adapter.

import { expectDefined } from '../base/expect.ts';
import type { NamedTensor, NamedTensors } from '../base/named-tensors.ts';
import { joinParameters, layOutParameters, splitParameters, type ParameterLayout } from '../engine/parameter-layout.ts';
import { updateAdamW, type AdamWState } from '../training/optimizer/adamw.ts';
import { clipByGlobalNorm } from '../training/optimizer/clip.ts';
import { maxGradientNorm } from '../training/recipe.ts';

const parts = ['parameters', 'firstMoment', 'secondMoment'] as const;

export class StepOptimiser {
  readonly #layout: ParameterLayout;
  readonly #rateOf: (tensor: string) => number;
  readonly #parameters: Float32Array;
  readonly #gradients: Float32Array;
  readonly #adam: AdamWState;
  /** The newest values: they share the optimiser's memory. */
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

  /** Everything but the number of steps; it shares the optimiser's memory. */
  get memory(): NamedTensors {
    return new Map(parts.map((name) => [name, flat(this.#partOf(name))]));
  }

  /** Goes on where another left off, after so many steps. @throws TypeError, RangeError for a memory of other sizes. */
  remember(memory: NamedTensors, steps: number): void {
    for (const name of parts) {
      const { values } = expectDefined(memory.get(name), name);
      const own = this.#partOf(name);
      if (values.length !== own.length) throw new RangeError(`${name} has ${values.length} values, not ${own.length}`);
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

  /** Returns the norm that the gradient had. @param factor Of the schedule. */
  take(gradient: NamedTensors, factor: number, weightDecay = 0, rateOf = this.#rateOf): number {
    joinParameters(this.#layout, gradient, this.#gradients);
    const norm = clipByGlobalNorm(this.#gradients, maxGradientNorm);
    const segments = this.#layout.entries.map(({ name, offset, length }) => ({
      start: offset,
      end: offset + length,
      learningRate: factor * rateOf(name),
      weightDecay,
    }));
    updateAdamW(this.#adam, this.#parameters, this.#gradients, { segments, betas: [0.9, 0.999], epsilon: 1e-8 });
    return norm;
  }

  #partOf(name: (typeof parts)[number]): Float32Array {
    return name === 'parameters' ? this.#parameters : this.#adam[name];
  }
}

const flat = (values: Float32Array): NamedTensor => ({ shape: [values.length], values });
