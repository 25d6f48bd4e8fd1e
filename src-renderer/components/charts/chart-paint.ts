// Draws the parts of a chart that uPlot does not: the band of the current round, reference lines, markers, end-of-line labels with
// swatches, the caption and the axis name. All sizes are in CSS pixels.

import type uPlot from 'uplot';
import { swatchWidth, type ChartLayout } from './chart-layout.ts';
import type { ChartModel } from './chart-model.ts';
import { hueColour } from './chart-theme.ts';
import { paintMarker } from './markers.ts';

type ChartScene = { readonly model: ChartModel; readonly layout: ChartLayout };

/** Calls `paint` with the canvas context scaled to CSS pixels, and restores the context afterwards. */
function withPixels(plot: uPlot, paint: (context: CanvasRenderingContext2D, ratio: number) => void): void {
  const { ctx } = plot;
  const ratio = ctx.canvas.width / plot.width;
  ctx.save();
  ctx.scale(ratio, ratio);
  paint(ctx, ratio);
  ctx.restore();
}

function xOf(plot: uPlot, value: number, ratio: number): number {
  return plot.valToPos(value, 'x', true) / ratio;
}

function yOf(plot: uPlot, value: number, ratio: number): number {
  return plot.valToPos(value, 'y', true) / ratio;
}

function font({ theme }: ChartModel, weight: number): string {
  return `${weight} ${theme.fontSize}px ${theme.fontFamily}`;
}

/** Draws what lies beneath the data: the current round's band, the x axis and the reference lines. */
export function paintBackground(plot: uPlot, { model, layout }: ChartScene): void {
  withPixels(plot, (context, ratio) => {
    const { theme, band, references } = model;
    const top = layout.top;
    const bottom = plot.height - layout.bottom;
    const start = layout.left;
    const end = plot.width - layout.right;
    if (band !== undefined) {
      const from = xOf(plot, band.from, ratio);
      const to = xOf(plot, band.to, ratio);
      context.fillStyle = theme.band;
      context.fillRect(from, top - 4, to - from, bottom - top + 4);
      context.fillStyle = theme.bandText;
      context.font = font(model, 540);
      context.textAlign = 'center';
      const half = context.measureText(band.label).width / 2;
      const centre = Math.min(Math.max((from + to) / 2, start + half + 2), end - half - 2);
      const isTaken = (y: number): boolean =>
        references.some(
          ({ value }) => Math.abs(yOf(plot, value, ratio) - y + theme.fontSize / 3) < theme.fontSize * 0.7,
        ) || layout.references.some(({ baseline }) => Math.abs(baseline - y) < theme.fontSize * 1.2);
      let baseline = bottom - 8;
      while (isTaken(baseline)) baseline -= 2;
      context.fillText(band.label, centre, baseline);
    }
    context.strokeStyle = theme.axis;
    context.globalAlpha = 0.6;
    context.beginPath();
    context.moveTo(start, Math.round(bottom) + 0.5);
    context.lineTo(end, Math.round(bottom) + 0.5);
    context.stroke();
    context.globalAlpha = 1;
    for (const { value } of references) {
      const y = yOf(plot, value, ratio);
      context.setLineDash([2, 3]);
      context.strokeStyle = theme.axis;
      context.beginPath();
      context.moveTo(start, y);
      context.lineTo(end, y);
      context.stroke();
      context.setLineDash([]);
    }
  });
}

/** Draws the markers of one series. Call it after that series' line has been drawn. */
export function paintMarkers(plot: uPlot, { model }: ChartScene, seriesIndex: number): void {
  const style = model.styles[seriesIndex];
  const values = model.series[seriesIndex]?.values ?? [];
  if (style === undefined || style.marker === null) return;
  const { marker } = style;
  const colour = hueColour(model.theme, style.hue);
  withPixels(plot, (context, ratio) => {
    let lastX = Number.NEGATIVE_INFINITY;
    const final = values.length - 1;
    const isDense = values.length > 40;
    // The global line is thick enough to need no markers when its points are dense.
    if (isDense && marker === 'dot') return;
    const gap = isDense ? 44 : 16;
    values.forEach((value, index) => {
      const at = model.x[index];
      if (value === null || at === undefined) return;
      const x = xOf(plot, at, ratio);
      // Markers closer together than `gap` would hide the line.
      if (x - lastX < gap && index !== final) return;
      if (index === 0 && at === 0) return;
      lastX = x;
      paintMarker(context, marker, x, yOf(plot, value, ratio), colour, model.theme.surface);
    });
  });
}

/** Draws the marked point. Its label lies on the side that has more room. */
function paintMark(plot: uPlot, { model }: ChartScene): void {
  const { mark, theme, xRange, yRange } = model;
  if (!mark) return;
  withPixels(plot, (context, ratio) => {
    const [x, y] = [xOf(plot, mark.x, ratio), yOf(plot, mark.y, ratio)];
    const [isRight, isHigh] = [mark.x > (xRange[0] + xRange[1]) / 2, mark.y > (yRange[0] + yRange[1]) / 2];
    const at = [x + (isRight ? -10 : 10), y + (isHigh ? 10 + theme.fontSize : -10)] as const;
    context.font = font(model, 680);
    context.textAlign = isRight ? 'right' : 'left';
    context.lineWidth = 4;
    context.lineJoin = 'round';
    context.strokeStyle = theme.surface;
    context.fillStyle = hueColour(theme, 0);
    context.beginPath();
    context.arc(x, y, 6, 0, 2 * Math.PI);
    context.stroke();
    context.fill();
    context.fillStyle = theme.text;
    context.strokeText(mark.label, ...at);
    context.fillText(mark.label, ...at);
  });
}

/** Draws the labels, caption and axis name on top of everything else. */
export function paintLabels(plot: uPlot, { model, layout }: ChartScene): void {
  paintMark(plot, { model, layout });
  withPixels(plot, (context) => {
    const { theme } = model;
    paintReferenceLabels(context, { model, layout });
    context.textBaseline = 'middle';
    for (const { seriesIndex, text, isBold, x, y } of layout.labels) {
      const style = model.styles[seriesIndex];
      if (style === undefined) continue;
      const colour = hueColour(theme, style.hue);
      context.font = font(model, isBold ? 680 : 560);
      const width = context.measureText(text).width + swatchWidth;
      // The label of a line that ends early lies inside the plot, so it gets its own background box.
      if (x + width < plot.width - layout.right) {
        context.fillStyle = theme.surface;
        context.strokeStyle = theme.axis;
        context.lineWidth = 1;
        context.beginPath();
        context.roundRect(x - 4, y - theme.fontSize * 0.75, width + 8, theme.fontSize * 1.5, 4);
        context.fill();
        context.stroke();
      }
      context.fillStyle = isBold ? theme.text : theme.text2;
      context.textAlign = 'left';
      context.fillText(text, x, y + 0.5);
      // The swatch goes after the text, because next to the end of the line it would look like more data.
      const from = x + context.measureText(text).width + 6;
      context.strokeStyle = colour;
      context.lineWidth = style.width;
      context.setLineDash([...style.dash]);
      context.beginPath();
      context.moveTo(from, y);
      context.lineTo(from + swatchWidth - 6, y);
      context.stroke();
      context.setLineDash([]);
      if (style.marker !== null)
        paintMarker(context, style.marker, from + (swatchWidth - 6) / 2, y, colour, theme.surface);
    }
    context.textBaseline = 'alphabetic';
    context.fillStyle = theme.axis;
    context.font = font(model, 420);
    if (model.caption !== undefined) {
      context.textAlign = 'left';
      context.fillText(model.caption, layout.left, theme.fontSize, plot.width - layout.left);
    }
    context.textAlign = 'right';
    context.fillText(model.xLabel, plot.width - layout.right, plot.height - 4);
  });
}

/** Draws the reference lines' labels with a halo in the background colour. */
function paintReferenceLabels(context: CanvasRenderingContext2D, { model, layout }: ChartScene): void {
  const { theme } = model;
  context.font = font(model, 420);
  context.lineWidth = 4;
  context.lineJoin = 'round';
  context.strokeStyle = theme.surface;
  context.fillStyle = theme.axis;
  context.textAlign = 'left';
  for (const { text, x, baseline } of layout.references) {
    context.strokeText(text, x, baseline);
    context.fillText(text, x, baseline);
  }
}
