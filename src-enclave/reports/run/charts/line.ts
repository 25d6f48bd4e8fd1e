// Draws a line chart with series names at the line ends and horizontal reference lines. Points must be finite and sorted by x.

import { scaleLinear } from 'd3-scale';
import { shorten } from '../../format.ts';
import type { Chart, ChartText } from '../../render/blocks.ts';
import { chartWidth, pageInk, segment, text, type Mark, type Point as Place } from '../../render/drawing.ts';
import { lineSample, markerAt, seriesLine, seriesStyle, sharedStyle, type SeriesStyle } from './series-style.ts';

export type Point = { readonly x: number; readonly y: number };

export type LineSeries = {
  readonly name: string;
  readonly style: SeriesStyle;
  readonly points: readonly Point[];
  readonly hasMarkers: boolean;
  /** True for a curve whose last value is meaningless, so that its end label shows only the name. */
  readonly isCurve?: boolean;
};

export type ReferenceLine = { readonly name: string; readonly value: number };

export type LineChart = ChartText & {
  readonly series: readonly LineSeries[];
  readonly references: readonly ReferenceLine[];
  /** A single labelled point, such as the model's threshold on a ROC curve. */
  readonly mark?: (Point & { readonly label: string }) | null;
  readonly xLabel: string;
  readonly formatX: (value: number) => string;
  readonly formatY: (value: number) => string;
  /** Formats axis ticks, which may need fewer digits than the labels at the line ends. */
  readonly formatTick: (value: number) => string;
  /** The smallest and largest possible values. Null means unbounded. */
  readonly bounds: readonly [number | null, number | null];
};

const height = 268;
const left = 50;
const right = 360;
const top = 14;
const bottom = 222;
const labelGap = 16;
/** With more lines than this, only the shared model's line is labelled, and the others are named in the legend and the table. */
export const maxNamedLines = 9;
const nameCharacters = 12;

const sampleWidth = 20;
const referencePaint = { stroke: pageInk.rule, width: 1.25, dash: [0.8, 2.4] };

type EndLabel = {
  /** The point that the label refers to. */
  readonly from: Place;
  readonly name: string;
  readonly colour: string;
  /** Draws a short piece of the line, so that a label can be matched by dash pattern as well as by colour. */
  readonly sample: (centre: Place) => readonly Mark[];
};

function extent(values: readonly number[], bounds: LineChart['bounds']): [number, number] {
  const low = Math.min(...values);
  const high = Math.max(...values);
  const room = (high - low || Math.abs(high) || 1) * 0.06;
  return [Math.max(low - room, bounds[0] ?? -Infinity), Math.min(high + room, bounds[1] ?? Infinity)];
}

/**
 * Moves positions apart so that neighbours are at least `gap` apart and, if they fit, all lie within [min, max]. The result is in the
 * same order as the input.
 */
export function spread(wanted: readonly number[], gap: number, min: number, max: number): readonly number[] {
  const order = wanted.map((at, index) => ({ at, index })).toSorted((a, b) => a.at - b.at || a.index - b.index);
  let floor = min;
  for (const label of order) {
    label.at = Math.max(label.at, floor);
    floor = label.at + gap;
  }
  let ceiling = max;
  for (const label of order.toReversed()) {
    label.at = Math.min(label.at, ceiling);
    ceiling = label.at - gap;
  }
  return order.toSorted((a, b) => a.index - b.index).map((label) => label.at);
}

function drawLabels(labels: readonly EndLabel[]): Mark[] {
  const wanted = labels.map(({ from }) => from[1]);
  const levels = spread(wanted, labelGap, top, bottom + 8);
  return labels.flatMap(({ from: [fromX, fromY], name, colour, sample }, index) => {
    const y = levels[index] ?? fromY;
    return [
      segment(fromX + 5, fromY, right + 14, y, { stroke: pageInk.rule, width: 0.75 }),
      ...sample([right + 16 + sampleWidth / 2, y]),
      { ...text([right + 41, y], name), colour },
    ];
  });
}

/** Returns null when no series has a point. */
export function lineChart(chart: LineChart): Chart | null {
  const { id, title, description, references, mark, formatY } = chart;
  const series = chart.series.filter((one) => one.points.length > 0);
  if (series.length === 0) return null;
  const xs = series.flatMap((one) => one.points.map((point) => point.x));
  const ys = [...series.flatMap((one) => one.points.map((point) => point.y)), ...references.map(({ value }) => value)];
  const x = scaleLinear([Math.min(...xs, 0), Math.max(...xs)], [left, right]);
  const y = scaleLinear(extent(ys, chart.bounds), [bottom, top]);
  const placeOf = (point: Point): Place => [x(point.x), y(point.y)];

  const xTicks = x.ticks(Math.min(6, Math.max(1, Math.round(Math.max(...xs)))));
  const marks = [
    ...y
      .ticks(5)
      .flatMap((tick) => [
        segment(left, y(tick), right, y(tick), { stroke: pageInk.grid }),
        text([left - 8, y(tick)], chart.formatTick(tick), 'end'),
      ]),
    segment(left, bottom, right, bottom, { stroke: pageInk.rule }),
    ...xTicks.map((tick) => text([x(tick), bottom + 14], chart.formatX(tick), 'middle')),
    text([right, bottom + 29], chart.xLabel, 'end'),
    ...references.map(({ value }) => segment(left, y(value), right, y(value), referencePaint)),
  ];
  const labels: EndLabel[] = [];
  const areAllNamed = series.length + references.length <= maxNamedLines;
  for (const { name, style, points, hasMarkers, isCurve } of series) {
    const [places, last] = [points.map(placeOf), points.at(-1)];
    marks.push(seriesLine(style, places, style === sharedStyle ? 2.75 : undefined));
    if (hasMarkers) marks.push(...places.map((place) => markerAt(style, place)));
    if (last !== undefined && (areAllNamed || style === sharedStyle))
      labels.push({
        from: placeOf(last),
        name: `${shorten(name, nameCharacters)}${isCurve ? '' : ` ${formatY(last.y)}`}`,
        colour: pageInk.text,
        sample: (centre) => lineSample(style, centre, sampleWidth, hasMarkers),
      });
  }
  for (const { name, value } of references)
    labels.push({
      from: [right - 5, y(value)],
      name: `${name} ${formatY(value)}`,
      colour: pageInk.quiet,
      sample: ([at, level]) => [segment(at - sampleWidth / 2, level, at + sampleWidth / 2, level, referencePaint)],
    });
  if (mark) {
    const sample = (at: Place): Mark[] => [markerAt(seriesStyle(0), at)];
    marks.push(...sample(placeOf(mark)));
    labels.push({ from: placeOf(mark), name: mark.label, colour: pageInk.text, sample });
  }
  const drawing = { width: chartWidth, height, marks: [...marks, ...drawLabels(labels)] };
  return { kind: 'chart', id, title, description, drawing };
}
