// Products with frozen matrices in integers (Jacob et al. 2018, section 2.2). The matrix is held as int8 rows (int8-rows.ts). What
// it is multiplied with is rounded row by row, each row to steps of its own, so that a text with large numbers costs the others
// nothing. Sums are exact integers: the same on every number of threads.

import type { ScaledRows } from './scaled-rows.ts';
import type { NodeWriter } from './node-writer.ts';

/** The largest whole number that an activation is rounded to: 63, or 127 where the CPU adds such products up exactly. */
export type LargestStep = 63 | 127;

type Rounded = { readonly integers: string; readonly scale: string };

/** A matrix as its product takes it, by the names of its integers and of its scales, one for each output of the layer. */
export type IntegerMatrix = { readonly integers: string; readonly scales: string };

/** Shares a row of zeros from being divided by zero. */
const smallestMagnitude = 1e-30;

export class IntegerProducts {
  readonly #writer: NodeWriter;
  readonly #largest: LargestStep;
  readonly #rounded = new Map<string, Rounded>();

  constructor(writer: NodeWriter, largest: LargestStep) {
    this.#writer = writer;
    this.#largest = largest;
  }

  /** Rows [n, width] as bytes around a zero point, and the length of a step in each [n, 1]. */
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
    const rounded = { integers: name, scale };
    this.#rounded.set(rows, rounded);
    return rounded;
  }

  get #zero(): string {
    return this.#writer.byte(this.#largest + 1);
  }

  /**
   * x · Wᵀ, or x · W where it is `transposed`.
   * @param next Scales of the columns that come out, where the matrix that comes next wants them.
   */
  product(
    x: ScaledRows,
    { integers: matrix, scales }: IntegerMatrix,
    isTransposed: boolean,
    next: string | null,
    output: string,
  ): ScaledRows & { readonly scale: string } {
    const { add, float } = this.#writer;
    let rows = x.rows;
    // Each output of the layer has a scale of its own, which is a column here.
    if (isTransposed && !x.isWeighted) {
      rows = `${output}_weighted`;
      add('Mul', [x.rows, scales], [rows]);
    }
    const columnScales = isTransposed ? (next ?? float(1)) : scales;
    const { integers, scale } = this.#round(rows);
    const sums = `${output}_steps`;
    add('MatMulIntegerToFloat', [integers, matrix, float(1), columnScales, this.#zero], [sums], {}, 'com.microsoft');
    if (x.scale === null) return { rows: sums, scale, isWeighted: next !== null };
    add('Mul', [scale, x.scale], [`${output}_scale`]);
    return { rows: sums, scale: `${output}_scale`, isWeighted: next !== null };
  }
}
