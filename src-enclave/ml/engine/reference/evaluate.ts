// Implements every primitive of the tensor graph as a plain float64 loop. It is slow but easy to check, and serves as the reference for the
// other executors in tests and in the self-test. No model is trained or run on it.

import { expectDefined } from '../../../common/base/expect.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import type { GraphNode, TableValues, Tensor } from '../../tensor/graph.ts';
import type { BinaryKind, Operation, Shape, UnaryKind } from '../../tensor/operation.ts';
import { broadcastShapes } from '../../tensor/shapes.ts';

/**
 * Computes the error function to double precision, using its Maclaurin series near zero and the continued fraction of erfc elsewhere
 * (Abramowitz & Stegun 7.1.5 and 7.1.14).
 */
function erf(x: number): number {
  const magnitude = Math.abs(x);
  if (magnitude > 6) return Math.sign(x);
  if (magnitude < 2.5) {
    let term = x;
    let sum = x;
    for (let n = 1; n < 200 && Math.abs(term) > 1e-18 * Math.abs(sum); n++) {
      term *= (-x * x) / n;
      sum += term / (2 * n + 1);
    }
    return (2 / Math.sqrt(Math.PI)) * sum;
  }
  let fraction = magnitude;
  for (let n = 120; n >= 1; n--) fraction = magnitude + n / 2 / fraction;
  return Math.sign(x) * (1 - Math.exp(-magnitude * magnitude) / (Math.sqrt(Math.PI) * fraction));
}

export type Values = Float64Array | Int32Array;

function strides(shape: Shape): readonly number[] {
  const result = shape.map(() => 1);
  for (let axis = shape.length - 2; axis >= 0; axis--) result[axis] = at(result, axis + 1) * at(shape, axis + 1);
  return result;
}

function at(values: ArrayLike<number>, index: number): number {
  const value = values[index];
  if (value === undefined) throw new RangeError(`index ${index} is out of range for length ${values.length}`);
  return value;
}

const known = new Map<string, Int32Array>();

/** Returns the dot product of each element's indices with `steps`, in row-major order. Cached, because the same few requests recur. */
function positions(shape: Shape, steps: readonly number[]): Int32Array {
  const key = `${shape.join()} ${steps.join()}`;
  const kept = known.get(key);
  if (kept !== undefined) return kept;
  let result = Int32Array.of(0);
  for (const [axis, size] of shape.entries()) {
    const outer: Int32Array = result;
    result = new Int32Array(outer.length * size);
    for (let flat = 0; flat < result.length; flat++)
      result[flat] = (outer[Math.floor(flat / size)] ?? 0) + (flat % size) * at(steps, axis);
  }
  known.set(key, result);
  return result;
}

/** For each element of shape `to`, returns the flat index of its source in a tensor of shape `from` that is broadcast to it. */
function broadcastPositions(from: Shape, to: Shape): Int32Array {
  const own = strides(from).map((stride, axis) => (at(from, axis) === 1 ? 0 : stride));
  return positions(to, [...to.slice(from.length).map(() => 0), ...own]);
}

function gathered(values: Values, places: Int32Array, shift = 0): Float64Array {
  const out = new Float64Array(places.length);
  for (let flat = 0; flat < out.length; flat++) out[flat] = values[(places[flat] ?? 0) + shift] ?? Number.NaN;
  return out;
}

const binary: Record<BinaryKind, (a: number, b: number) => number> = {
  add: (a, b) => a + b,
  sub: (a, b) => a - b,
  mul: (a, b) => a * b,
  div: (a, b) => a / b,
};
const unary: Record<UnaryKind, (x: number) => number> = {
  neg: (x) => -x,
  exp: Math.exp,
  log: Math.log,
  sqrt: Math.sqrt,
  reciprocal: (x) => 1 / x,
  sigmoid: (x) => 1 / (1 + Math.exp(-x)),
  tanh: Math.tanh,
  erf,
};

function matmul(
  operation: Pick<Extract<Operation, { kind: 'matmul' }>, 'transposeA' | 'transposeB' | 'alpha'>,
  a: Tensor,
  b: Tensor,
  va: Values,
  vb: Values,
  shape: Shape,
): Float64Array {
  const out = new Float64Array(elementCount(shape));
  const inner = at(a.shape, operation.transposeA ? a.shape.length - 2 : a.shape.length - 1);
  const batch = broadcastShapes(a.shape.slice(0, -2), b.shape.slice(0, -2));
  const [sizeA, sizeB] = [elementCount(a.shape.slice(-2)), elementCount(b.shape.slice(-2))];
  const [rows, columns] = [at(shape, shape.length - 2), at(shape, shape.length - 1)];
  const [widthA, widthB] = [at(a.shape, a.shape.length - 1), at(b.shape, b.shape.length - 1)];
  const [rowA, stepA] = operation.transposeA ? [1, widthA] : [widthA, 1];
  const [columnB, stepB] = operation.transposeB ? [widthB, 1] : [1, widthB];
  const [placesA, placesB] = [a, b].map((tensor) => broadcastPositions(tensor.shape.slice(0, -2), batch));
  for (let flat = 0; flat < elementCount(batch); flat++) {
    const [baseA, baseB] = [(placesA?.[flat] ?? 0) * sizeA, (placesB?.[flat] ?? 0) * sizeB];
    for (let i = 0; i < rows; i++) {
      for (let j = 0; j < columns; j++) {
        let [sum, left, right] = [0, baseA + i * rowA, baseB + j * columnB];
        for (let k = 0; k < inner; k++, left += stepA, right += stepB)
          sum += (va[left] ?? Number.NaN) * (vb[right] ?? Number.NaN);
        out[(flat * rows + i) * columns + j] = operation.alpha * sum;
      }
    }
  }
  return out;
}

function softmax(values: Values, width: number): Float64Array {
  const out = Float64Array.from(values);
  for (let start = 0; start < out.length; start += width) {
    const row = out.subarray(start, start + width);
    const largest = row.reduce((m, x) => Math.max(m, x), -Infinity);
    const total = row.reduce((sum, x) => sum + Math.exp(x - largest), 0);
    for (const [index, x] of row.entries()) row[index] = Math.exp(x - largest) / total;
  }
  return out;
}

function reduce(
  input: Tensor,
  values: Values,
  shape: Shape,
  start: number,
  combine: (a: number, b: number) => number,
): Float64Array {
  const out = new Float64Array(elementCount(shape)).fill(start);
  const targets = broadcastPositions(shape, input.shape);
  for (const [flat, target] of targets.entries()) out[target] = combine(at(out, target), at(values, flat));
  return out;
}

export function evaluatePrimitive(
  node: GraphNode,
  values: readonly Values[],
  table: (label: string) => TableValues,
): Values {
  const { operation } = node;
  const input = (index: number): Tensor => expectDefined(node.inputs[index], operation.kind);
  const value = (index: number): Values => expectDefined(values[index], operation.kind);
  const { shape } = expectDefined(node.outputs[0], operation.kind);
  const out = new Float64Array(elementCount(shape));
  const spread = (index: number): Values => {
    const from = input(index).shape;
    return elementCount(from) === out.length ? value(index) : gathered(value(index), broadcastPositions(from, shape));
  };
  const addAddend = (result: Float64Array, index: number): Float64Array => {
    if (node.inputs[index] === undefined) return result;
    const addend = spread(index);
    return result.map((x, flat) => x + (addend[flat] ?? Number.NaN));
  };

  switch (operation.kind) {
    case 'constant': {
      const stored = table(operation.label);
      return stored instanceof Float32Array ? Float64Array.from(stored) : stored;
    }
    case 'add':
    case 'sub':
    case 'mul':
    case 'div': {
      const [apply, left, right] = [binary[operation.kind], spread(0), spread(1)];
      for (let flat = 0; flat < out.length; flat++)
        out[flat] = apply(left[flat] ?? Number.NaN, right[flat] ?? Number.NaN);
      return out;
    }
    case 'neg':
    case 'exp':
    case 'log':
    case 'sqrt':
    case 'reciprocal':
    case 'sigmoid':
    case 'tanh':
    case 'erf':
      return Float64Array.from(value(0), unary[operation.kind]);
    case 'toFloat':
      return Float64Array.from(value(0));
    case 'matmul':
      return addAddend(matmul(operation, input(0), input(1), value(0), value(1), shape), 2);
    case 'frozenLinear': {
      const product = { transposeA: false, transposeB: !operation.transposed, alpha: 1 };
      return addAddend(matmul(product, input(0), input(1), value(0), value(1), shape), 2);
    }
    case 'after':
    case 'reshape':
      return value(0);
    case 'transpose': {
      const from = strides(input(0).shape);
      const steps = operation.permutation.map((axis) => at(from, axis));
      return gathered(value(0), positions(shape, steps));
    }
    case 'concat': {
      const to = strides(shape);
      let start = 0;
      for (const [part, tensor] of node.inputs.entries()) {
        const shift = start * at(to, operation.axis);
        for (const [flat, place] of positions(tensor.shape, to).entries()) out[shift + place] = at(value(part), flat);
        start += at(tensor.shape, operation.axis);
      }
      return out;
    }
    case 'slice': {
      const from = strides(input(0).shape);
      return gathered(value(0), positions(shape, from), operation.start * at(from, operation.axis));
    }
    case 'expand':
      return spread(0);
    case 'selectRows':
    case 'gather': {
      const width = elementCount(input(0).shape.slice(1));
      for (const [position, row] of value(1).entries()) {
        for (let j = 0; j < width; j++) out[position * width + j] = at(value(0), row * width + j);
      }
      return out;
    }
    case 'scatterAddRows': {
      const width = at(shape, 1);
      for (const [position, row] of value(0).entries()) {
        for (let j = 0; j < width; j++)
          out[row * width + j] = at(out, row * width + j) + at(value(1), position * width + j);
      }
      return out;
    }
    case 'reduceSum':
      return reduce(input(0), value(0), shape, 0, (a, b) => a + b);
    case 'reduceMax':
      return reduce(input(0), value(0), shape, -Infinity, Math.max);
    case 'softmax':
      return softmax(value(0), at(shape, shape.length - 1));
    case 'oneHot':
      for (const [row, id] of value(0).entries()) out[row * operation.depth + id] = 1;
      return out;
    default:
      throw new TypeError(`the reference executor has no operator for ${operation.kind}`);
  }
}
