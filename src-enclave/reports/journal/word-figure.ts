// Converts a drawing to a group of DrawingML shapes (ECMA-376 part 1, section 20.1; wpg:wgp in [MS-ODRAWXML]). Word and LibreOffice draw
// these as vectors, so the figure needs no bitmap, and its texts stay editable.

import { Paragraph, TextRun } from 'docx';
import { ShapeGroupRun, type IShapeGroupChildOptions } from 'docx/shapes';
import { printable } from '../render/html-escape.ts';
import { fontSize, ink, lineHeight, pathData, widthOf, type Mark, type TextMark } from '../render/drawing.ts';
import { nameOf, type Figure } from './exhibits.ts';

const pointsPerPixel = 0.75;
/** The tallest figure that leaves room for its caption on an A4 page, in pixels. */
const maxHeight = 800;

const hex = (colour: string): string => colour.slice(1);

/** Returns the position and size of a shape. A horizontal or vertical line is given a hair's breadth, because its path is scaled to fit. */
const boxOf = (scale: number, left: number, top: number, width: number, height: number) => ({
  offset: { left: scale * left, top: scale * top },
  width: Math.max(0.01, scale * width),
  height: Math.max(0.01, scale * height),
});

function textShape(mark: TextMark, scale: number): IShapeGroupChildOptions {
  const { at, text, anchor, isBold = false, colour = ink.black } = mark;
  const [[x, y], length] = [at, widthOf(text, isBold) + 4];
  const before = { start: 0, middle: length / 2, end: length }[anchor];
  const size = Math.max(2, Math.floor(2 * pointsPerPixel * fontSize * scale));
  return {
    type: 'rectangle',
    fill: 'none',
    line: 'none',
    transformation: boxOf(scale, x - before, y - lineHeight / 2, length, lineHeight),
    textOptions: {
      verticalAlignment: 'center',
      margins: { top: 0, right: 0, bottom: 0, left: 0 },
    },
    children: [
      new Paragraph({
        style: 'FigureText',
        alignment: ({ start: 'left', middle: 'center', end: 'right' } as const)[anchor],
        children: [new TextRun({ text: printable(text), bold: isBold, size, color: hex(colour) })],
      }),
    ],
  };
}

function shapeOf(mark: Mark, scale: number): IShapeGroupChildOptions {
  if (mark.kind === 'text') return textShape(mark, scale);
  const { stroke, fill, width = 1, dash = [] } = mark;
  const paint = {
    fill: fill === undefined ? 'none' : hex(fill),
    line: {
      color: hex(stroke),
      width: pointsPerPixel * width * scale,
      join: 'round',
      dash: dash.length > 0 ? 'dash' : 'solid',
    },
  } as const;
  if (mark.kind === 'dot') {
    const { at, radius } = mark;
    const transformation = boxOf(scale, at[0] - radius, at[1] - radius, 2 * radius, 2 * radius);
    return { type: 'ellipse', transformation, ...paint };
  }
  const [xs, ys] = [mark.points.map(([x]) => x), mark.points.map(([, y]) => y)];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  const [across, down] = [Math.max(...xs) - left, Math.max(...ys) - top];
  const transformation = boxOf(scale, left, top, across, down);
  return across < 0.01 || down < 0.01
    ? { type: 'line', transformation, line: paint.line }
    : { type: 'custom', path: pathData(mark), transformation, ...paint };
}

export function wordFigure(figure: Figure): ShapeGroupRun {
  const { width, height, marks } = figure.drawing;
  const scale = Math.min(1, maxHeight / height);
  return new ShapeGroupRun({
    altText: { name: nameOf(figure), description: printable(figure.caption) },
    children: [
      { type: 'rectangle', transformation: boxOf(scale, 0, 0, width, height), fill: hex(ink.white), line: 'none' },
      ...marks.map((mark) => shapeOf(mark, scale)),
    ],
  });
}
