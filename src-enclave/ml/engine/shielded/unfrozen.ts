// Removes the frozen linear layers from a program. Each one's operand is recorded and its result becomes an input. The remaining graph is
// what the enclave computes itself.

import { expectDefined } from '../../../common/base/expect.ts';
import { lowerGraph } from '../../tensor/lowering.ts';
import { Graph, reachableNodes, type Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { Program } from '../executor.ts';
import { tiledKindsOf } from '../wasm/plan/translate.ts';

/** `result` is x [rows, width] times a frozen matrix or its transpose. The widths of both tensors are multiples of 16. */
export type FrozenProduct = {
  readonly x: Tensor;
  readonly weight: string;
  /** As in the `frozenLinear` operator: false multiplies by Wᵀ, as in the forward pass. */
  readonly transposed: boolean;
  readonly result: Tensor;
};

type UnfrozenProgram = {
  readonly graph: Graph;
  readonly products: readonly FrozenProduct[];
  /** The named outputs in order, followed by the gradients. */
  readonly outputs: readonly Tensor[];
};

export const padded = (size: number): number => Math.ceil(size / 16) * 16;

function withWidth(graph: Graph, x: Tensor, width: number): Tensor {
  const op = operators(graph);
  const [rows = 0, held = 0] = x.shape;
  if (held === width) return x;
  return held > width ? op.slice(x, 1, 0, width) : op.concat(1, x, op.expand(graph.scalar(0), [rows, width - held]));
}

export function withoutFrozenLinears(program: Program): UnfrozenProgram {
  const wanted = [...program.outputs.values(), ...program.gradients];
  const lowered = lowerGraph(program.graph, wanted, tiledKindsOf(program));
  const graph = new Graph();
  const op = operators(graph);
  const products: FrozenProduct[] = [];
  const replaced = new Map<Tensor, Tensor>();
  const translate = (tensor: Tensor): Tensor => expectDefined(replaced.get(tensor), tensor.node.operation.kind);
  for (const node of reachableNodes(lowered.graph, lowered.outputs)) {
    const { operation } = node;
    const weight = node.inputs[1]?.node.operation;
    if (operation.kind === 'frozenLinear' && weight?.kind === 'weight') {
      const output = expectDefined(node.outputs[0], 'output');
      const [x, , addend] = node.inputs;
      const [rows = 0, width = 0] = output.shape;
      const operand = expectDefined(x, 'operand');
      const product: FrozenProduct = {
        x: withWidth(graph, translate(operand), padded(operand.shape[1] ?? 0)),
        weight: weight.name,
        transposed: operation.transposed,
        result: graph.input(`product ${products.length}`, [rows, padded(width)]),
      };
      products.push(product);
      const result = withWidth(graph, product.result, width);
      replaced.set(output, addend ? op.add(result, translate(addend)) : result);
      continue;
    }
    const built =
      operation.kind === 'constant'
        ? [graph.constant(operation.label, operation.shape, lowered.graph.table(operation.label))]
        : graph.applyAll(operation, ...node.inputs.map(translate));
    for (const [index, output] of node.outputs.entries())
      replaced.set(output, expectDefined(built[index], operation.kind));
  }
  return { graph, products, outputs: lowered.outputs.map(translate) };
}
