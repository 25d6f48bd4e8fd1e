// Rewrites a program so that it reads a large frozen matrix as several matrices of consecutive rows. Electron cannot allocate 2 GiB at once,
// neither for an array nor inside ONNX Runtime, and the embeddings of a large vocabulary exceed that as float32.

import type { Graph, GraphNode, Tensor } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import type { Program, WeightPiece } from './executor.ts';
import { rewriteWeights } from './rewrite-weights.ts';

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
  return rewriteWeights(program, ({ operation, inputs: [first, second, addend] }, graph, copyOf) => {
    const whole = operation.kind === 'frozenLinear' ? second : first;
    const pieces =
      whole &&
      piecesIn(whole.node)?.map((piece) => ({
        ...piece,
        matrix: graph.weight(piece.name, whole.shape.with(0, piece.to - piece.from)),
      }));
    if (pieces && operation.kind === 'gather') return gathered(graph, pieces, copyOf(second));
    if (!pieces || operation.kind !== 'frozenLinear') return null;
    const product = multiplied(graph, pieces, copyOf(first), operation.transposed);
    return addend ? operators(graph).add(product, copyOf(addend)) : product;
  });
}
