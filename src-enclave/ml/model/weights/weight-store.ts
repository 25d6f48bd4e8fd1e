// The interface common to all weight file formats: named tensors that can be read as float32.

import type { Int8Rows } from '../../engine/int8-rows.ts';
import type { WeightGroups } from '../../engine/weight-groups.ts';
import type { FloatMemory } from './float-buffer.ts';
import type { BlockFormat } from './gguf-blocks.ts';

/** The location of a tensor stored as plain little-endian float32, which an executor can memory-map instead of reading. */
type FileRegion = { readonly path: string; readonly offset: number; readonly byteLength: number };

type IntegerFormat = 'I8' | 'I16' | 'I32' | 'I64';
export type WeightFormat = 'F32' | 'F16' | 'BF16' | 'F64' | 'INT8_ROWS' | 'INT4_GROUPS' | IntegerFormat | BlockFormat;

export type WeightInfo = {
  readonly name: string;
  readonly shape: readonly number[];
  readonly format: WeightFormat;
  /** Set if the stored bytes are already float32 in the layout given by `shape`, otherwise null. */
  readonly region: FileRegion | null;
};

/** The rows [from, to) along a tensor's first axis. */
export type RowRange = { readonly from: number; readonly to: number };

export interface WeightStore {
  /** All tensors under the names that transformers uses for the family, in file order. */
  readonly tensors: ReadonlyMap<string, WeightInfo>;
  /**
   * Reads one tensor as float32 (dequantised where needed).
   * With `rows`, this and the following methods return only those rows of a matrix.
   * @throws Failure model-corrupt when the tensor is not there or the file ends early.
   */
  read(name: string, memory?: FloatMemory, rows?: RowRange): Float32Array;
  /** Returns the stored integers and scales of an INT8_ROWS tensor in memory that the caller owns, or null for other formats. */
  int8Rows(name: string, rows?: RowRange): Int8Rows | null;
  /**
   * Returns a group-quantised matrix in memory that the caller owns, or null for any other tensor. Absent if the store has no such
   * matrices.
   */
  readonly groups?: (name: string, rows?: RowRange) => WeightGroups | null;
  close(): void;
}
