// The matrix product micro-kernel (Goto & van de Geijn 2008), which keeps the accumulators for a few rows and one panel in registers. Every
// sum adds its terms in the same order regardless of position, so results depend neither on the threads nor on the other rows of a batch.

import { expectDefined } from '../../../../common/base/expect.ts';
import { lanes, lineBytes, vectorBytes } from '../sizes.ts';
import { multiplyAdd } from './formulas.ts';
import { get, int, KernelWriter, plus, times, upTo, zeros, type Vector } from './writer.ts';

/** The type of the values being summed, and how the sums are scaled. */
export type Sums =
  /** The sums are multiplied by `factor`. */
  | { readonly of: 'float32' }
  /** The sums are multiplied by `factor` mod 2³². The result and the addend are integers. */
  | { readonly of: 'halves' }
  /** The sums are multiplied by the scale stored `stepOffset` bytes into each row and, if `hasScales`, by the column scales. */
  | { readonly of: 'int16'; readonly stepOffset: number; readonly hasScales: boolean };

export type PanelProduct = {
  readonly kind: 'product';
  readonly sums: Sums;
  /** The number of columns in each panel. */
  readonly columns: number;
  /** The distances in bytes between the left operand's rows and between its words. */
  readonly rowStride: number;
  readonly wordStride: number;
  /** The unroll factor of the inner loop. It must divide every word count that the kernel is called with. */
  readonly unrollFactor: number;
};

/** The kernel's arguments, followed by `factor`. Strides are in bytes between rows; `addendStep` and `panelBytes` are between panels. */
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
/** The number of accumulators. With two vectors for a panel line, one for a row's word and one product, they fill V8's registers. */
const sumVectors = 8;

/** Emits the inner loop and returns the accumulators, indexed by [row][vector]. */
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
      // Computing a row's integer products before their additions is about 2.5% faster.
      const terms = isFloat ? line : line.map((other) => writer.apply('i32x4.dot_i16x8_s', word, other));
      for (const [vector, sum] of ofRow.entries()) {
        const term = expectDefined(terms[vector], 'vector');
        writer.assign(sum, isFloat ? multiplyAdd(writer, word, term, sum) : writer.apply('i32x4.add', sum, term));
      }
    }
  };
  const end = writer.local('i32', plus(panel, times(get('words'), int(lineBytes))));
  writer.until(right, end, () => {
    for (const index of upTo(product.unrollFactor)) addWord(index);
    writer.advance(left, int(product.unrollFactor * product.wordStride));
    writer.advance(right, int(product.unrollFactor * lineBytes));
  });
  return sums;
}

/** Emits the product of `rows` rows with all panels. */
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
