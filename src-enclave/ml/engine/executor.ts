// The interface of every tensor graph executor: a program is compiled once and run many times. Weights are read through the executor, so
// that several programs share one copy of them.

import { elementCount } from '../../common/base/named-tensors.ts';
import type { Graph, Tensor } from '../tensor/graph.ts';
import type { Shape } from '../tensor/operation.ts';
import type { Int8Rows } from './int8-rows.ts';
import type { WeightGroups } from './weight-groups.ts';
import type { ParameterLayout } from './parameter-layout.ts';

/** The rows [from, to) of a matrix, with the name under which the weight source provides them. */
export type WeightPiece = { readonly name: string; readonly from: number; readonly to: number };

export type WeightSource = {
  /** Returns where the tensor is stored in a file as plain float32, or null if it must be loaded with `read`. */
  region(name: string): { readonly path: string; readonly offset: number; readonly byteLength: number } | null;
  /** Returns the tensor's values, backed by a SharedArrayBuffer so that worker threads need no copy. */
  read(name: string): Float32Array;
  /**
   * Like `read`, but returns unshared memory that the caller owns. Use it for values needed only once, because V8 is slow to free shared
   * memory.
   * @param reused An array that receives the values if it is long enough.
   */
  readonly readOwn?: (name: string, reused?: Float32Array) => Float32Array;
  /**
   * Returns the integers and scales of a matrix stored as int8 rows, or null for any other tensor. The caller owns them, unless they are in
   * shared memory. `read` returns the same matrix as float32.
   */
  int8Rows(name: string): Int8Rows | null;
  /** True if a matrix is stored as int8 rows or in groups. Unlike `int8Rows` and `groups`, this reads nothing. */
  readonly isRounded?: (name: string) => boolean;
  /**
   * Returns a group-quantised matrix in memory that the caller owns, or null for any other tensor. Absent if the source has no such
   * matrices.
   */
  readonly groups?: (name: string) => WeightGroups | null;
  /**
   * Returns the pieces in which a matrix must be read because it is too large for one array, or null if it can be read whole.
   * @param keepsGroups True if the executor never converts a group-quantised matrix to float32.
   */
  readonly pieces?: (name: string, keepsGroups: boolean) => readonly WeightPiece[] | null;
};

export type Program = {
  readonly graph: Graph;
  readonly outputs: ReadonlyMap<string, Tensor>;
  /** The position of each `parameter` leaf in the flat parameter array. */
  readonly layout: ParameterLayout;
  /** One gradient per layout entry, in layout order. They are written into one flat array. Empty if only outputs are needed. */
  readonly gradients: readonly Tensor[];
  /** True if an encoder only reads texts into vectors, as for the linear stage. A shielded executor need not outsource that. */
  readonly isReading?: boolean;
};

/**
 * Describes inputs that are updated incrementally, such as the key-value cache during text generation. An executor that still holds the
 * previous version needs to copy only the changed ranges. Executors may ignore this hint.
 */
export type IncrementalInputs = {
  /** Uniquely identifies this set of arrays for as long as they exist. */
  readonly id: string;
  readonly names: readonly string[];
  /** The number of updates so far. The latest one wrote `length` values at each offset in `starts`, in every array. */
  readonly changes: number;
  readonly starts: Int32Array;
  readonly length: number;
};

export type RunInputs = {
  readonly inputs: ReadonlyMap<string, Float32Array | Int32Array>;
  /** All parameters in one flat array, in layout order. */
  readonly parameters: Float32Array;
  readonly dropout: { readonly seed: number; readonly step: number };
  readonly filling?: IncrementalInputs | undefined;
  /** Shared-memory arrays to write outputs into, by output name. Other outputs are newly allocated. */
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
  /** All gradients in one flat array, in layout order. Valid only until the executor next runs any program. */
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
  /** A name for display and for run records, e.g. `onnxruntime-node 1.30.0`. */
  readonly name: string;
  compile(program: Program): Promise<CompiledProgram>;
  dispose(): Promise<void>;
}

/**
 * Executors may take a less expensive path, with different rounding, for programs with fewer rows than this. It serves text generation,
 * where reading a matrix takes longer than multiplying it.
 */
export const minBatchRows = 32;

/** A weight source for programs that have no base model. */
export const noWeights: WeightSource = {
  region: () => null,
  int8Rows: () => null,
  read: (name) => {
    throw new RangeError(`no weight ${name}`);
  },
};
