// Emits integer products with frozen matrices that are stored as int8 rows (int8-rows.ts; Jacob et al. 2018, section 2.2). Activations are
// quantised with one scale per row, so large values in one text do not reduce the precision of the others. The sums are exact integers and
// so do not depend on the number of threads. A second byte can hold each activation's rounding error.
//
// A few very large values set the step of a whole row, which makes the gradients of most language models useless. A wide model can need
// both the second byte and a rotation (../rotated-weights.ts); a narrow one gains little from the second byte.

import type { ScaledRows } from './scaled-rows.ts';
import type { NodeWriter } from './node-writer.ts';

/** The largest magnitude of a quantised activation: 127 if the CPU accumulates such products exactly, otherwise 63. */
export type MaxQuantisedValue = 63 | 127;

/** A wider model is trained with two bytes for each activation. In a narrower one, the extra passes would cost more than the products. */
const maxOneByteWidth = 512;
export const needsSecondByte = (width: number): boolean => width > maxOneByteWidth;

type Rounded = { readonly integers: string; readonly scale: string };

/** The ONNX names of a quantised matrix's integers and of its scales (one per output of the layer). */
export type IntegerMatrix = {
  readonly integers: string;
  readonly scales: string;
  /** The width of the product. */
  readonly outputs: number;
};

/** A lower bound on a row's magnitude, which avoids division by zero for a row of zeros. */
const smallestMagnitude = 1e-30;

export class IntegerProducts {
  readonly #writer: NodeWriter;
  readonly #largest: MaxQuantisedValue;
  readonly #hasSecondByte: boolean;
  readonly #rounded = new Map<string, Rounded>();

  constructor(writer: NodeWriter, largest: MaxQuantisedValue, hasSecondByte: boolean) {
    this.#writer = writer;
    this.#largest = largest;
    this.#hasSecondByte = hasSecondByte;
  }

  /** Quantises rows [n, width] to bytes around a zero point, with one scale per row [n, 1]. Second bytes follow as n more rows. */
  #round(rows: string): Rounded {
    const known = this.#rounded.get(rows);
    if (known) return known;
    const { add, integers, float } = this.#writer;
    const name = `${rows}_rounded`;
    add('ReduceMax', [rows, integers([1])], [`${name}_max`], { keepdims: { int: 1 } });
    add('ReduceMin', [rows, integers([1])], [`${name}_min`], { keepdims: { int: 1 } });
    add('Neg', [`${name}_min`], [`${name}_below`]);
    add('Max', [`${name}_max`, `${name}_below`, float(smallestMagnitude)], [`${name}_largest`]);
    const scale = `${name}_scale`;
    add('Mul', [`${name}_largest`, float(1 / this.#largest)], [scale]);
    add('Reshape', [scale, integers([-1])], [`${name}_scales`]);
    add('Shape', [`${name}_scales`], [`${name}_count`]);
    add('Expand', [this.#zero, `${name}_count`], [`${name}_zeros`]);
    add('QuantizeLinear', [rows, `${name}_scales`, `${name}_zeros`], [name], { axis: { int: 0 } });
    const rounded = { integers: this.#hasSecondByte ? this.#withSecondBytes(rows, name) : name, scale };
    this.#rounded.set(rows, rounded);
    return rounded;
  }

  /** A rounding error is at most half a step, so the second byte's step is this fraction of the first one's. */
  get #secondStep(): number {
    return 1 / (2 * this.#largest);
  }

  /** Stacks both bytes, so that one product reads the matrix once for both. */
  #withSecondBytes(rows: string, first: string): string {
    const { add, float } = this.#writer;
    const byRow = { axis: { int: 0 } };
    add('DequantizeLinear', [first, `${first}_scales`, `${first}_zeros`], [`${first}_value`], byRow);
    add('Sub', [rows, `${first}_value`], [`${first}_error`]);
    add('Mul', [`${first}_scales`, float(this.#secondStep)], [`${first}_fine`]);
    add('QuantizeLinear', [`${first}_error`, `${first}_fine`, `${first}_zeros`], [`${first}_second`], byRow);
    add('Concat', [first, `${first}_second`], [`${first}_both`], byRow);
    return `${first}_both`;
  }

  /** Adds the products of both bytes in one pass, by multiplying them with the vector of their steps. */
  #addBytes(stacked: string, width: number): string {
    const { add, floatRow, integers } = this.#writer;
    add('Reshape', [stacked, integers([2, -1])], [`${stacked}_halves`]);
    add('MatMul', [floatRow([1, this.#secondStep]), `${stacked}_halves`], [`${stacked}_flat`]);
    add('Reshape', [`${stacked}_flat`, integers([-1, width])], [`${stacked}_sum`]);
    return `${stacked}_sum`;
  }

  get #zero(): string {
    return this.#writer.byte(this.#largest + 1);
  }

  /**
   * Emits x · Wᵀ, or x · W if `isTransposed`.
   * @param next The scales of the next matrix, to be applied to this product's output columns in advance, or null.
   */
  product(
    x: ScaledRows,
    { integers: matrix, scales, outputs }: IntegerMatrix,
    isTransposed: boolean,
    next: string | null,
    output: string,
  ): ScaledRows & { readonly scale: string } {
    const { add, float } = this.#writer;
    let rows = x.rows;
    // In a transposed product the layer's per-output scales belong to the columns of `x`, so they are applied first.
    if (isTransposed && !x.isWeighted) {
      rows = `${output}_weighted`;
      add('Mul', [x.rows, scales], [rows]);
    }
    const columnScales = isTransposed ? (next ?? float(1)) : scales;
    const { integers, scale } = this.#round(rows);
    const steps = `${output}_steps`;
    add('MatMulIntegerToFloat', [integers, matrix, float(1), columnScales, this.#zero], [steps], {}, 'com.microsoft');
    const sums = this.#hasSecondByte ? this.#addBytes(steps, outputs) : steps;
    if (x.scale === null) return { rows: sums, scale, isWeighted: next !== null };
    add('Mul', [scale, x.scale], [`${output}_scale`]);
    return { rows: sums, scale: `${output}_scale`, isWeighted: next !== null };
  }
}
