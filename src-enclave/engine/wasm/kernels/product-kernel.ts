// Rows times panels (Goto & van de Geijn 2008): the sums of a few rows with one panel stay in registers. Every sum takes its terms in
// the same order, wherever its row and column lie: so results depend neither on threads nor on the other rows of a batch.

import { expectDefined } from '../../../base/expect.ts';
import { lanes, lineBytes, vectorBytes } from '../sizes.ts';
import { multiplyAdd } from './formulas.ts';
import { get, int, KernelWriter, plus, times, upTo, zeros, type Vector } from './writer.ts';

/** What is summed, and what the sums are multiplied with. */
export type Sums =
  /** With `factor`. */
  | { readonly of: 'float32' }
  /** With `factor`, mod 2³²: result and addend are whole numbers. */
  | { readonly of: 'halves' }
  /** With the step that stands `stepOffset` bytes into each row, and with `scales` of the columns. */
  | { readonly of: 'int16'; readonly stepOffset: number; readonly hasScales: boolean };

export type PanelProduct = {
  readonly kind: 'product';
  readonly sums: Sums;
  /** Of each panel. */
  readonly columns: number;
  /** Bytes between the left side's rows, and between its words. */
  readonly rowStride: number;
  readonly wordStride: number;
  /** In one turn of the inner loop: it divides every number of words that the kernel is given. */
  readonly wordsAtOnce: number;
};

/** In this order, and `factor` after them. Strides are bytes from row to row; `addendStep` and `panelBytes` from panel to panel. */
const parameters = [
  'rows',
  'panels',
  'words',
  'left',
  'right',
  'panelBytes',
  'result',
  'resultStride',
  'addend',
  'addendStride',
  'addendStep',
  'scales',
];
/** With the two of a panel's line, a row's word and a product, they fill the registers that V8 gives out. */
const sumVectors = 8;

/** [row][vector] */
function sumsOf(
  writer: KernelWriter,
  product: PanelProduct,
  rows: number,
  panel: string,
): readonly (readonly Vector[])[] {
  const vectors = upTo(Math.ceil(product.columns / lanes));
  const sums = upTo(rows).map(() => vectors.map(() => writer.vector(() => zeros)));
  const [left, right] = [writer.local('i32', get('left')), writer.local('i32', panel)];
  const isFloat = product.sums.of === 'float32';
  const addWord = (index: number): void => {
    const line = vectors.map((vector) => writer.load(right, index * lineBytes + vector * vectorBytes));
    const words = writer.local('i32', plus(left, int(index * product.wordStride)));
    for (const [row, ofRow] of sums.entries()) {
      const word = writer.loadWord(words, row * product.rowStride);
      // A row's integer products come before their additions, which is a fortieth faster.
      const terms = isFloat ? line : line.map((other) => writer.apply('i32x4.dot_i16x8_s', word, other));
      for (const [vector, sum] of ofRow.entries()) {
        const term = expectDefined(terms[vector], 'vector');
        writer.assign(sum, isFloat ? multiplyAdd(writer, word, term, sum) : writer.apply('i32x4.add', sum, term));
      }
    }
  };
  const end = writer.local('i32', plus(panel, times(get('words'), int(lineBytes))));
  writer.until(right, end, () => {
    for (const index of upTo(product.wordsAtOnce)) addWord(index);
    writer.advance(left, int(product.wordsAtOnce * product.wordStride));
    writer.advance(right, int(product.wordsAtOnce * lineBytes));
  });
  return sums;
}

/** So many rows with all panels. */
function strip(writer: KernelWriter, product: PanelProduct, rows: number): void {
  const { sums, columns, rowStride } = product;
  const copy = (name: string): string => writer.local('i32', get(name));
  const [panel, result, addend, scales] = [copy('right'), copy('result'), copy('addend'), copy('scales')];
  const finished = (sum: Vector, added: Vector, row: number, offset: number): Vector => {
    if (sums.of === 'float32') return multiplyAdd(writer, sum, writer.twice(`(f32x4.splat ${get('factor')})`), added);
    if (sums.of === 'halves') {
      const factor = writer.twice(`(i32x4.splat (i32.trunc_sat_f32_s ${get('factor')}))`);
      return writer.apply('i32x4.add', writer.apply('i32x4.mul', sum, factor), added);
    }
    const steps = writer.apply('f32x4.convert_i32x4_s', sum);
    const scaled = sums.hasScales ? writer.apply('f32x4.mul', steps, writer.load(scales, offset)) : steps;
    return multiplyAdd(writer, scaled, writer.loadWord(get('left'), row * rowStride + sums.stepOffset), added);
  };
  writer.repeat(get('panels'), () => {
    for (const [row, ofRow] of sumsOf(writer, product, rows, panel).entries()) {
      const from = writer.local('i32', plus(addend, times(get('addendStride'), int(row))));
      const to = writer.local('i32', plus(result, times(get('resultStride'), int(row))));
      for (const [vector, sum] of ofRow.entries()) {
        const offset = vector * vectorBytes;
        const value = finished(sum, writer.load(from, offset), row, offset);
        writer.store(to, offset, value, Math.min(lanes, columns - vector * lanes));
      }
    }
    writer.advance(panel, get('panelBytes'));
    writer.advance(addend, get('addendStep'));
    for (const pointer of [result, scales]) writer.advance(pointer, int(lineBytes));
  });
  writer.advance(get('left'), int(rows * rowStride));
  for (const name of ['result', 'addend']) writer.advance(get(name), times(get(`${name}Stride`), int(rows)));
}

export function productKernel(product: PanelProduct): string {
  const writer = new KernelWriter();
  for (const name of parameters) writer.parameter(name);
  writer.parameter('factor', 'f32');
  const together = sumVectors / Math.ceil(product.columns / lanes);
  for (const [rows, instruction] of [
    [together, 'div_u'],
    [1, 'rem_u'],
  ] as const) {
    const strips = `(i32.${instruction} ${get('rows')} ${int(together)})`;
    writer.when(strips, () => writer.repeat(strips, () => strip(writer, product, rows)));
  }
  return writer.text();
}
