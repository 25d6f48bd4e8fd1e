// What every executor of the tensor graph offers: compile a program once, run it many times. Weights are read through
// the executor, so that several programs share one copy of them.

import { elementCount } from '../base/named-tensors.ts';
import type { Graph, Tensor } from '../tensor/graph.ts';
import type { Shape } from '../tensor/operation.ts';
import type { Int8Rows } from './int8-rows.ts';
import type { WeightGroups } from './weight-groups.ts';
import type { ParameterLayout } from './parameter-layout.ts';

export type WeightSource = {
  /** Where the tensor lies in a file as plain float32, or null when it has to be read. */
  region(name: string): { readonly path: string; readonly offset: number; readonly byteLength: number } | null;
  /** The tensor's values, over a SharedArrayBuffer so that worker threads need no copy. */
  read(name: string): Float32Array;
  /** The same in memory that is the caller's alone: for what is needed once, since V8 is in no hurry to free shared memory. */
  readonly readOwn?: (name: string) => Float32Array;
  /**
   * The integers and scales of a matrix that is held as int8 rows, over shared memory; null for every other tensor. `read`
   * gives the same matrix as float32.
   */
  int8Rows(name: string): Int8Rows | null;
  /** A matrix that is held in groups, in memory that is the caller's alone; absent where none is. */
  readonly groups?: (name: string) => WeightGroups | null;
};

export type Program = {
  readonly graph: Graph;
  readonly outputs: ReadonlyMap<string, Tensor>;
  /** Where each `parameter` leaf lies in the flat array of parameters. */
  readonly layout: ParameterLayout;
  /** One tensor per layout entry, in its order; they are written into one flat array. Empty when only outputs are wanted. */
  readonly gradients: readonly Tensor[];
};

/**
 * Inputs that are filled piece by piece, as keys and values are where text is written. An executor that still has them from the change
 * before need take over only the pieces; any may ignore it.
 */
export type Filling = {
  /** The same as long as the arrays are, and no other's. */
  readonly id: string;
  readonly names: readonly string[];
  /** How often they were changed; and the last time, where in each, and how many numbers from there on. */
  readonly changes: number;
  readonly starts: Int32Array;
  readonly length: number;
};

export type RunInputs = {
  readonly inputs: ReadonlyMap<string, Float32Array | Int32Array>;
  /** All parameters, flat, in the order of the layout. */
  readonly parameters: Float32Array;
  readonly dropout: { readonly seed: number; readonly step: number };
  readonly filling?: Filling | undefined;
  /** Where outputs are written, by name, over shared memory; the others get memory of their own. */
  readonly targets?: ReadonlyMap<string, Float32Array>;
};

/** @throws RangeError when an input is missing or has the wrong length. */
export function expectInputs(
  inputs: RunInputs['inputs'],
  wanted: readonly { readonly name: string; readonly shape: Shape }[],
): void {
  for (const { name, shape } of wanted) {
    const given = inputs.get(name)?.length;
    if (given !== elementCount(shape))
      throw new RangeError(`input ${name}: ${given ?? 'no'} values for [${shape.join()}]`);
  }
}

export type RunOutputs = {
  readonly outputs: ReadonlyMap<string, Float32Array>;
  /** Flat, in the order of the layout; valid until the next run of any program of the executor. */
  readonly gradients: Float32Array;
};

export interface CompiledProgram {
  /**
   * @throws Failure cancelled when the signal is aborted before the run ends; engine-failed when the runtime refuses.
   * @throws RangeError when an input is missing or has the wrong length.
   */
  run(inputs: RunInputs, signal?: AbortSignal): Promise<RunOutputs>;
  dispose(): Promise<void>;
}

export interface Executor {
  /** For people and records, e.g. `onnxruntime-node 1.30.0`. */
  readonly name: string;
  compile(program: Program): Promise<CompiledProgram>;
  dispose(): Promise<void>;
}

/**
 * Executors may take a less expensive path, with different rounding, for programs with fewer rows than this. It serves text generation,
 * where reading a matrix takes longer than multiplying it.
 */
export const minBatchRows = 32;
