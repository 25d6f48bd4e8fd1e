// What a program becomes for ONNX Runtime: a model, and what is fed to it and read from it under which names.

import { elementCount } from '../../base/named-tensors.ts';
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
      /** Bytes for the integers of a matrix that is held as such. */
      readonly dtype: 'float32' | 'int8' | 'uint8';
    }
  | {
      /** Random bytes, which the graph makes a mask of. */
      readonly kind: 'dropoutDraws';
      readonly site: string;
      readonly onnxName: string;
      readonly shape: Shape;
    }
  | {
      /** What the program brings itself: a table, or sizes of its shapes. */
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
 * The same with the weights that are fed as constants of its session, under their names as file names. A GPU keeps constants, and is
 * handed what is fed at every step.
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

/** A matrix as integers: int8-rows.ts, or weight-groups.ts with 8 or 4 bits. */
export type HeldForm = 'int8 rows' | 'int8 groups' | 'int4 groups';

/**
 * Where a weight may be mapped from, as a file name beside the others and a place in it; null to feed it as an input, a form to
 * feed its integers and their scales, under the names below.
 */
export type WeightPlacement = (
  name: string,
  shape: Shape,
) => { readonly file: string; readonly offset: number; readonly byteLength: number } | HeldForm | null;

export const integersOf = (name: string): string => `${name} integers`;
/** The same, transposed. */
export const columnsOf = (name: string): string => `${name} columns`;
export const scalesOf = (name: string): string => `${name} scales`;
