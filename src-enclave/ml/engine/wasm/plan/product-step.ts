// Plans a matrix product as tiles of rows and columns whose panels fit in a core's L2 cache. Sums are split based on their length alone, so
// the bits of a result do not depend on the other dimensions or on the threads.

import { elementCount } from '../../../../common/base/named-tensors.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { rowsBeyond } from '../kernels/panel-kernel.ts';
import type { Sums } from '../kernels/product-kernel.ts';
import { panelBytesOf, stretchBytesOf, type BankedMatrix } from '../packed-matrix.ts';
import { blocksOf, elementBytes, lineBytes, panelColumns, stretchColumns } from '../sizes.ts';
import { maxTasks, piecesOf, type Cut, type PlannedStep, type Planning, type Rows } from './steps.ts';
import { elementOf, inputOf, widthOf, windowOf, type Value, type ValueOf } from './values.ts';

const maxPanelBytes = 112 * 1024;
const maxFloatWords = 256;
/** The target number of rows per tile. At this size, copying the panels takes a few per cent of a tile's time. */
const usualRows = 512;
/** The number of multiplications below which a tile is not worth handing to another thread. */
const minTileWork = 2 ** 18;

const cutInto = (size: number, pieces: number, step: number): Cut => ({ size, piece: roundUp(size / pieces, step) });

/** Chooses tile sizes so that the threads can share the work evenly. */
function tiles(threads: number, matrices: number, rows: number, columns: number, words: Cut, step: number) {
  const widest = Math.max(1, Math.floor(maxPanelBytes / (4 * words.piece * step))) * step;
  let [down, across] = [Math.max(1, Math.round(rows / usualRows)), Math.ceil(columns / widest)];
  const isEven = (count: number): boolean =>
    threads === 1 || count >= 8 * threads || (count % threads === 0 && count >= 2 * threads);
  while (!isEven(matrices * down * across) && rows * columns * words.size > minTileWork * down * across)
    if (rows / down > (8 * columns) / across || columns / across < 2 * panelColumns) down++;
    else across++;
  return { rows: cutInto(rows, down, 8), columns: cutInto(columns, across, step) };
}

/**
 * Returns the strides of a frozen matrix. Its rows are the product's columns in the forward pass, and are summed over in the backward pass.
 */
function heldStrides(matrix: BankedMatrix, isForward: boolean, terms: number) {
  const stride = panelBytesOf(matrix);
  const [ofRow, ofColumn] = [stride / panelColumns, stretchBytesOf(matrix.packing) / stretchColumns];
  return { stride, columnStride: isForward ? ofRow : ofColumn, pieceStride: terms * (isForward ? ofColumn : ofRow) };
}

function sumsOf(left: Value, hasScales: boolean): Sums {
  if (left.kind !== 'narrowed') return { of: 'float32' };
  if (left.narrowing !== 'rounded') return { of: 'halves' };
  return { of: 'int16', stepOffset: 2 * blocksOf(widthOf(left)).terms, hasScales };
}

export function productStep(planning: Planning, value: ValueOf<'product'>): PlannedStep {
  const { hasScales, factor, shape } = value;
  const [left, right] = [inputOf(value, 0), inputOf(value, 1)];
  const [others, addend] = [value.inputs.slice(0, hasScales ? 3 : 2), value.inputs[hasScales ? 3 : 2]];
  const outer = shape.slice(0, -2);
  const matrix = (of: Value, sizes = of.shape.slice(-2)): Rows & { readonly columnStride: number } => {
    const { strides, ...place } = planning.locate(of, [...outer, ...sizes]);
    return { ...place, outer: strides.slice(0, -2), stride: strides.at(-2) ?? 0, columnStride: strides.at(-1) ?? 0 };
  };
  const [a, b, depth] = [matrix(left), matrix(right), widthOf(left)];
  const blocks = left.kind === 'narrowed' ? blocksOf(depth) : null;
  const element = elementOf(windowOf(right).whole);
  const words = blocks
    ? { size: Math.ceil(depth / 2), piece: blocks.terms / 2 }
    : cutInto(depth, Math.ceil(depth / maxFloatWords), 4);
  const termsInWord = blocks ? 2 : 1;
  const isByColumns = b.columnStride !== elementBytes[element];
  const stride = isByColumns ? b.columnStride : b.stride;
  const held = planning.held(right);
  const step = held && !hasScales ? stretchColumns : panelColumns;
  const { rows, columns } = tiles(
    planning.threads,
    elementCount(outer),
    shape.at(-2) ?? 1,
    widthOf(value),
    words,
    step,
  );
  // The extra line keeps the panels from all starting in the same cache set.
  const panelBytes = (words.piece + 1) * lineBytes;
  planning.needScratch(Math.max((columns.piece / panelColumns) * panelBytes, rowsBeyond * stride + lineBytes));
  const kernelFor = (count: number): number =>
    planning.kernel({
      kind: 'product',
      sums: sumsOf(left, hasScales),
      columns: count,
      rowStride: a.stride,
      wordStride: blocks ? 4 : a.columnStride,
      unrollFactor: words.size % 4 === 0 ? 4 : 1,
    });
  const allTiles = elementCount(outer) * piecesOf(rows) * piecesOf(columns);
  const isAligned = addend?.shape.join() === shape.join();
  return {
    aligned: addend && isAligned ? [addend] : [],
    others: addend && !isAligned ? [...others, addend] : others,
    step: {
      kind: 'product',
      tasks: Math.min(allTiles, maxTasks(planning)),
      tiles: allTiles,
      kernels: [
        planning.kernel(
          held
            ? { kind: 'widening', packing: held.packing, bank: held.bank, isForward: hasScales }
            : { kind: 'panels', from: isByColumns ? 'columns' : 'rows', element },
        ),
        kernelFor(Math.min(columns.size, panelColumns)),
        kernelFor(columns.size % panelColumns || panelColumns),
      ],
      outer,
      rows,
      columns,
      words,
      panelBytes,
      factor,
      left: { ...a, pieceStride: blocks?.bytes ?? words.piece * a.columnStride },
      right: {
        ...b,
        stride,
        pieceStride: words.piece * termsInWord * b.stride,
        ...(held && heldStrides(held, hasScales, 2 * words.piece)),
      },
      result: matrix(value),
      addend: addend ? matrix(addend, shape.slice(-2)) : null,
      scales: hasScales ? planning.locate(inputOf(value, 2)) : null,
    },
  };
}
