// Draws grouped and stacked horizontal bar charts, with names on the left and values at the ends of the bars. Values must be finite and
// non-negative.

import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { shorten } from '../../format.ts';
import type { Chart, ChartText } from '../../render/blocks.ts';
import { chartWidth, pageInk, rectangle, segment, text, type Drawing, type Mark } from '../../render/drawing.ts';
import { filledBar, type SeriesStyle } from './series-style.ts';

type BarChart = ChartText & { readonly max: number; readonly formatTick: (value: number) => string };

const left = 118;
const top = 4;
const nameCharacters = 16;
const axisHeight = 24;

const nameAt = (name: string, y: number): Mark => ({
  ...text([left - 10, y], shorten(name, nameCharacters), 'end'),
  colour: pageInk.text,
});

const valueAt = (value: string, x: number, y: number): Mark => ({ ...text([x + 6, y], value), colour: pageInk.text });

/** @param margin The room for the values to the right of the longest bar. */
const scaleOf = ({ max }: BarChart, margin: number): ScaleLinear<number, number> =>
  scaleLinear([0, max > 0 ? max : 1], [left, chartWidth - margin]);

/** Puts the bars in front of vertical grid lines, whose labels are below them. */
function onGrid(
  chart: BarChart,
  ticks: readonly number[],
  x: (value: number) => number,
  bottom: number,
  bars: readonly Mark[],
): Chart {
  const { id, title, description, formatTick } = chart;
  const grid = ticks.flatMap((tick) => [
    segment(x(tick), top, x(tick), bottom, { stroke: pageInk.grid }),
    text([x(tick), bottom + 12], formatTick(tick), 'middle'),
  ]);
  const marks = [...grid, ...bars, segment(left, top, left, bottom, { stroke: pageInk.rule })];
  return { kind: 'chart', id, title, description, drawing: { width: chartWidth, height: bottom + axisHeight, marks } };
}

/** The bar of local-only training is hollow, so that it differs from the others without colour. */
const barPaints = {
  alone: { fill: pageInk.sunken, stroke: pageInk.rule, width: 1.25 },
  together: { fill: pageInk.accent, stroke: 'none' },
  pooled: { fill: pageInk.series(2), stroke: 'none' },
};

export type Bar = { readonly model: keyof typeof barPaints; readonly value: number; readonly label: string };

export type BarGroup = { readonly name: string; readonly bars: readonly Bar[] };

export const barSwatch = (model: Bar['model']): Drawing => ({
  width: 14,
  height: 12,
  marks: [rectangle([1, 1], 12, 10, barPaints[model])],
});

const barHeight = 11;
const barGap = 3;
const groupGap = 14;

/** Returns null when there is no bar. */
export function groupedBars(chart: BarChart & { readonly groups: readonly BarGroup[] }): Chart | null {
  const groups = chart.groups.filter((group) => group.bars.length > 0);
  if (groups.length === 0) return null;
  const x = scaleOf(chart, 54);
  const marks: Mark[] = [];
  let y = top;
  for (const { name, bars } of groups) {
    marks.push(nameAt(name, y + (bars.length * (barHeight + barGap) - barGap) / 2));
    for (const { model, value, label } of bars) {
      const width = Math.max(x(value) - left, 1);
      marks.push(
        rectangle([left, y], width, barHeight, barPaints[model]),
        valueAt(label, left + width, y + barHeight / 2),
      );
      y += barHeight + barGap;
    }
    y += groupGap;
  }
  return onGrid(chart, x.ticks(5), x, y - groupGap + 8, marks);
}

export type StackedRow = {
  readonly name: string;
  readonly parts: readonly { readonly style: SeriesStyle; readonly value: number }[];
  /** The text after the bar, which gives the total. */
  readonly note: string;
};

const stackedBarHeight = 18;
const rowHeight = 29;

/** Returns null when there is no row. */
export function stackedBars(chart: BarChart & { readonly rows: readonly StackedRow[] }): Chart | null {
  if (chart.rows.length === 0) return null;
  const x = scaleOf(chart, 76);
  const marks = chart.rows.flatMap(({ name, parts, note }, index) => {
    const y = top + index * rowHeight + 4;
    const middle = y + stackedBarHeight / 2;
    let from = 0;
    const bars = parts.flatMap(({ style, value }) => {
      const start = x(from);
      from += value;
      // A one-unit gap separates neighbouring parts without a border.
      return value > 0 ? filledBar(style, [start, y], Math.max(x(from) - start - 1, 0.8), stackedBarHeight) : [];
    });
    return [nameAt(name, middle), ...bars, valueAt(note, x(from), middle)];
  });
  return onGrid(chart, x.ticks(4), x, top + chart.rows.length * rowHeight + 2, marks);
}
