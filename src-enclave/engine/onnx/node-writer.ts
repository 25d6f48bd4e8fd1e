// What the parts of an ONNX model are written with.

import type { Tensor } from '../../tensor/graph.ts';
import type { OnnxAttribute, OnnxNode } from './model-writer.ts';

export type NodeWriter = {
  readonly add: (
    type: string,
    inputs: readonly string[],
    outputs: readonly string[],
    attributes?: Record<string, OnnxAttribute>,
    domain?: OnnxNode['domain'],
  ) => void;
  /** Names of constants: a list of int64, sizes that differ from program to program, one byte, and one float32. */
  readonly integers: (values: readonly number[]) => string;
  readonly sizes: (values: readonly number[]) => string;
  readonly byte: (value: number) => string;
  readonly float: (value: number) => string;
  readonly name: (tensor: Tensor) => string;
  /** A matrix of bytes that stays as it is, from memory under the name `file`. */
  readonly bytes: (name: string, shape: readonly number[], file: string) => void;
};
