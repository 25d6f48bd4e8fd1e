// Rewrites any model's graph so that position-wise operations skip padding. Texts in a batch differ in length, and linear layers, norms and
// activations, which take nearly all of the time, need only the real positions. Rows are unpacked again for operations that need the full
// [batch, tokens] grid.

import { expectDefined } from '../../common/base/expect.ts';
import { Graph, reachableNodes, type GraphNode, type Tensor } from './graph.ts';
import type { LoweredGraph } from './lowering.ts';
import type { Operation } from './operation.ts';
import { operators, scatterColumns } from './operators.ts';

export type RowPacking = {
  readonly batch: number;
  readonly tokens: number;
  /** The number of packed rows: all real positions, plus at least one row of padding. */
  readonly packed: number;
  /** True if texts begin with the same tokens as the first text, and only that text has packed rows for them. */
  readonly sharesPrefix?: true;
};

const elementwise: ReadonlySet<string> = new Set(
  'add sub mul div neg exp log sqrt reciprocal sigmoid tanh erf gelu swiglu layerNorm rmsNorm'.split(' '),
);

/** Returns whether this is a leaf with rows [batch·tokens, width], such as a dropout mask or hidden states passed in as an input. */
function isGivenRows(operation: Operation, { batch, tokens }: RowPacking): boolean {
  return (
    (operation.kind === 'dropoutMask' || operation.kind === 'input') &&
    operation.shape.length === 2 &&
    operation.shape[0] === batch * tokens
  );
}

/** Returns whether this node flattens the grid [batch, tokens, …] to rows [batch·tokens, width]. */
function isGridAsRows(node: GraphNode, { batch, tokens }: RowPacking): boolean {
  const grid = node.operation.kind === 'gather' ? node.inputs[1]?.node : node;
  const [from, to] = [grid?.inputs[0]?.shape, node.outputs[0]?.shape];
  return (
    grid?.operation.kind === 'reshape' &&
    from?.[0] === batch &&
    from[1] === tokens &&
    to?.length === 2 &&
    to[0] === batch * tokens
  );
}

/** Returns the arguments of the call to `scatterColumns` that ends with this node, or null if there is none. */
function scatteredBy({ operation, inputs }: GraphNode) {
  const scatter = inputs[0]?.node;
  if (operation.kind !== 'transpose' || scatter?.operation.kind !== 'scatterAddRows') return null;
  const [ids, turned] = scatter.inputs;
  const x = turned?.node.operation.kind === 'transpose' ? turned.node.inputs[0] : undefined;
  return ids && x ? { ids, x, width: scatter.operation.rows } : null;
}

/** Fills the shared positions of all texts with the first text's rows. The gradient of those rows is then the sum over the texts. */
function withSharedPrefix(graph: Graph, rows: Tensor, { batch, tokens }: RowPacking): Tensor {
  const op = operators(graph);
  const isShared = graph.input('sharedPositions', [batch, tokens, 1]);
  const grid = op.reshape(rows, [batch, tokens, expectDefined(rows.shape[1], 'width')]);
  const first = op.slice(grid, 0, 0, 1); // [1, tokens, width]
  return op.reshape(op.add(op.mul(grid, op.sub(graph.scalar(1), isShared)), op.mul(first, isShared)), rows.shape);
}

/**
 * Returns a new graph with the same outputs and two extra int32 inputs. `packedRows` [packed] gives the grid position of each packed row.
 * `gridRows` [batch·tokens] gives the packed row of each position, with padding positions pointing to a padding row. Values at padding
 * positions must not affect the loss. With `sharesPrefix`, which needs causal attention, the float32 input `sharedPositions` [batch, tokens, 1]
 * is 1 where a text takes the first text's row, and `gridRows` treats those positions as padding.
 */
export function packRows(source: Graph, outputs: readonly Tensor[], packing: RowPacking): LoweredGraph {
  const graph = new Graph();
  const op = operators(graph);
  const packedRows = graph.input('packedRows', [packing.packed], 'int32');
  const gridRows = graph.input('gridRows', [packing.batch * packing.tokens], 'int32');
  const whole = new Map<Tensor, Tensor>();
  const packed = new Map<Tensor, Tensor>();
  const isRows = new Set<Tensor>();

  const unpacked = (tensor: Tensor): Tensor => {
    const rows = op.selectRows(expectDefined(packed.get(tensor), 'rows'), gridRows, packedRows);
    return packing.sharesPrefix ? withSharedPrefix(graph, rows, packing) : rows;
  };
  const wholeOf = (tensor: Tensor): Tensor => {
    const known = whole.get(tensor) ?? unpacked(tensor);
    whole.set(tensor, known);
    return known;
  };
  const packedOf = (tensor: Tensor): Tensor => {
    if (!isRows.has(tensor)) return wholeOf(tensor);
    const known = packed.get(tensor) ?? op.selectRows(wholeOf(tensor), packedRows, gridRows);
    packed.set(tensor, known);
    return known;
  };
  const isRowWise = ({ operation, inputs }: GraphNode): boolean => {
    const [first, second] = inputs;
    if (operation.kind === 'frozenLinear') return first !== undefined && isRows.has(first);
    if (operation.kind === 'matmul')
      return first !== undefined && isRows.has(first) && !operation.transposeA && !(second && isRows.has(second));
    return (
      elementwise.has(operation.kind) &&
      inputs.some((input) => isRows.has(input)) &&
      inputs.every((input) => isRows.has(input) || input.shape.length < 2 || input.shape[0] === 1)
    );
  };

  /** Builds a node's outputs from packed rows. Returns null if it needs the whole grid. */
  const onPackedRows = (node: GraphNode): readonly Tensor[] | null => {
    const scattered = scatteredBy(node);
    if (scattered && isRows.has(scattered.x))
      return [scatterColumns(op, wholeOf(scattered.ids), packedOf(scattered.x), scattered.width)];
    return isRowWise(node) ? graph.applyAll(node.operation, ...node.inputs.map(packedOf)) : null;
  };

  for (const node of reachableNodes(source, outputs)) {
    const { operation } = node;
    const ofPacked = onPackedRows(node);
    if (ofPacked) {
      for (const [index, output] of node.outputs.entries()) {
        isRows.add(output);
        packed.set(output, expectDefined(ofPacked[index], operation.kind));
      }
      continue;
    }
    const built =
      operation.kind === 'constant'
        ? [graph.constant(operation.label, operation.shape, source.table(operation.label))]
        : graph.applyAll(operation, ...node.inputs.map(wholeOf));
    for (const [index, output] of node.outputs.entries()) {
      whole.set(output, expectDefined(built[index], operation.kind));
      if (isGivenRows(operation, packing) || isGridAsRows(node, packing)) isRows.add(output);
    }
  }
  return { graph, outputs: outputs.map(wholeOf) };
}
