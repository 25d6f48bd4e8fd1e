// Draws a flow diagram: a column of stages with the exclusions beside it, and a last row of boxes for the sets that were analysed.

import { figureWidth, ink, line, lineHeight, rectangle, segment, text, wrapped } from '../render/drawing.ts';
import type { Drawing, Mark } from '../render/drawing.ts';

/** A box's first line is its heading. */
export type FlowBox = readonly string[];
export type Flow = {
  /** `excluded` is what was removed between this stage and the next box. */
  readonly stages: readonly { readonly box: FlowBox; readonly excluded: FlowBox | null }[];
  readonly sets: readonly FlowBox[];
};

const [padding, gap, margin] = [7, 14, 2];
const [stageWidth, excludedLeft] = [260, 340];

function boxAt(left: number, top: number, width: number, box: FlowBox, minHeight = 0) {
  const lines = box.flatMap((said, index) =>
    wrapped(said, width - 2 * padding, index === 0).map((part) => ({ part, isBold: index === 0 })),
  );
  const height = Math.max(minHeight, lines.length * lineHeight + 2 * padding);
  const texts = lines.map(({ part, isBold }, row) =>
    text([left + width / 2, top + padding + (row + 0.5) * lineHeight], part, 'middle', isBold),
  );
  return { height, marks: [rectangle([left, top], width, height), ...texts] };
}

/** Draws an arrow that points down or to the right. */
function arrow(x1: number, y1: number, x2: number, y2: number): Mark[] {
  const [dx, dy] = [Math.sign(x2 - x1), Math.sign(y2 - y1)];
  const corner = (side: number) => [x2 - 7 * dx + 3 * side * dy, y2 - 7 * dy + 3 * side * dx] as const;
  return [segment(x1, y1, x2 - 7 * dx, y2 - 7 * dy), line([[x2, y2], corner(1), corner(-1)], { fill: ink.black })];
}

export function drawFlow({ stages, sets }: Flow): Drawing {
  const marks: Mark[] = [];
  const centre = figureWidth / 2;
  let [top, lastBottom] = [margin, margin];
  for (const [index, { box, excluded }] of stages.entries()) {
    if (index > 0) marks.push(...arrow(centre, lastBottom, centre, top));
    const stage = boxAt(centre - stageWidth / 2, top, stageWidth, box);
    marks.push(...stage.marks);
    lastBottom = top + stage.height;
    top = lastBottom + 2 * gap;
    if (excluded === null) continue;
    const side = boxAt(excludedLeft, lastBottom + gap, figureWidth - margin - excludedLeft, excluded);
    const middle = lastBottom + gap + side.height / 2;
    marks.push(...side.marks, ...arrow(centre, middle, excludedLeft, middle));
    top += side.height;
  }
  const width = Math.min(stageWidth, (figureWidth - 2 * margin + gap) / sets.length - gap);
  const centreOf = (index: number): number => centre + (index - (sets.length - 1) / 2) * (width + gap);
  const height = Math.max(...sets.map((box) => boxAt(0, 0, width, box).height));
  const setsTop = top + gap;
  marks.push(segment(centre, lastBottom, centre, top - gap / 2));
  if (sets.length > 1) marks.push(segment(centreOf(0), top - gap / 2, centreOf(sets.length - 1), top - gap / 2));
  for (const [index, box] of sets.entries()) {
    const x = centreOf(index);
    marks.push(...arrow(x, top - gap / 2, x, setsTop), ...boxAt(x - width / 2, setsTop, width, box, height).marks);
  }
  return { width: figureWidth, height: setsTop + height + margin, marks };
}
