// Builds the ONNX graph with which a GPU computes X·W mod 2³² exactly. Each word of X arrives as four signed bytes. The device multiplies
// them separately and combines their products in wrapping int32 arithmetic. W is an int8 constant, so it is uploaded only once.

import type { OnnxInitializer, OnnxModel, OnnxNode, OnnxValue } from '../onnx/model-writer.ts';
import type { RingMatrix } from './multiplier.ts';
import { pieces, type Piece } from './tiles.ts';

/**
 * The type in which the bytes are multiplied. WebGPU has no MatMulInteger, and CUDA has it only for int8 by int8
 * (onnxruntime/core/providers/cuda/math/matmul_integer.cc).
 */
export type GpuForm = 'int8' | 'float32';

/** A product of two signed bytes is at most 2¹⁴. Sums are exact up to 2²⁴ in float32, and below 2³¹ in int32. */
const maxTerms: Readonly<Record<GpuForm, number>> = { float32: 2 ** 10, int8: 2 ** 16 };
const INT32 = 6;

/** Returns the graph's inputs. Each takes a range of the columns of X, as byte planes [4 · rows, length] with the lowest plane first. */
export const gpuInputs = (form: GpuForm, inner: number): readonly (Piece & { readonly name: string })[] =>
  pieces(inner, maxTerms[form]).map((piece) => ({ ...piece, name: `x_${piece.from}` }));

/** Returns a graph whose only output is int32 [rows, outer]. */
export function gpuModel(form: GpuForm, { values, inner, outer }: RingMatrix): OnnxModel {
  const nodes: OnnxNode[] = [];
  const initializers: OnnxInitializer[] = [];
  const apply = (type: string, inputs: readonly string[], attributes = {}): string => {
    const output = `value_${nodes.length}`;
    nodes.push({ type, domain: '', inputs, outputs: [output], attributes });
    return output;
  };
  const constant = (type: OnnxValue['type'], shape: readonly number[], data: ArrayBufferView): string => {
    const name = `constant_${initializers.length}`;
    const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
    initializers.push({ name, type, shape, data: { bytes } });
    return name;
  };
  const multiply = (operands: readonly string[]): string => {
    if (form === 'int8') return apply('MatMulInteger', operands);
    const scale = constant('float32', [], Float32Array.of(1));
    const floats = operands.map((operand) => apply('DequantizeLinear', [operand, scale]));
    return apply('Cast', [apply('MatMul', floats)], { to: { int: INT32 } });
  };

  const inputs = gpuInputs(form, inner);
  const products = inputs.map(({ name, from, length }) => {
    const matrix = constant('int8', [length, outer], values.subarray(from * outer, (from + length) * outer));
    return multiply([name, matrix]);
  });
  const sums = products.reduce((sum, product) => apply('Add', [sum, product])); // [4 · rows, outer]
  const planes = ['plane_0', 'plane_1', 'plane_2', 'plane_3'];
  nodes.push({ type: 'Split', domain: '', inputs: [sums], outputs: planes, attributes: { num_outputs: { int: 4 } } });
  const base = constant('int32', [], Int32Array.of(256));
  const words = planes.reduceRight((higher, plane) => apply('Add', [apply('Mul', [higher, base]), plane]));
  return {
    nodes,
    initializers,
    inputs: inputs.map(({ name, length }) => ({ name, type: 'int8', shape: ['planes', length] })),
    outputs: [{ name: words, type: 'int32', shape: [null, outer] }],
  };
}
