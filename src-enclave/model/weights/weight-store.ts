// What every weight file offers, whatever its format: named tensors that read as float32.

import type { Int8Rows } from '../../engine/int8-rows.ts';
import type { WeightGroups } from '../../engine/weight-groups.ts';
import type { BlockFormat } from './gguf-blocks.ts';

/** Where a tensor's bytes lie as plain little-endian float32, so that an executor may map the file instead of reading it. */
type FileRegion = { readonly path: string; readonly offset: number; readonly byteLength: number };

type IntegerFormat = 'I8' | 'I16' | 'I32' | 'I64';
export type WeightFormat = 'F32' | 'F16' | 'BF16' | 'F64' | 'INT8_ROWS' | 'INT4_GROUPS' | IntegerFormat | BlockFormat;

export type WeightInfo = {
  readonly name: string;
  readonly shape: readonly number[];
  readonly format: WeightFormat;
  /** Set when the stored bytes are already float32 in the layout that `shape` says. */
  readonly region: FileRegion | null;
};

export interface WeightStore {
  /** All tensors under the names that transformers uses for the family, in file order. */
  readonly tensors: ReadonlyMap<string, WeightInfo>;
  /**
   * Reads one tensor as float32 (dequantised where needed) into a fresh buffer.
   * The buffer is a SharedArrayBuffer when `shared` is true, so that worker threads can use it without a copy.
   * @throws Failure model-corrupt when the tensor is not there or the file ends early.
   */
  read(name: string, shared?: boolean): Float32Array;
  /** The stored integers and scales of a tensor of format INT8_ROWS, over shared memory; null for other formats. */
  int8Rows(name: string): Int8Rows | null;
  /** A matrix that is stored in groups, in memory that is the caller's alone; absent where none is. */
  readonly groups?: (name: string) => WeightGroups | null;
  close(): void;
}
