// Describes a program converted for ONNX Runtime: the model, and the names of the inputs to feed and the outputs to read.

import { elementCount } from '../../../common/base/named-tensors.ts';
import type { DType, Shape } from '../../tensor/operation.ts';
import type { OnnxModel, OnnxValue } from './model-writer.ts';

export type LeafInput =
  | {
      readonly kind: 'input';
      readonly name: string;
      readonly onnxName: string;
      readonly shape: Shape;
      readonly dtype: DType;
    }
  | { readonly kind: 'parameter'; readonly name: string; readonly onnxName: string; readonly shape: Shape }
  | {
      readonly kind: 'weight';
      readonly name: string;
      readonly onnxName: string;
      readonly shape: Shape;
      /** `int8` or `uint8` for the integers of a quantised matrix. */
      readonly dtype: 'float32' | 'int8' | 'uint8';
    }
  | {
      /** Random bytes that the graph turns into a dropout mask. */
      readonly kind: 'dropoutDraws';
      readonly site: string;
      readonly onnxName: string;
      readonly shape: Shape;
    }
  | {
      /** Values that belong to the program itself: a constant table or tensor dimensions. */
      readonly kind: 'constant';
      readonly onnxName: string;
      readonly shape: Shape;
      readonly values: Float32Array | Int32Array | BigInt64Array;
    };

export function typeOf(leaf: LeafInput): OnnxValue['type'] {
  if ('dtype' in leaf) return leaf.dtype;
  if (leaf.kind === 'dropoutDraws') return 'uint8';
  if (leaf.kind === 'parameter' || leaf.values instanceof Float32Array) return 'float32';
  return leaf.values instanceof Int32Array ? 'int32' : 'int64';
}

export type EmittedProgram = {
  readonly model: OnnxModel;
  readonly leaves: readonly LeafInput[];
  readonly outputs: readonly { readonly name: string; readonly onnxName: string; readonly shape: Shape }[];
  /** In the order of the program's gradients. */
  readonly gradients: readonly { readonly onnxName: string; readonly shape: Shape }[];
};

/**
 * Returns the program with its weight inputs turned into session constants, each using the weight's name as its external file name. A GPU
 * keeps constants in its memory, whereas inputs are uploaded at every step.
 */
export function withConstantWeights({ model, leaves, ...rest }: EmittedProgram): EmittedProgram {
  const weights = leaves.filter((leaf) => leaf.kind === 'weight');
  const constants = weights.map(({ name, onnxName, shape, dtype }) => {
    const byteLength = elementCount(shape) * (dtype === 'float32' ? 4 : 1);
    return { name: onnxName, type: dtype, shape, data: { file: name, offset: 0, byteLength } };
  });
  const names = new Set(constants.map(({ name }) => name));
  const inputs = model.inputs.filter(({ name }) => !names.has(name));
  return {
    ...rest,
    model: { ...model, inputs, initializers: [...model.initializers, ...constants] },
    leaves: leaves.filter(({ kind }) => kind !== 'weight'),
  };
}

/** The storage format of a quantised matrix: int8-rows.ts, or weight-groups.ts with 8 or 4 bits. */
export type QuantisedFormat = 'int8 rows' | 'int8 groups' | 'int4 groups';

/**
 * Decides how a weight reaches the session. It returns a byte range to memory-map from a file in the weight folder, null to feed the weight
 * as an input, or a quantised format to feed its integers and scales under the names below.
 */
export type WeightPlacement = (
  name: string,
  shape: Shape,
) => { readonly file: string; readonly offset: number; readonly byteLength: number } | QuantisedFormat | null;

export const integersOf = (name: string): string => `${name} integers`;
/** The name of a matrix's integers in transposed order. */
export const columnsOf = (name: string): string => `${name} columns`;
export const scalesOf = (name: string): string => `${name} scales`;
