// Activation checkpointing (Chen et al. 2016, arXiv 1604.06174). The forward pass keeps only the tensors through which everything flows,
// such as the hidden states between transformer blocks. The backward pass recomputes the rest one block at a time, when it is needed.

import { elementCount } from '../../common/base/named-tensors.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { gradients } from './gradient.ts';
import { Graph, reachableNodes, type GraphNode, type Tensor } from './graph.ts';
import type { LoweredGraph } from './lowering.ts';

const bytesPerFloat = 4;

function trainedNodes(graph: Graph, loss: Tensor, targets: readonly Tensor[]): readonly GraphNode[] {
  const trained = new Set(targets.map(({ node }) => node));
  const nodes: GraphNode[] = [];
  for (const node of reachableNodes(graph, [loss])) {
    if (!node.inputs.some((input) => trained.has(input.node))) continue;
    trained.add(node);
    nodes.push(node);
  }
  return nodes;
}

/**
 * Returns the size of all activations between the targets and the loss, including full attention score matrices. This is roughly the most
 * that must be kept for the backward pass.
 */
export function activationBytes(graph: Graph, loss: Tensor, targets: readonly Tensor[]): number {
  const scoresOf = ({ operation, inputs: [q, k] }: GraphNode) =>
    operation.kind === 'attention' && q && k ? [{ shape: q.shape.with(3, k.shape[2] ?? 0) }] : [];
  return trainedNodes(graph, loss, targets)
    .flatMap((node) => [...node.outputs, ...scoresOf(node)])
    .reduce((sum, { shape }) => sum + bytesPerFloat * elementCount(shape), 0);
}

function commonShape(tensors: readonly Tensor[]): string {
  const counts = new Map<string, number>();
  for (const { shape } of tensors) counts.set(shape.join(), (counts.get(shape.join()) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0] ?? '';
}

/** Finds the tensors through which all earlier results flow to the loss, and returns those that have the most common shape. */
function bottlenecks(nodes: readonly GraphNode[]): readonly Tensor[] {
  const lastUse = new Map<GraphNode, number>();
  for (const [place, node] of nodes.entries()) for (const { node: from } of node.inputs) lastUse.set(from, place);
  const found: Tensor[] = [];
  let reach = 0;
  for (const [place, node] of nodes.entries()) {
    // No earlier result is used after this node.
    if (place >= reach && node.outputs.length === 1) found.push(expectDefined(node.outputs[0], 'output'));
    reach = Math.max(reach, lastUse.get(node) ?? 0);
  }
  const shape = commonShape(found);
  return found.filter((tensor) => tensor.shape.join() === shape);
}

/**
 * Returns a new graph that keeps only the bottlenecks, with `outputs` followed by the gradients of `loss`. The results equal those of
 * `gradients`, but most of the forward pass is computed twice.
 */
export function checkpointedGradients(
  source: Graph,
  outputs: readonly Tensor[],
  loss: Tensor,
  targets: readonly Tensor[],
): LoweredGraph {
  const nodes = trainedNodes(source, loss, targets);
  const kept = bottlenecks(nodes);
  const slopes = gradients(source, loss, [...targets, ...kept]);
  const slopeOf = new Map(
    kept.map((tensor, index) => [tensor, expectDefined(slopes[targets.length + index], 'slope')]),
  );
  /** Maps each node between two kept tensors to those two tensors. */
  const between = new Map<GraphNode, readonly [Tensor, Tensor]>();
  let next = 0;
  for (const node of nodes) {
    const [before, after] = [kept[next - 1], kept[next]];
    if (after && node === after.node) next++;
    else if (before && after) between.set(node, [before, after]);
  }

  const graph = new Graph();
  const first = new Map<Tensor, Tensor>();
  const second = new Map<Tensor, Tensor>();
  const isForward = new Set(reachableNodes(source, outputs));
  const once = (tensor: Tensor): Tensor => expectDefined(first.get(tensor), tensor.node.operation.kind);
  const again = (tensor: Tensor, start: Tensor, end: Tensor): Tensor => {
    if (tensor === start)
      return graph.apply({ kind: 'after' }, once(start), once(expectDefined(slopeOf.get(end), 'slope')));
    if (!between.has(tensor.node)) return once(tensor);
    const known = second.get(tensor);
    if (known) return known;
    const inputs = tensor.node.inputs.map((input) => again(input, start, end));
    for (const [index, built] of graph.applyAll(tensor.node.operation, ...inputs).entries())
      second.set(expectDefined(tensor.node.outputs[index], 'output'), built);
    return expectDefined(second.get(tensor), 'output');
  };
  const wanted = [...outputs, ...slopes.slice(0, targets.length)];
  for (const node of reachableNodes(source, [...wanted, ...slopes])) {
    const { operation } = node;
    const inputs = node.inputs.map((input) => {
      const ends = isForward.has(node) ? undefined : between.get(input.node);
      return ends ? again(input, ...ends) : once(input);
    });
    const built =
      operation.kind === 'constant'
        ? [graph.constant(operation.label, operation.shape, source.table(operation.label))]
        : graph.applyAll(operation, ...inputs);
    for (const [index, output] of node.outputs.entries())
      first.set(output, expectDefined(built[index], operation.kind));
  }
  return { graph, outputs: wanted.map(once) };
}
