// The interface that all adapters share: trainable tensors under their PEFT names, their initial values, and the hooks that the adapter
// inserts into a model's forward pass.

import type { Random } from '../../../common/base/random.ts';
import type { Graph } from '../../tensor/graph.ts';
import type { AdapterHooks } from '../families/forward.ts';

export type AdapterParameter = {
  /** PEFT's name for the trainable tensor. */
  readonly name: string;
  readonly shape: readonly number[];
  readonly init: Initializer;
};

export type Initializer =
  | { readonly kind: 'zeros' | 'ones' }
  | { readonly kind: 'normal'; readonly deviation: number }
  /** Uniform on [-bound, bound]. */
  | { readonly kind: 'uniform'; readonly bound: number }
  /** A copy of a base model tensor. */
  | { readonly kind: 'weight'; readonly weight: string }
  /** The Euclidean norm of each row or column of a base model matrix. */
  | { readonly kind: 'lengths'; readonly weight: string; readonly of: 'rows' | 'columns' };

export type Adapter = {
  readonly parameters: readonly AdapterParameter[];
  readonly virtualTokens: number;
  /** Returns the hooks for a graph. `training` enables the adapter's own dropout. */
  hooks(graph: Graph, training: boolean): AdapterHooks;
};

/** Returns the Euclidean norms of a matrix's `count` rows or columns, summed in float64. */
export function vectorNorms(matrix: Float32Array, count: number, of: 'rows' | 'columns'): Float32Array {
  const size = matrix.length / count;
  const [next, step] = of === 'rows' ? [size, 1] : [1, count];
  return Float32Array.from({ length: count }, (_, vector) => {
    let sum = 0;
    for (let i = 0; i < size; i++) sum += (matrix[vector * next + i * step] ?? 0) ** 2;
    return Math.sqrt(sum);
  });
}

function withoutBase(name: string): never {
  throw new TypeError(`initialising the adapter needs the base weights ${name}`);
}

/**
 * Returns a parameter's initial values. `random` should be the stream for the parameter's name, so that other draws do not affect them.
 * `readWeight` reads base model tensors.
 */
export function initialValues(
  parameter: AdapterParameter,
  random: Random,
  readWeight: (name: string) => Float32Array = withoutBase,
): Float32Array {
  const values = new Float32Array(parameter.shape.reduce((product, size) => product * size, 1));
  switch (parameter.init.kind) {
    case 'zeros':
      return values;
    case 'ones':
      return values.fill(1);
    case 'normal': {
      const { deviation } = parameter.init;
      return values.map(() => deviation * random.normal());
    }
    case 'uniform': {
      const { bound } = parameter.init;
      return values.map(() => bound * (2 * random.uniform() - 1));
    }
    case 'weight':
      return readWeight(parameter.init.weight);
    case 'lengths':
      return vectorNorms(readWeight(parameter.init.weight), values.length, parameter.init.of);
  }
}
