// Implements the tensor graph's primitives in TensorFlow.js. Each call returns one tensor, which the caller must dispose of. Intermediate
// tensors are freed by `tf.tidy`.

import type { Tensor as Value } from '@tensorflow/tfjs-core';
import { expectDefined } from '../../../common/base/expect.ts';
import type { GraphNode } from '../../tensor/graph.ts';
import type { OperationOf, OperationKind } from '../../tensor/operation.ts';
import { broadcastShapes } from '../../tensor/shapes.ts';
import type { LoadedLibrary, TensorLibrary } from './load-library.ts';

type Product = OperationOf<'matmul'>;

/** Swaps the last two axes. */
function transposeLastAxes(tf: TensorLibrary, x: Value): Value {
  const axes = x.shape.map((_, axis) => axis);
  return tf.transpose(x, [...axes.slice(0, -2), x.rank - 1, x.rank - 2]);
}

/** Broadcasts both operands to the same batch shape, because the wasm backend mismatches batches of different shapes. */
function inPairs(tf: TensorLibrary, a: Value, b: Value): readonly [Value, Value] {
  const batch = broadcastShapes(a.shape.slice(0, -2), b.shape.slice(0, -2));
  const repeated = (x: Value): Value =>
    x.shape.slice(0, -2).join() === batch.join() ? x : tf.broadcastTo(x, [...batch, ...x.shape.slice(-2)]);
  return [repeated(a), repeated(b)];
}

/** Multiplies two matrices. On the wasm backend it transposes them first, which is several times faster than a transposed product. */
function product({ tf, backend }: LoadedLibrary, inputs: readonly Value[], operation: Product): Value {
  const [first, second, addend] = inputs;
  const { transposeA, transposeB, alpha } = operation;
  const isWasm = backend === 'wasm';
  return tf.tidy(() => {
    const [a, b] = inPairs(tf, expectDefined(first, 'a'), expectDefined(second, 'b'));
    const result = isWasm
      ? tf.matMul(transposeA ? transposeLastAxes(tf, a) : a, transposeB ? transposeLastAxes(tf, b) : b)
      : tf.matMul(a, b, transposeA, transposeB);
    const scaled = alpha === 1 ? result : tf.mul(result, alpha);
    return addend ? tf.add(scaled, addend) : scaled;
  });
}

const unary: Partial<Record<OperationKind, (tf: TensorLibrary, x: Value) => Value>> = {
  neg: (tf, x) => tf.neg(x),
  exp: (tf, x) => tf.exp(x),
  log: (tf, x) => tf.log(x),
  sqrt: (tf, x) => tf.sqrt(x),
  reciprocal: (tf, x) => tf.div(1, x),
  sigmoid: (tf, x) => tf.sigmoid(x),
  tanh: (tf, x) => tf.tanh(x),
  erf: (tf, x) => tf.erf(x),
  softmax: (tf, x) => tf.softmax(x),
  toFloat: (tf, x) => tf.cast(x, 'float32'),
};

/** Computes the first output of a node that is neither a leaf nor a composite. */
export function applyPrimitive(library: LoadedLibrary, { operation }: GraphNode, inputs: readonly Value[]): Value {
  const { tf } = library;
  const input = (index: number): Value => expectDefined(inputs[index], `${operation.kind} input ${index}`);
  switch (operation.kind) {
    case 'add':
    case 'sub':
    case 'mul':
    case 'div':
      return tf[operation.kind](input(0), input(1));
    case 'matmul':
      return product(library, inputs, operation);
    case 'frozenLinear':
      return product(library, inputs, {
        kind: 'matmul',
        transposeA: false,
        transposeB: !operation.transposed,
        alpha: 1,
      });
    case 'reshape':
      return tf.reshape(input(0), [...operation.shape]);
    case 'transpose':
      return tf.transpose(input(0), [...operation.permutation]);
    case 'concat':
      return tf.concat([...inputs], operation.axis);
    case 'slice': {
      const { axis, start, end } = operation;
      const { shape } = input(0);
      return tf.slice(
        input(0),
        shape.map((_, index) => (index === axis ? start : 0)),
        shape.map((size, index) => (index === axis ? end - start : size)),
      );
    }
    case 'expand':
      return tf.broadcastTo(input(0), [...operation.shape]);
    case 'after':
      return tf.clone(input(0));
    case 'gather':
    case 'selectRows':
      return tf.gather(input(0), input(1));
    case 'scatterAddRows': {
      const [ids, updates] = [input(0), input(1)];
      return tf.tidy(() =>
        tf.scatterND(tf.reshape(ids, [ids.size, 1]), updates, [operation.rows, updates.shape[1] ?? 0]),
      );
    }
    case 'reduceSum':
      return tf.sum(input(0), [...operation.axes], true);
    case 'reduceMax':
      return tf.max(input(0), [...operation.axes], true);
    case 'oneHot':
      return tf.tidy(() => tf.cast(tf.oneHot(input(0), operation.depth), 'float32'));
    default:
      return expectDefined(unary[operation.kind], `TensorFlow operator for ${operation.kind}`)(tf, input(0));
  }
}
