// Derives what a chart needs from its series: columns for uPlot, the y range, and the first, last and lowest values for the text summary.

import type { ChartSeries } from './series-style.ts';
import { niceRange } from './ticks.ts';

type PlotColumns = [Float64Array, ...(Float64Array | (number | null)[])[]];

/**
 * Returns the x column followed by the series in drawing order. Series without gaps use typed arrays; the others cannot, because uPlot
 * represents a gap only as null.
 */
export function plotColumns(
  x: readonly number[],
  series: readonly ChartSeries[],
  order: readonly number[],
): PlotColumns {
  const columns = order.map((index) => {
    const values = series[index]?.values ?? [];
    const isWhole = values.length === x.length && values.every((value) => value !== null);
    return isWhole ? Float64Array.from(values, (value) => value ?? Number.NaN) : x.map((_, at) => values[at] ?? null);
  });
  return [Float64Array.from(x), ...columns];
}

/** The minimum y range, as a fraction of the bounds. A narrower range would exaggerate small differences. */
const minRangeFraction = 0.1;

/** Returns `given` if it is set. Otherwise returns a rounded range that covers all values and reference lines, clamped to `bounds`. */
export function yRangeOf(
  series: readonly ChartSeries[],
  references: readonly { readonly value: number }[],
  given: readonly [number, number] | undefined,
  maxTicks: number,
  bounds: readonly [number, number] = [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY],
): readonly [number, number] {
  if (given !== undefined) return given;
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  const take = (value: number): void => {
    min = Math.min(min, value);
    max = Math.max(max, value);
  };
  for (const { values } of series) for (const value of values) if (value !== null) take(value);
  for (const { value } of references) take(value);
  if (min > max) return [0, 1];
  const span = bounds[1] - bounds[0];
  const room = Number.isFinite(span) ? Math.max(0, span * minRangeFraction - (max - min)) / 2 : 0;
  const [low, high] = niceRange(min - room, max + room, maxTicks);
  return [Math.max(low, bounds[0]), Math.min(high, bounds[1])];
}

type SeriesFacts = { readonly first: number; readonly last: number; readonly lowest: number };

/** Returns the first, last and lowest values of a series, or null if it has no values yet. */
export function seriesFacts(values: readonly (number | null)[]): SeriesFacts | null {
  const known = values.filter((value) => value !== null);
  const [first] = known;
  const last = known.at(-1);
  if (first === undefined || last === undefined) return null;
  let lowest = first;
  for (const value of known) if (value < lowest) lowest = value;
  return { first, last, lowest };
}

/** Returns the index of the last non-null value, or -1 if there is none. */
export function lastIndex(values: readonly (number | null)[]): number {
  return values.findLastIndex((value) => value !== null);
}
