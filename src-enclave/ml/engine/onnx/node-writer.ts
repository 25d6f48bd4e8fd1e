// The interface through which helpers add nodes and constants to an ONNX model.

import type { Tensor } from '../../tensor/graph.ts';
import type { GpuProvider } from '../../../common/options/gpu-providers.ts';
import type { OnnxAttribute, OnnxNode } from './model-writer.ts';

export type NodeWriter = {
  readonly provider: 'cpu' | GpuProvider;
  readonly add: (
    type: string,
    inputs: readonly string[],
    outputs: readonly string[],
    attributes?: Record<string, OnnxAttribute>,
    domain?: OnnxNode['domain'],
  ) => void;
  /**
   * These four functions add a constant and return its name: an int64 list, dimensions that vary between programs, a byte and a float32.
   */
  readonly integers: (values: readonly number[]) => string;
  readonly sizes: (values: readonly number[]) => string;
  readonly byte: (value: number) => string;
  readonly float: (value: number) => string;
  /** Adds a constant float32 matrix of one row. */
  readonly floatRow: (values: readonly number[]) => string;
  readonly name: (tensor: Tensor) => string;
  /** Adds a constant int8 matrix whose data is supplied from memory under the external file name `file`. */
  readonly bytes: (name: string, shape: readonly number[], file: string) => void;
};
