// Draws a forest plot with one row for each hospital, pooled result or method, and one panel for each measure.

import type { Figures } from '../../common/schemas/study/counts.ts';
import { figureWidth, ink, line, lineHeight, rectangle, segment, text, wrapped } from '../render/drawing.ts';
import type { Drawing, Mark, Point } from '../render/drawing.ts';
import { estimateOf, type Estimate, type MeasureName } from './measures.ts';
import type { Wording } from './wording.ts';

export type ForestRow = { readonly name: string; readonly isPooled: boolean; readonly figures: Figures };

/** A panel has an estimate for each row: null if it is unknown, and undefined if none applies. Its axis spans its ticks. */
export type Panel = {
  readonly title: string;
  readonly ticks: readonly number[];
  readonly label: (tick: number) => string;
  readonly estimates: readonly (Estimate | null | undefined)[];
};

const gap = 26;
const top = 26;

function estimateMarks(
  { value, range }: Estimate,
  isPooled: boolean,
  xOf: (value: number) => number,
  y: number,
): Mark[] {
  const [low, middle, high] = [xOf(range?.low ?? value), xOf(value), xOf(range?.high ?? value)];
  const paint = { stroke: ink.blue, fill: ink.blue };
  const diamond: Point[] = [
    [low, y],
    [middle, y - 5],
    [high, y],
    [middle, y + 5],
  ];
  if (isPooled && range !== null) return [line(diamond, { fill: ink.black })];
  return [
    ...(range === null ? [] : [segment(low, y, high, y, { stroke: ink.blue })]),
    rectangle([middle - 3, y - 3], 6, 6, paint),
  ];
}

export function drawPanels(
  heading: string,
  rows: readonly Omit<ForestRow, 'figures'>[],
  panels: readonly Panel[],
  size: { readonly width: number; readonly namesWidth: number },
): Drawing {
  const { namesWidth } = size;
  const marks: Mark[] = [text([2, 10], heading, 'start', true)];
  let bottom = top;
  const laidOut = rows.map((row) => {
    const lines = wrapped(row.name, namesWidth - 16, row.isPooled);
    marks.push(
      ...lines.map((part, at) => text([2, bottom + (at + 0.5) * lineHeight + 3], part, 'start', row.isPooled)),
    );
    const height = lines.length * lineHeight + (row.isPooled ? 12 : 6);
    bottom += height;
    return { ...row, y: bottom - height + 3 + (lines.length * lineHeight) / 2 };
  });
  const width = (size.width - namesWidth + gap - 14) / panels.length - gap;
  for (const [place, { title, ticks, label, estimates }] of panels.entries()) {
    const left = namesWidth + place * (width + gap);
    const start = Math.min(...ticks);
    const xOf = (value: number): number => left + (width * (value - start)) / (Math.max(...ticks) - start);
    marks.push(
      text([left + width / 2, 10], title, 'middle', true),
      segment(left, bottom, left + width, bottom),
      ...ticks.flatMap((tick) => [
        segment(xOf(tick), top, xOf(tick), bottom, { stroke: '#D9D9D9' }),
        segment(xOf(tick), bottom, xOf(tick), bottom + 4),
        text([xOf(tick), bottom + 14], label(tick), 'middle'),
      ]),
      ...laidOut.flatMap(({ isPooled, y }, row) => {
        const estimate = estimates[row];
        if (estimate === undefined) return [];
        return estimate ? estimateMarks(estimate, isPooled, xOf, y) : [text([left + width / 4, y], '–', 'middle')];
      }),
    );
  }
  return { width: size.width, height: bottom + 26, marks };
}

export function drawForest(rows: readonly ForestRow[], measures: readonly MeasureName[], wording: Wording): Drawing {
  const { say, number } = wording;
  const panels = measures.map((measure): Panel => {
    const estimates = rows.map(({ figures }) => estimateOf(measure, figures));
    const lowest = Math.min(...estimates.map((estimate) => estimate?.range?.low ?? estimate?.value ?? 1));
    const start = [0.8, 0.6, 0.4, 0.2].find((edge) => edge < lowest) ?? 0;
    const isArea = measure === 'auroc';
    return {
      title: `${say.measures[measure]}${isArea ? '' : ' (%)'}`,
      ticks: [start, (start + 1) / 2, 1],
      label: (tick) => (isArea ? number(tick, 1) : number(100 * tick, 0)),
      estimates,
    };
  });
  return drawPanels(say.columns.hospital, rows, panels, { width: figureWidth, namesWidth: 170 });
}
