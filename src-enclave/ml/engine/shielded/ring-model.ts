// Builds ONNX graphs for the two forms of an exact integer product.

import type { OnnxModel, OnnxNode } from '../onnx/model-writer.ts';
import type { RingMatrix } from './multiplier.ts';

/** How integers are multiplied: byte by byte, or as whole numbers in float64. */
export type RingForm = 'int8' | 'float64';

const FLOAT64 = 11;

/**
 * Builds x [rows, inner] · matrix (int8 [inner, outer]). The `int8` form maps bytes to int32; `float64` maps int32 to float64.
 * @param constant The matrix to build into the graph. Without it, the matrix is an input, and one session serves every matrix.
 */
export function productModel(form: RingForm, constant?: RingMatrix): OnnxModel {
  const node = (type: string, inputs: readonly string[], output: string, attributes = {}): OnnxNode => ({
    type,
    domain: '',
    inputs,
    outputs: [output],
    attributes,
  });
  const shape = [null, null];
  const matrix = { name: 'matrix', type: 'int8', shape } as const;
  const toFloats = { to: { int: FLOAT64 } };
  return {
    nodes:
      form === 'int8'
        ? [node('MatMulInteger', ['x', 'matrix'], 'products')]
        : [
            node('Cast', ['x'], 'x_floats', toFloats),
            node('Cast', ['matrix'], 'matrix_floats', toFloats),
            node('MatMul', ['x_floats', 'matrix_floats'], 'products'),
          ],
    inputs: [{ name: 'x', type: form === 'int8' ? 'uint8' : 'int32', shape }, ...(constant ? [] : [matrix])],
    outputs: [{ name: 'products', type: form === 'int8' ? 'int32' : 'float64', shape }],
    initializers: constant
      ? [{ ...matrix, shape: [constant.inner, constant.outer], data: { bytes: Buffer.from(constant.values) } }]
      : [],
  };
}
