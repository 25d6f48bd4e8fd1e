// Computes per-example gradients (one per text in a batch) and clips them per person for DP-SGD. One backward pass is enough:
// backpropagation through the model is shared, and only the final product of each trainable tensor's input and output gradient is computed
// per text.

import { expectDefined } from '../../common/base/expect.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import { gradients } from './gradient.ts';
import { reachableNodes, type Graph, type GraphNode, type Tensor } from './graph.ts';
import { operators } from './operators.ts';

type TextRows = {
  readonly batch: number;
  /** The row mapping that `packRows` uses to remove padding, or null if the batch is not packed. */
  readonly packing: { readonly packed: number; readonly gridRows: Tensor; readonly packedRows: Tensor } | null;
  /**
   * The input that selects rows across texts, if any. Selected rows are not grouped by text, so no trainable tensor may be used after it.
   */
  readonly picked: Tensor | null;
};

const noPerExampleRule = (kind: string): TypeError => new TypeError(`${kind}: no rule for per-example gradients`);

/** The operations that may be applied to trainable tensors before they are combined with per-text data. */
const rearrangingKinds: ReadonlySet<string> = new Set(['parameter', 'reshape', 'transpose', 'slice', 'sub']);
/** The operations that may combine trainable tensors with per-text data. */
const combiningKinds: ReadonlySet<string> = new Set(['matmul', 'add', 'mul', 'layerNorm', 'expand']);

/** Returns the nodes computed only from trainable tensors, constants and frozen weights. All texts share these. */
function sharedNodes(nodes: readonly GraphNode[], targets: readonly Tensor[], batch: number): ReadonlySet<GraphNode> {
  const shared = new Set(targets.map(({ node }) => node));
  const isFixed = ({ node }: Tensor): boolean => node.operation.kind === 'constant' || node.operation.kind === 'weight';
  for (const node of nodes) {
    const { operation, inputs } = node;
    if (!inputs.some((input) => shared.has(input.node))) continue;
    // This expansion gives every text its own copy, so the result is no longer shared.
    if (operation.kind === 'expand' && operation.shape[0] === batch) continue;
    if (inputs.every((input) => shared.has(input.node) || isFixed(input))) shared.add(node);
  }
  return shared;
}

/** Returns each target's per-text gradients as [batch, elements]. The loss must be a scalar sum over the texts. */
export function exampleGradients(
  graph: Graph,
  loss: Tensor,
  targets: readonly Tensor[],
  { batch, packing, picked }: TextRows,
): readonly Tensor[] {
  const op = operators(graph);
  const nodes = reachableNodes(graph, [loss]);
  const differentiated = nodes.filter(({ operation }) => operation.kind !== 'stopGradient');
  const shared = sharedNodes(differentiated, targets, batch);
  const users = differentiated.filter(
    (node) => !shared.has(node) && node.inputs.some((input) => shared.has(input.node)),
  );
  const unknown = [
    ...[...shared].filter(({ operation }) => !rearrangingKinds.has(operation.kind)),
    ...users.filter(({ operation }) => !combiningKinds.has(operation.kind)),
  ];
  if (unknown[0]) throw noPerExampleRule(unknown[0].operation.kind);
  if (picked !== null) {
    const behind = new Set([picked.node]);
    for (const node of nodes) if (node.inputs.some((input) => behind.has(input.node))) behind.add(node);
    const wrong = users.find((node) => behind.has(node));
    if (wrong) throw noPerExampleRule(wrong.operation.kind);
  }
  const slopes = gradients(
    graph,
    loss,
    users.map(({ outputs }) => expectDefined(outputs[0], 'output')),
  );

  const byText = (rows: Tensor): Tensor => {
    const [count = 0, width = 0] = rows.shape;
    const grid =
      packing !== null && count === packing.packed ? op.selectRows(rows, packing.gridRows, packing.packedRows) : rows;
    const [all = 0] = grid.shape;
    if (rows.shape.length !== 2 || all % batch !== 0) throw noPerExampleRule(`rows [${rows.shape.join()}]`);
    return op.reshape(grid, [batch, all / batch, width]);
  };
  /** Sums each text's rows, which gives the gradient of a vector that was broadcast over them. */
  const sumByText = (rows: Tensor): Tensor => op.reduceSum(byText(rows), 1);

  const accumulated = new Map<Tensor, Tensor>();
  const add = (tensor: Tensor, gradient: Tensor): void => {
    const own = op.reshape(gradient, [batch, ...tensor.shape]);
    const sum = accumulated.get(tensor);
    accumulated.set(tensor, sum ? op.add(sum, own) : own);
  };

  for (const [index, node] of users.entries()) {
    const slope = expectDefined(slopes[index], 'slope');
    for (const [place, input] of node.inputs.entries())
      if (shared.has(input.node)) add(input, ofUse(node, place, slope));
  }
  for (const node of nodes.toReversed()) {
    const gradient = node.outputs[0] && accumulated.get(node.outputs[0]);
    if (!gradient || !shared.has(node)) continue;
    for (const input of node.inputs) if (shared.has(input.node)) add(input, ofShared(node, input, gradient));
  }
  return targets.map((target) =>
    op.reshape(expectDefined(accumulated.get(target), 'gradient'), [batch, elementCount(target.shape)]),
  );

  /** Returns the per-text gradient of a shared input at a node that combines it with per-text rows. */
  function ofUse({ operation, inputs, outputs }: GraphNode, place: number, slope: Tensor): Tensor {
    const input = (at: number): Tensor => expectDefined(inputs[at], `${operation.kind} input ${at}`);
    switch (operation.kind) {
      case 'matmul': {
        if (place === 2) return sumByText(slope);
        if (place !== 1 || operation.transposeA) throw noPerExampleRule(operation.kind);
        const [rows, back] = [byText(input(0)), byText(slope)];
        const { alpha } = operation;
        return operation.transposeB
          ? op.matmul(back, rows, { transposeA: true, alpha })
          : op.matmul(rows, back, { transposeA: true, alpha });
      }
      case 'add':
        return sumByText(slope);
      case 'mul':
        return sumByText(op.mul(slope, input(1 - place)));
      case 'layerNorm': {
        if (place === 2) return sumByText(slope);
        const normal = op.mul(
          op.sub(input(0), expectDefined(outputs[1], 'mean')),
          expectDefined(outputs[2], 'deviation'),
        );
        return sumByText(op.mul(slope, normal));
      }
      case 'expand': {
        const { shape } = input(place);
        const from = slope.shape.length - shape.length;
        const spread = shape.flatMap((size, axis) =>
          from + axis > 0 && size === 1 && slope.shape[from + axis] !== 1 ? [from + axis] : [],
        );
        return spread.length > 0 ? op.reduceSum(slope, ...spread) : slope;
      }
      default:
        throw noPerExampleRule(operation.kind);
    }
  }

  /** Propagates the per-text gradient [batch, …] of a shared node to its input. */
  function ofShared({ operation }: GraphNode, { shape }: Tensor, gradient: Tensor): Tensor {
    switch (operation.kind) {
      case 'reshape':
        return gradient;
      case 'transpose': {
        const { permutation } = operation;
        return op.transpose(gradient, [0, ...Array.from(permutation, (_, axis) => 1 + permutation.indexOf(axis))]);
      }
      case 'slice': {
        const axis = operation.axis + 1;
        const zeros = (size: number): readonly Tensor[] =>
          size === 0 ? [] : [op.expand(graph.scalar(0), gradient.shape.with(axis, size))];
        const size = expectDefined(shape[operation.axis], 'axis');
        return op.concat(axis, ...zeros(operation.start), gradient, ...zeros(size - operation.end));
      }
      case 'sub':
        return gradient;
      default:
        throw noPerExampleRule(operation.kind);
    }
  }
}

/**
 * The inputs for per-person clipping. Each row of `people` [batch, batch] sums one person's texts, and `most` [1, 1] is the clipping norm.
 */
export type Clipping = { readonly people: Tensor; readonly most: Tensor };

/**
 * Clips each person's gradient to an L2 norm of at most `most`, measured over all tensors together, and sums over the people. Returns one
 * sum [1, elements] per tensor, and the norms before clipping. A person's factor is min(1, most / (norm + 1e-6)), as in Opacus (Abadi et
 * al. 2016, arXiv 1607.00133).
 */
export function clippedSums(
  graph: Graph,
  byText: readonly Tensor[],
  { people, most }: Clipping,
): { readonly sums: readonly Tensor[]; readonly lengths: Tensor } {
  const op = operators(graph);
  const ofPeople = byText.map((rows) => op.matmul(people, rows));
  const squares = ofPeople.map((rows) => op.reduceSum(op.mul(rows, rows), 1));
  const lengths = op.sqrt(squares.reduce((sum, next) => op.add(sum, next))); // [people, 1]
  const limits = op.expand(most, lengths.shape);
  const factors = op.div(limits, op.reduceMax(op.concat(1, limits, op.add(lengths, 1e-6)), 1));
  return { lengths, sums: ofPeople.map((rows) => op.matmul(factors, rows, { transposeA: true })) };
}
