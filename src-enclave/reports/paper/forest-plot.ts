// Draws a forest plot with one row for each hospital or pooled result, and one panel for each measure.

import type { Figures } from '../../common/schemas/study/counts.ts';
import { figureWidth, ink, line, lineHeight, rectangle, segment, text, wrapped } from './drawing.ts';
import type { Drawing, Mark, Point } from './drawing.ts';
import { estimateOf, type Estimate, type MeasureName } from './measures.ts';
import type { Wording } from './wording.ts';

export type ForestRow = { readonly name: string; readonly isPooled: boolean; readonly figures: Figures };

const [namesWidth, gap, top] = [170, 26, 26];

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

export function drawForest(rows: readonly ForestRow[], measures: readonly MeasureName[], wording: Wording): Drawing {
  const { say, number } = wording;
  const marks: Mark[] = [text([2, 10], say.columns.hospital, 'start', true)];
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
  const width = (figureWidth - namesWidth + gap - 14) / measures.length - gap;
  for (const [panel, measure] of measures.entries()) {
    const left = namesWidth + panel * (width + gap);
    const estimates = laidOut.map((row) => ({ ...row, estimate: estimateOf(measure, row.figures) }));
    const lowest = Math.min(...estimates.map(({ estimate }) => estimate?.range?.low ?? estimate?.value ?? 1));
    const start = [0.8, 0.6, 0.4, 0.2].find((edge) => edge < lowest) ?? 0;
    const xOf = (value: number): number => left + (width * (value - start)) / (1 - start);
    const isArea = measure === 'auroc';
    marks.push(
      text([left + width / 2, 10], `${say.measures[measure]}${isArea ? '' : ' (%)'}`, 'middle', true),
      segment(left, bottom, left + width, bottom),
      ...[start, (start + 1) / 2, 1].flatMap((tick) => [
        segment(xOf(tick), top, xOf(tick), bottom, { stroke: '#D9D9D9' }),
        segment(xOf(tick), bottom, xOf(tick), bottom + 4),
        text([xOf(tick), bottom + 14], isArea ? number(tick, 1) : number(100 * tick, 0), 'middle'),
      ]),
      ...estimates.flatMap(({ estimate, isPooled, y }) =>
        estimate === null ? [text([left + width / 4, y], '–', 'middle')] : estimateMarks(estimate, isPooled, xOf, y),
      ),
    );
  }
  return { width: figureWidth, height: bottom + 26, marks };
}
