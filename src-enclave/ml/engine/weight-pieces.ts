// Rewrites a program so that it reads a large frozen matrix as several matrices of consecutive rows. Electron cannot allocate 2 GiB at once,
// neither for an array nor inside ONNX Runtime, and the embeddings of a large vocabulary exceed that as float32.

import { expectDefined } from '../../common/base/expect.ts';
import { Graph, reachableNodes, type GraphNode, type Tensor } from '../tensor/graph.ts';
import { lowerGraph } from '../tensor/lowering.ts';
import { operators } from '../tensor/operators.ts';
import type { Program, WeightPiece } from './executor.ts';

type Piece = WeightPiece & { readonly matrix: Tensor };

/** Looks each ID up in every piece, and keeps the row of the piece that has it. */
function gathered(graph: Graph, pieces: readonly Piece[], ids: Tensor): Tensor {
  const op = operators(graph);
  const rows = pieces.at(-1)?.to ?? 0;
  const parts = pieces.map(({ name, from, to, matrix }) => {
    const places = graph.constant(`places in ${name}`, [rows], () =>
      new Int32Array(rows).map((_, id) => (id >= from && id < to ? id - from : 0)),
    );
    const isInside = graph.constant(`inside ${name}`, [rows, 1], () => new Float32Array(rows).fill(1, from, to));
    return op.mul(op.gather(matrix, op.gather(places, ids)), op.gather(isInside, ids));
  });
  return parts.reduce((sum, part) => op.add(sum, part));
}

function multiplied(graph: Graph, pieces: readonly Piece[], x: Tensor, isTransposed: boolean): Tensor {
  const op = operators(graph);
  if (!isTransposed) return op.concat(1, ...pieces.map(({ matrix }) => op.frozenLinear(x, matrix)));
  return pieces
    .map(({ from, to, matrix }) => op.frozenLinearTransposed(op.slice(x, 1, from, to), matrix))
    .reduce((sum, part) => op.add(sum, part));
}

/** @param piecesOf Returns the pieces of a weight, or null if it is read whole. If all are read whole, the program is returned as it is. */
export function withWeightPieces(program: Program, piecesOf: (name: string) => readonly WeightPiece[] | null): Program {
  const piecesIn = ({ operation }: GraphNode) => (operation.kind === 'weight' ? piecesOf(operation.name) : null);
  if (!program.graph.nodes.some(piecesIn)) return program;
  // Once the loss is lowered, only lookups and products read a frozen matrix.
  const kept = new Set(program.graph.nodes.map(({ operation }) => operation.kind));
  kept.delete('linearCrossEntropy');
  const source = lowerGraph(program.graph, [...program.outputs.values(), ...program.gradients], kept);
  const graph = new Graph();
  const op = operators(graph);
  const made = new Map<Tensor, Tensor>();
  const of = (tensor: Tensor | undefined): Tensor => expectDefined(tensor && made.get(tensor), 'whole tensor');
  const split = (tensor: Tensor | undefined): readonly Piece[] | undefined =>
    tensor &&
    piecesIn(tensor.node)?.map((piece) => ({
      ...piece,
      matrix: graph.weight(piece.name, tensor.shape.with(0, piece.to - piece.from)),
    }));
  const rebuilt = ({ operation, inputs }: GraphNode): readonly Tensor[] => {
    const [first, second, addend] = inputs;
    if (operation.kind === 'constant')
      return [graph.constant(operation.label, operation.shape, source.graph.table(operation.label))];
    const pieces = split(operation.kind === 'frozenLinear' ? second : first);
    if (pieces && operation.kind === 'gather') return [gathered(graph, pieces, of(second))];
    if (!pieces || operation.kind !== 'frozenLinear') return graph.applyAll(operation, ...inputs.map(of));
    const product = multiplied(graph, pieces, of(first), operation.transposed);
    return [addend ? op.add(product, of(addend)) : product];
  };
  for (const node of reachableNodes(source.graph, source.outputs)) {
    if (piecesIn(node)) continue;
    const built = rebuilt(node);
    for (const [index, output] of node.outputs.entries()) made.set(output, expectDefined(built[index], 'output'));
  }
  const results = source.outputs.map(of);
  const outputs = [...program.outputs.keys()].map((name, at) => [name, expectDefined(results[at], name)] as const);
  return { ...program, graph, outputs: new Map(outputs), gradients: results.slice(outputs.length) };
}
