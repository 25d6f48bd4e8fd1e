// Random graphs over the operators of the tensor graph, from a seed: matrices of a few sizes, combined again and again. Values
// are squashed where they would grow, so that rounding stays small.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import type { Tensor } from '../../src-enclave/ml/tensor/graph.ts';
import type { Operators } from '../../src-enclave/ml/tensor/operators.ts';
import type { OperatorCase } from './operator-cases.ts';

const smallSizes = [2, 3, 4, 6];
/** Around the widths of vectors and panels. */
export const wideSizes = [1, 8, 13, 16, 43];
const rowsOf = (x: Tensor): number => expectDefined(x.shape[0], 'rows');
const columnsOf = (x: Tensor): number => expectDefined(x.shape[1], 'columns');

/** One more matrix out of `x`, or out of `x` and another that fits it. */
type Move = (op: Operators, x: Tensor, fitting: (rows: number | null, columns: number | null) => Tensor) => Tensor;

const moves: readonly Move[] = [
  (op, x, fit) => op.add(x, fit(rowsOf(x), columnsOf(x))),
  (op, x, fit) => op.sub(x, fit(1, columnsOf(x))),
  (op, x, fit) => op.mul(x, fit(rowsOf(x), columnsOf(x))),
  (op, x, fit) => op.div(x, op.add(op.exp(op.tanh(fit(rowsOf(x), columnsOf(x)))), 0.5)),
  (op, x) => op.log(op.add(op.sigmoid(x), 0.2)),
  (op, x) => op.sqrt(op.add(op.mul(x, x), 0.3)),
  (op, x) => op.reciprocal(op.add(op.mul(x, x), 1)),
  (op, x) => op.erf(op.neg(x)),
  (op, x, fit) => op.matmul(x, fit(columnsOf(x), null), { alpha: 0.5 }),
  (op, x, fit) => op.matmul(x, fit(null, columnsOf(x)), { transposeB: true }),
  (op, x, fit) => op.matmul(x, fit(rowsOf(x), null), { transposeA: true }),
  (op, x, fit) => op.matmul(fit(rowsOf(x), null), x, { transposeA: true, alpha: 0.7 }, fit(1, columnsOf(x))),
  (op, x) => op.transpose(x, [1, 0]),
  (op, x) => op.softmax(x),
  (op, x) => op.gelu(x, 'none'),
  (op, x) => op.gelu(x, 'tanh'),
  (op, x, fit) => op.swiglu(x, fit(rowsOf(x), columnsOf(x))),
  (op, x) => op.mul(x, op.reduceSum(op.tanh(x), 1)),
  (op, x) => op.sub(x, op.expand(op.reduceSum(x, 0), x.shape)),
  (op, x) => op.slice(op.concat(0, x, op.tanh(x)), 0, 1, rowsOf(x) + 1),
  (op, x) =>
    op.reshape(op.transpose(op.reshape(x, [1, rowsOf(x), columnsOf(x)]), [2, 0, 1]), [columnsOf(x), rowsOf(x)]),
];

function walk(op: Operators, pool: Tensor[], random: Random, steps: number): Tensor {
  const pick = (): Tensor => expectDefined(pool[random.integer(pool.length)], 'tensor');
  const fitting = (rows: number | null, columns: number | null): Tensor => {
    const wanted = pool.filter((x) => (rows ?? rowsOf(x)) === rowsOf(x) && (columns ?? columnsOf(x)) === columnsOf(x));
    const found = wanted[random.integer(Math.max(1, wanted.length))];
    const shape = [rows ?? 3, columns ?? 3];
    return found ?? op.expand(op.reduceSum(op.tanh(pick()), 0, 1), shape);
  };
  for (let i = 0; i < steps; i++) {
    const made = expectDefined(moves[random.integer(moves.length)], 'move')(op, pick(), fitting);
    pool.push(i % 3 === 2 ? op.tanh(made) : made);
  }
  return op.concat(0, ...pool.map((x) => op.reshape(op.tanh(op.reduceSum(x, 1)), [rowsOf(x)])));
}

/** A case like those of single operators, made of `steps` of them. */
export function randomGraph(seed: number, steps = 14, sizes = smallSizes): OperatorCase {
  const shapes = createRandom(seed, 'shapes');
  const size = (): number => expectDefined(sizes[shapes.integer(sizes.length)], 'size');
  const parameters = Object.fromEntries(['a', 'b', 'c', 'd'].map((name) => [name, [size(), size()]]));
  return {
    name: `graph ${seed}`,
    parameters,
    build: (op, tensor) => walk(op, Object.keys(parameters).map(tensor), createRandom(seed, 'walk'), steps),
  };
}
