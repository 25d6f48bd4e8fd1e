// A gradient's fixed-point unit grows with the number of rows, so that the total fits into 32 bits. With millions of rows, most of a row's
// contribution would be rounded to zero. Sites then add up their rows in finer units and round only their totals, which makes the last bits
// depend on how the rows are divided among sites.

import { vectorOf, type NamedTensors } from '../../../common/base/named-tensors.ts';

const maxCoarseRows = 2_000_000;
const factor = 2 ** 16;
const marker = 'finerRounding';

/** Returns the tensors with which a fit on this many rows asks for finer units. */
export const finerRounding = (rows: number) =>
  rows > maxCoarseRows ? [[marker, vectorOf(Float32Array.of(1))] as const] : [];

/** Returns the scale in which a site adds up its rows, and the function that converts its total to the requested `units`. */
export function roundingOf(request: NamedTensors, units: number) {
  const isFine = request.has(marker);
  return {
    units: isFine ? factor * units : units,
    rounded: (total: Float64Array) => (isFine ? total.map((value) => Math.round(value / factor)) : total),
  };
}
