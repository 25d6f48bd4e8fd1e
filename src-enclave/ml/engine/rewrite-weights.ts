// Rebuilds a program with other ways to read its frozen matrices.

import { expectDefined } from '../../common/base/expect.ts';
import { Graph, reachableNodes, type GraphNode, type Tensor } from '../tensor/graph.ts';
import { lowerGraph } from '../tensor/lowering.ts';
import type { Program } from './executor.ts';

/**
 * Returns the result of a node in the new graph, or null to copy the node.
 * @param copyOf Returns the counterpart of one of the node's inputs in the new graph.
 */
type Rewrite = (node: GraphNode, graph: Graph, copyOf: (input: Tensor | undefined) => Tensor) => Tensor | null;

/** The loss is lowered first, so that only `gather` and `frozenLinear` read a frozen matrix. A weight that nothing reads is left out. */
export function rewriteWeights(program: Program, rewrite: Rewrite): Program {
  const kept = new Set(program.graph.nodes.map(({ operation }) => operation.kind));
  kept.delete('linearCrossEntropy');
  const source = lowerGraph(program.graph, [...program.outputs.values(), ...program.gradients], kept);
  const graph = new Graph();
  const made = new Map<Tensor, Tensor>();
  const copyOf = (tensor: Tensor | undefined): Tensor =>
    tensor?.node.operation.kind === 'weight'
      ? graph.apply(tensor.node.operation)
      : expectDefined(tensor && made.get(tensor), 'copied tensor');
  const copy = ({ operation, inputs }: GraphNode): readonly Tensor[] =>
    operation.kind === 'constant'
      ? [graph.constant(operation.label, operation.shape, source.graph.table(operation.label))]
      : graph.applyAll(operation, ...inputs.map(copyOf));
  for (const node of reachableNodes(source.graph, source.outputs)) {
    if (node.operation.kind === 'weight') continue;
    const rewritten = rewrite(node, graph, copyOf);
    const built = rewritten ? [rewritten] : copy(node);
    for (const [index, output] of node.outputs.entries()) made.set(output, expectDefined(built[index], 'output'));
  }
  const results = source.outputs.map(copyOf);
  const outputs = [...program.outputs.keys()].map((name, at) => [name, expectDefined(results[at], name)] as const);
  return { ...program, graph, outputs: new Map(outputs), gradients: results.slice(outputs.length) };
}
