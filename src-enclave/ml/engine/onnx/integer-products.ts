// Emits integer products with frozen matrices that are stored as int8 rows (int8-rows.ts; Jacob et al. 2018, section 2.2). Activations are
// quantised with one scale per row, so large values in one text do not reduce the precision of the others. The sums are exact integers and
// so do not depend on the number of threads.

import type { ScaledRows } from './scaled-rows.ts';
import type { NodeWriter } from './node-writer.ts';

/** The largest magnitude of a quantised activation: 127 if the CPU accumulates such products exactly, otherwise 63. */
export type MaxQuantisedValue = 63 | 127;

type Rounded = { readonly integers: string; readonly scale: string };

/** The ONNX names of a quantised matrix's integers and of its scales (one per output of the layer). */
export type IntegerMatrix = { readonly integers: string; readonly scales: string };

/** A lower bound on a row's magnitude, which avoids division by zero for a row of zeros. */
const smallestMagnitude = 1e-30;

export class IntegerProducts {
  readonly #writer: NodeWriter;
  readonly #largest: MaxQuantisedValue;
  readonly #rounded = new Map<string, Rounded>();

  constructor(writer: NodeWriter, largest: MaxQuantisedValue) {
    this.#writer = writer;
    this.#largest = largest;
  }

  /** Quantises rows [n, width] to bytes around a zero point, with one scale per row [n, 1]. */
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
   * Emits x · Wᵀ, or x · W if `isTransposed`.
   * @param next The scales of the next matrix, to be applied to this product's output columns in advance, or null.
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
    // In a transposed product the layer's per-output scales belong to the columns of `x`, so they are applied first.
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
