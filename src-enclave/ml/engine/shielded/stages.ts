// Splits a program at its frozen linear layers into stages, each an enclave computation followed by requests to the accelerator. Products
// that are ready at the same time are requested together, and those with the same input (q, k, v; gate, up) are merged into one.

import { expectDefined } from '../../../common/base/expect.ts';
import { reachableNodes, type GraphNode, type Tensor } from '../../tensor/graph.ts';
import type { Program } from '../executor.ts';
import { buildSegment, type SegmentProgram } from './segment.ts';
import { withoutFrozenLinears, type FrozenProduct } from './unfrozen.ts';

/** One outsourced product: x times one or more matrices side by side. Each result takes its own range of the columns. */
export type Exchange = {
  readonly x: Tensor;
  readonly weights: readonly string[];
  readonly transposed: boolean;
  readonly results: readonly Tensor[];
};

export type Stage = {
  /** The enclave's computation in this stage. Null if there is none. */
  readonly segment: SegmentProgram | null;
  /** The products to request after the segment has run. */
  readonly exchanges: readonly Exchange[];
  readonly released: readonly Tensor[];
};

type StagedProgram = { readonly stages: readonly Stage[]; readonly outputs: readonly Tensor[] };

const isLeaf = (node: GraphNode): boolean => node.inputs.length === 0;
const isInteger = (node: GraphNode): boolean => node.outputs.every(({ dtype }) => dtype === 'int32');

const elementWise = new Set(['add', 'sub', 'mul', 'div', 'neg', 'exp', 'sigmoid', 'tanh', 'erf']);

/**
 * Returns the nodes that every stage computes for itself, because a value that passes between stages is copied twice. These are integer
 * tensors (IDs, positions), so that only floats pass; embedding tables; dropout masks; and element-wise functions of a single outsourced
 * product, such as the terms of an activation function that the backward pass needs.
 */
function repeatedNodes(nodes: readonly GraphNode[], products: readonly FrozenProduct[]): Set<GraphNode> {
  const origins = new Map(products.map(({ result: { node } }) => [node, node]));
  const repeated = new Set<GraphNode>();
  for (const node of nodes) {
    const { kind } = node.operation;
    const isTable = kind === 'weight' && node.outputs[0]?.shape.length === 2;
    if (isTable || kind === 'dropoutMask' || (!isLeaf(node) && isInteger(node))) repeated.add(node);
    if (!elementWise.has(kind)) continue;
    const varying = node.inputs.filter((input) => !['weight', 'constant'].includes(input.node.operation.kind));
    const [origin, ...others] = varying.map((input) => origins.get(input.node));
    if (origin === undefined || others.some((other) => other !== origin)) continue;
    origins.set(node, origin);
    repeated.add(node);
  }
  return repeated;
}

/** Returns the earliest stage at which each node can be computed. An outsourced product comes one stage after its operand. */
function earliestStages(nodes: readonly GraphNode[], products: readonly FrozenProduct[]): Map<GraphNode, number> {
  const stages = new Map<GraphNode, number>();
  const operandOf = new Map(products.map(({ x, result }) => [result.node, x.node]));
  const stageOf = (node: GraphNode): number => expectDefined(stages.get(node), 'stage');
  for (const node of nodes) {
    const operand = operandOf.get(node);
    stages.set(node, operand ? stageOf(operand) + 1 : Math.max(0, ...node.inputs.map((input) => stageOf(input.node))));
  }
  return stages;
}

/** Delays each node until the stage that first needs it, so that values derived for the backward pass are not held in memory early. */
function latestStages(
  nodes: readonly GraphNode[],
  earliest: ReadonlyMap<GraphNode, number>,
  fixed: ReadonlySet<GraphNode>,
): Map<GraphNode, number> {
  const needed = new Map<GraphNode, number>();
  const stages = new Map<GraphNode, number>();
  for (const node of nodes.toReversed()) {
    const stage = fixed.has(node) ? expectDefined(earliest.get(node), 'stage') : expectDefined(needed.get(node), 'use');
    stages.set(node, stage);
    for (const { node: input } of node.inputs) needed.set(input, Math.min(stage, needed.get(input) ?? stage));
  }
  return stages;
}

function exchangesOf(
  products: readonly FrozenProduct[],
  earliest: ReadonlyMap<GraphNode, number>,
): readonly (readonly Exchange[])[] {
  const byStage: Exchange[][] = [];
  const fused = new Map<string, FrozenProduct[]>();
  for (const product of products) {
    const key = `${product.x.node.id}.${product.x.index} ${product.transposed}`;
    fused.set(key, [...(fused.get(key) ?? []), product]);
  }
  for (const together of fused.values()) {
    const { x, transposed } = expectDefined(together[0], 'product');
    const stage = expectDefined(earliest.get(x.node), 'stage');
    (byStage[stage] ??= []).push({
      x,
      transposed,
      weights: together.map(({ weight }) => weight),
      results: together.map(({ result }) => result),
    });
  }
  return byStage;
}

export function cutAtFrozenLinears(program: Program): StagedProgram {
  const { graph, products, outputs } = withoutFrozenLinears(program);
  const nodes = reachableNodes(graph, [...outputs, ...products.map(({ x }) => x)]);
  const earliest = earliestStages(nodes, products);
  const fixed = new Set([...outputs, ...products.map(({ x }) => x)].map(({ node }) => node));
  const latest = latestStages(nodes, earliest, fixed);
  const exchanges = exchangesOf(products, earliest);
  const count = 1 + Math.max(...latest.values());

  const repeated = repeatedNodes(nodes, products);
  const isInside = (node: GraphNode): boolean => !isLeaf(node) && !isInteger(node);
  /** The last stage in which a segment or an exchange reads each tensor. Program outputs are never released. */
  const lastUse = new Map<Tensor, number>();
  const use = (tensor: Tensor, stage: number): void => {
    lastUse.set(tensor, Math.max(stage, lastUse.get(tensor) ?? 0));
  };
  const ownNodes = Array.from({ length: count }, (): GraphNode[] => []);
  for (const node of nodes.filter(isInside)) ownNodes[expectDefined(latest.get(node), 'stage')]?.push(node);
  const segments = ownNodes.map((own, stage) => {
    const segment = buildSegment(graph, own, ({ node }) => repeated.has(node));
    for (const { tensor } of segment.inputs) use(tensor, stage);
    return segment;
  });
  for (const [stage, asked] of exchanges.entries()) for (const { x } of asked ?? []) use(x, stage);
  for (const output of outputs) use(output, count);
  const released = segments.map((): Tensor[] => []);
  for (const [tensor, stage] of lastUse) released[stage]?.push(tensor);

  return {
    outputs,
    stages: segments.map((segment, stage) => ({
      segment: segment.keeping((tensor) => lastUse.has(tensor)),
      exchanges: exchanges[stage] ?? [],
      released: released[stage] ?? [],
    })),
  };
}
