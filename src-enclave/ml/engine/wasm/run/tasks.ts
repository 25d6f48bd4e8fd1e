// Executes one task of a step by computing its addresses and calling its kernels.

import { expectDefined } from '../../../../common/base/expect.ts';
import { dropoutDraws } from '../../dropout.ts';
import { unpackRow } from '../packed-matrix.ts';
import {
  piecesOf,
  type DirectStep,
  type DrawStep,
  type Place,
  type ProductStep,
  type Rows,
  type RowStep,
  type ScatterStep,
  type Step,
  type UnpackStep,
} from '../plan/steps.ts';
import { drawsTogether, lineBytes, panelColumns, zerosAddress } from '../sizes.ts';
import { attend } from './attention-task.ts';
import { addressOf, startOf, type Kernel, type RunContext } from './thread-state.ts';

/** @param place The flat index over the axes in `sizes`. */
function rowAddress(at: RunContext, rows: Rows, sizes: readonly number[], place: number, row: number): number {
  let address = addressOf(at, rows) + row * rows.stride;
  for (let [axis, rest] = [sizes.length - 1, place]; axis >= 0; axis--) {
    const size = sizes[axis] ?? 1;
    address += (rest % size) * (rows.outer[axis] ?? 0);
    rest = Math.floor(rest / size);
  }
  return address;
}

function computeRows(at: RunContext, { kernel, outer, rows, operands }: RowStep, task: number, tasks: number): void {
  const run = expectDefined(at.kernels[kernel], 'kernel');
  const all = outer.reduce((product, size) => product * size, rows);
  const end = startOf(task + 1, tasks, all);
  for (let next = startOf(task, tasks, all); next < end;) {
    const [place, row] = [Math.floor(next / rows), next % rows];
    const count = Math.min(rows - row, end - next);
    const values = [count, at.scratch];
    for (const operand of operands) {
      const { stride, tableRows } = operand;
      values.push(rowAddress(at, operand, outer, place, tableRows > 0 ? 0 : row), stride, tableRows);
    }
    run(...values);
    next += count;
  }
}

function multiplyTile(at: RunContext, step: ProductStep, tile: number): void {
  const { outer, rows, columns, words, left, right, result, panelBytes } = step;
  const [across, down] = [piecesOf(columns), piecesOf(rows)];
  const place = Math.floor(tile / (across * down));
  const [row, column] = [(Math.floor(tile / across) % down) * rows.piece, (tile % across) * columns.piece];
  const [height, width] = [Math.min(rows.piece, rows.size - row), Math.min(columns.piece, columns.size - column)];
  const wholePanels = Math.floor(width / panelColumns);
  const kernel = (index: 0 | 1 | 2): Kernel => expectDefined(at.kernels[step.kernels[index]], 'kernel');
  for (let piece = 0; piece * words.piece < words.size; piece++) {
    const depth = Math.min(words.piece, words.size - piece * words.piece);
    const source = rowAddress(at, right, outer, place, 0) + piece * right.pieceStride + column * right.columnStride;
    kernel(0)(depth, width, source, right.stride, at.scratch, panelBytes);
    const addend = piece === 0 ? step.addend : result;
    const multiply = (run: Kernel, first: number, panels: number): void => {
      const skipped = 4 * column + first * lineBytes;
      run(
        height,
        panels,
        depth,
        rowAddress(at, left, outer, place, row) + piece * left.pieceStride,
        at.scratch + first * panelBytes,
        panelBytes,
        rowAddress(at, result, outer, place, row) + skipped,
        result.stride,
        addend ? rowAddress(at, addend, outer, place, row) + skipped : zerosAddress,
        addend?.stride ?? 0,
        addend ? lineBytes : 0,
        step.scales ? addressOf(at, step.scales) + skipped : zerosAddress,
        step.factor,
      );
    };
    if (wholePanels > 0) multiply(kernel(1), 0, wholePanels);
    if (width % panelColumns > 0) multiply(kernel(2), wholePanels, 1);
  }
}

function multiplyDirectly(at: RunContext, step: DirectStep, task: number, tasks: number): void {
  const { columns, matrix, result, addend } = step;
  const all = Math.ceil(columns / panelColumns);
  const [start, end] = [startOf(task, tasks, all), startOf(task + 1, tasks, all)];
  const multiply = (kernel: number, first: number, panels: number): void =>
    expectDefined(at.kernels[kernel], 'kernel')(
      panels,
      addressOf(at, step.left),
      addressOf(at, matrix) + first * matrix.stride,
      addressOf(at, step.scales) + first * lineBytes,
      addressOf(at, result) + first * lineBytes,
      result.stride,
      addend ? addressOf(at, addend) + first * lineBytes : zerosAddress,
      addend?.stride ?? 0,
      addend ? lineBytes : 0,
      at.scratch,
    );
  const whole = Math.min(end, Math.floor(columns / panelColumns));
  if (whole > start) multiply(step.kernels[0], start, whole - start);
  if (end > whole) multiply(step.kernels[1], whole, 1);
}

function unpack(at: RunContext, { matrix, ids, result }: UnpackStep, task: number, tasks: number): void {
  const words = new Int32Array(expectDefined(at.banks[matrix.bank], 'bank'), addressOf(at, matrix));
  const rows = new Float32Array(at.memory, addressOf(at, ids), ids.count);
  const target = new Float32Array(at.memory, addressOf(at, result), ids.count * matrix.columns);
  for (let place = startOf(task, tasks, ids.count); place < startOf(task + 1, tasks, ids.count); place++)
    unpackRow(matrix, words, rows[place] ?? -1, target, place * matrix.columns);
}

function scatter(at: RunContext, { result, ids, added, width }: ScatterStep): void {
  const floats = (place: Place, length: number): Float32Array =>
    new Float32Array(at.memory, addressOf(at, place), length);
  const [sums, terms] = [floats(result, result.rows * width).fill(0), floats(added, added.rows * width)];
  for (const [row, id] of floats(ids, added.rows).entries()) {
    if (!(id >= 0 && id < result.rows)) throw new RangeError('no such row');
    for (let column = 0; column < width; column++)
      sums[id * width + column] = (sums[id * width + column] ?? 0) + (terms[row * width + column] ?? 0);
  }
}

function draw(at: RunContext, { result, site, count }: DrawStep, task: number): void {
  const from = task * drawsTogether;
  const draws = dropoutDraws(Math.min(drawsTogether, count - from), at.dropout, site, from);
  new Uint8Array(at.memory, addressOf(at, result) + from, draws.length).set(draws);
}

/** Executes one task. Throws if an ID refers to a row that does not exist. */
export function doTask(at: RunContext, step: Step, task: number): void {
  switch (step.kind) {
    case 'rows':
      return computeRows(at, step, task, step.tasks);
    case 'product':
      for (let tile = startOf(task, step.tasks, step.tiles); tile < startOf(task + 1, step.tasks, step.tiles); tile++)
        multiplyTile(at, step, tile);
      return;
    case 'direct':
      return multiplyDirectly(at, step, task, step.tasks);
    case 'unpack':
      return unpack(at, step, task, step.tasks);
    case 'attention':
      return attend(at, step, task);
    case 'scatter':
      return scatter(at, step);
    case 'draws':
      return draw(at, step, task);
  }
}
