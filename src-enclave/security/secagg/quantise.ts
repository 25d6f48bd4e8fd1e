// Quantises numbers to integers from 0 to `levels`, so that masked values add up exactly, as in Flower's SecAgg+. Rounding is stochastic,
// driven by a uniform draw. A constant draw of 1/2 rounds to the nearest integer, which makes the result deterministic.

export type Grid = {
  readonly range: number;
  readonly levels: number;
};

export const toNearest = (): number => 0.5;

/**
 * Clips the values to ±`range` and quantises them. A float32 input is processed in float32.
 * @param draw Returns a uniform number in [0, 1). It is called once for each value.
 */
export function quantise(
  values: Float32Array | Float64Array,
  { range, levels }: Grid,
  draw: () => number,
): Float64Array {
  const round = values instanceof Float32Array ? Math.fround : (value: number): number => value;
  const scale = round(levels / (2 * range));
  const integers = new Float64Array(values.length);
  for (let index = 0; index < values.length; index++) {
    const clipped = Math.min(range, Math.max(-range, values[index] ?? 0));
    const place = round(round(clipped + range) * scale);
    const above = Math.ceil(place);
    integers[index] = draw() < above - place ? above - 1 : above;
  }
  return integers;
}

/** Converts integers back to numbers. Each integer is the sum of `terms` quantised values. */
export function dequantise(integers: Float64Array, { range, levels }: Grid, terms = 1): Float64Array {
  const step = (2 * range) / levels;
  return integers.map((integer) => integer * step - terms * range);
}
