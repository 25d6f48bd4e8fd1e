// Positions each reference line's label where it covers no data line and no other label. It is pure, because the caller supplies all sizes.

type Box = { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };

/** The points of one data line, from left to right. */
type Trace = readonly { readonly x: number; readonly y: number }[];

type ReferenceInput = { readonly text: string; readonly width: number; /** The line's position. */ readonly y: number };

export type ReferenceLabel = { readonly text: string; readonly x: number; readonly baseline: number };

type PlotContext = {
  readonly plot: Box;
  readonly fontSize: number;
  readonly traces: readonly Trace[];
  readonly taken: readonly Box[];
};

/** The candidate positions as fractions of the free width, in order of preference. */
const places = [1, 0, 0.5, 0.25, 0.75] as const;

/** Returns one positioned label per reference line, in the input order. */
export function placeReferences(wishes: readonly ReferenceInput[], ground: PlotContext): readonly ReferenceLabel[] {
  const { plot, fontSize } = ground;
  const taken = [...ground.taken];
  return wishes.map(({ text, width, y }) => {
    const others = wishes
      .filter((other) => other.y !== y)
      .map((other): Trace => [
        { x: plot.left, y: other.y },
        { x: plot.right, y: other.y },
      ]);
    const traces = [...ground.traces, ...others];
    let best = { clearance: -1, x: plot.left, baseline: y, box: plot };
    for (const place of places)
      for (const baseline of [y - fontSize / 2, y + fontSize * 1.1]) {
        const x = plot.left + 6 + Math.max(0, plot.right - plot.left - width - 12) * place;
        const box = { left: x, right: x + width, top: baseline - fontSize * 0.8, bottom: baseline + fontSize * 0.25 };
        if (box.top < plot.top - fontSize || box.bottom > plot.bottom) continue;
        const clearance = Math.min(
          fontSize / 3,
          ...traces.map((trace) => gapToTrace(box, trace)),
          ...taken.map((other) => gapToBox(box, other)),
        );
        if (clearance > best.clearance) best = { clearance, x, baseline, box };
      }
    taken.push(best.box);
    return { text, x: best.x, baseline: best.baseline };
  });
}

function gapToBox(box: Box, other: Box): number {
  return Math.max(0, other.left - box.right, box.left - other.right, other.top - box.bottom, box.top - other.bottom);
}

/** Returns the vertical distance between a line and a box, or 0 if the line crosses the box. */
function gapToTrace(box: Box, trace: Trace): number {
  let gap = Number.POSITIVE_INFINITY;
  for (const [index, to] of trace.entries()) {
    const from = trace[index - 1] ?? to;
    if (to.x < box.left || from.x > box.right) continue;
    const at = (x: number): number =>
      to.x === from.x ? to.y : from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
    const ends = [at(Math.max(from.x, box.left)), at(Math.min(to.x, box.right))];
    gap = Math.min(gap, Math.max(0, Math.min(...ends) - box.bottom, box.top - Math.max(...ends)));
  }
  return gap;
}
