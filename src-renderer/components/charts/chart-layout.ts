// Computes a line chart's layout: the axis width, the space for end-of-line labels and the tick positions. It is pure, because the caller
// supplies the function that measures text.

import { lastIndex } from './chart-data.ts';
import { placeLabels } from './label-placement.ts';
import type { ChartModel } from './chart-model.ts';
import { placeReferences, type ReferenceLabel } from './reference-labels.ts';
import { niceTicks, roundTicks } from './ticks.ts';

export type EndLabel = {
  readonly seriesIndex: number;
  readonly text: string;
  readonly isBold: boolean;
  /** The x position at which the label starts. The text comes first, followed by its swatch. */
  readonly x: number;
  readonly y: number;
};

export type ChartLayout = {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly xRange: readonly [number, number];
  readonly xTicks: readonly number[];
  readonly yTicks: readonly number[];
  readonly labels: readonly EndLabel[];
  readonly references: readonly ReferenceLabel[];
};

export type MeasureText = (text: string, isBold: boolean) => number;

const labelGap = 10;
/**
 * The width reserved for a label's swatch: a short piece of the line with its marker, which identifies the series when labels are close
 * together.
 */
export const swatchWidth = 22;

/** Lays out a chart. All sizes are in CSS pixels. */
export function layoutChart(model: ChartModel, width: number, measure: MeasureText): ChartLayout {
  const { fontSize } = model.theme;
  const line = fontSize * 1.3;
  const top = model.caption === undefined ? line * 0.75 : line * 1.5;
  const bottom = line * 2.1;
  const plotHeight = model.height - top - bottom;
  const [yMin, yMax] = model.yRange;
  const yTicks = niceTicks(yMin, yMax, Math.max(2, Math.floor(plotHeight / (line * 2.6))));
  const left = Math.ceil(Math.max(...yTicks.map((tick) => measure(model.yTickFormat(tick), false)), line)) + 10;

  const ends = endLabelRequests(model);
  const labelWidth = Math.max(0, ...ends.map(({ text, isBold }) => measure(text, isBold)));
  const [xMin, xMax] = model.xRange;
  const endX = model.x.at(-1) ?? xMin;
  const reach = xMax === xMin ? 1 : (endX - xMin) / (xMax - xMin);
  const inner = width - left;
  const need = labelGap + swatchWidth + labelWidth + 4;
  // Labels of lines that end early fit inside the plot. Lines that end near the right edge need a margin beside it.
  const beside = ends.length === 0 || reach <= 0 ? 0 : inner - (inner - need) / reach;
  const right = Math.round(Math.max(measure(String(xMax), false) / 2 + 2, beside, 8));

  const plotWidth = Math.max(1, width - left - right);
  const toX = (value: number): number => left + (xMax === xMin ? 0 : ((value - xMin) / (xMax - xMin)) * plotWidth);
  const toY = (value: number): number => top + plotHeight * (1 - (value - yMin) / (yMax - yMin || 1));
  const placed = placeLabels(
    ends.map(({ seriesIndex, value }) => ({ id: String(seriesIndex), y: toY(value) })),
    top + line / 2,
    top + plotHeight - line / 2,
    line,
  );
  const yOf = new Map(placed.map(({ id, y }) => [id, y]));
  const columnX = toX(endX) + labelGap;
  const labels = ends.map(({ seriesIndex, text, isBold, value }) => ({
    seriesIndex,
    text,
    isBold,
    x: columnX,
    y: yOf.get(String(seriesIndex)) ?? toY(value),
  }));
  const references = placeReferences(
    model.references.map(({ label, value }) => ({ text: label, width: measure(label, false), y: toY(value) })),
    {
      plot: { left, right: width - right, top, bottom: top + plotHeight },
      fontSize,
      traces: model.series.flatMap(({ values }, index) =>
        model.styles[index]?.hasLabel === true
          ? [values.flatMap((value, at) => (value === null ? [] : [{ x: toX(model.x[at] ?? xMin), y: toY(value) }]))]
          : [],
      ),
      taken: labels.map(({ text, isBold, x, y }) => ({
        left: x - 4,
        right: x + measure(text, isBold) + swatchWidth + 4,
        top: y - fontSize * 0.75,
        bottom: y + fontSize * 0.75,
      })),
    },
  );
  return {
    left,
    right,
    top,
    bottom,
    xRange: model.xRange,
    xTicks: roundTicks(xMin, xMax, Math.max(2, Math.floor(plotWidth / (fontSize * 6)))),
    yTicks,
    labels,
    references,
  };
}

type EndLabelRequest = {
  readonly seriesIndex: number;
  readonly text: string;
  readonly isBold: boolean;
  readonly value: number;
};

function endLabelRequests(model: ChartModel): readonly EndLabelRequest[] {
  if (!model.hasEndLabels) return [];
  return model.series.flatMap(({ label, values }, seriesIndex) => {
    const style = model.styles[seriesIndex];
    if (style === undefined || !style.hasLabel) return [];
    const at = lastIndex(values);
    const value = values[at];
    if (value === undefined || value === null) return [];
    const text = model.hasEndValues ? `${label} ${model.yFormat(value)}` : label;
    return [{ seriesIndex, text, isBold: style.hue === 'global', value }];
  });
}
