// Draws an evaluation's ROC curve (A), precision-recall curve (B) and calibration plot (C) as one figure with a common legend.

import { intervalOf } from '../../common/schemas/results/confidence-intervals.ts';
import type { CaseFigures } from '../../common/schemas/results/metrics.ts';
import type { Curves } from './curves.ts';
import { figureWidth, ink, line, lineHeight, polygon, rectangle, segment, text, wrapped } from '../render/drawing.ts';
import type { Drawing, Mark, Point } from '../render/drawing.ts';
import type { Evaluation } from './facts.ts';
import { measureText } from './measures.ts';
import type { Wording } from './wording.ts';

/** The length of a panel's axes, and the top left corner of each panel's plotting area. */
export const panelSize = 228;
export const panels = { roc: [54, 48], precisionRecall: [354, 48], calibration: [54, 376] } as const;
type Panel = keyof typeof panels;

const place = (panel: Panel, [x, y]: Point): Point => [
  panels[panel][0] + x * panelSize,
  panels[panel][1] + (1 - y) * panelSize,
];
const placed = (panel: Panel, points: readonly Point[]): Point[] => points.map((point) => place(panel, point));

const dashed = [4, 3];
const reference = { stroke: ink.grey, dash: dashed };
const dot = (at: Point, radius: number, fill: string, stroke = fill): Mark => ({
  kind: 'dot',
  at,
  radius,
  fill,
  stroke,
});
const operatingPoint = (at: Point): Mark => dot(at, 4.5, ink.vermilion, ink.black);

/** Returns the hollow marker of the nth comparator, which is a polygon with n + 3 corners. */
function comparator(at: Point, index: number): Mark {
  const radii = Array.from({ length: index + 3 }, () => 5);
  return polygon(at, radii);
}

function axes(panel: Panel, letter: string, { say, number }: Wording): Mark[] {
  const [left, top] = panels[panel];
  const { title, x, y } = say.plots[panel];
  const ticks = [0, 0.2, 0.4, 0.6, 0.8, 1].flatMap((value): Mark[] => {
    const [across, up] = place(panel, [value, value]);
    return [
      segment(across, top + panelSize, across, top + panelSize + 4),
      text([across, top + panelSize + 14], number(100 * value, 0), 'middle'),
      segment(left - 4, up, left, up),
      text([left - 7, up], number(100 * value, 0), 'end'),
    ];
  });
  return [
    text([left - 28, top - 37], `${letter}  ${title}`, 'start', true),
    rectangle([left, top], panelSize, panelSize, { stroke: ink.grey }),
    ...ticks,
    text([left + panelSize / 2, top + panelSize + 33], x, 'middle'),
    // The vertical axis is labelled above it, because LibreOffice does not rotate text in a group of shapes.
    text([left - 28, top - 17], y),
  ];
}

/** Each PPV holds from the previous sensitivity up to its own, so that the area under the steps is the average precision. */
const stepsOf = (points: readonly Point[]): Point[] =>
  points.flatMap(([recall, precision], at): Point[] => [
    [points[at - 1]?.[0] ?? 0, precision],
    [recall, precision],
  ]);

/** Marks a model's result at its threshold in the ROC and precision-recall panels. */
function atThreshold({ sensitivity, specificity, ppv }: CaseFigures, mark: (at: Point) => Mark): Mark[] {
  if (sensitivity === null || specificity === null) return [];
  return [
    mark(place('roc', [1 - specificity.value, sensitivity.value])),
    ...(ppv === null ? [] : [mark(place('precisionRecall', [sensitivity.value, ppv.value]))]),
  ];
}

function legend(entries: readonly (readonly [(at: Point) => Mark | null, string])[]) {
  const [left, top] = [panels.precisionRecall[0] - 34, panels.calibration[1] + 8];
  let y = top;
  const marks = entries.flatMap(([symbol, said]) => {
    const lines = wrapped(said, figureWidth - left - 34);
    const own = [symbol([left + 10, y]) ?? [], lines.map((part, row) => text([left + 30, y + row * lineHeight], part))];
    y += lines.length * lineHeight + 5;
    return own.flat();
  });
  return { marks, bottom: y };
}

export function drawCurves(
  { model, others }: Evaluation,
  finding: CaseFigures,
  curves: Curves,
  wording: Wording,
): Drawing {
  const { say } = wording;
  const isBinned = curves.source === 'binned';
  const curve = { stroke: ink.blue, width: isBinned ? 1 : 1.75, dash: isBinned ? dashed : [] };
  const known = (panel: Panel, points: readonly Point[]): Mark[] =>
    placed(panel, points).map((at) => dot(at, 2.75, ink.blue));
  const diagonal = (panel: Panel): Mark => segment(...place(panel, [0, 0]), ...place(panel, [1, 1]), reference);
  const prevalence = finding.cases / (finding.cases + finding.others);
  const bins = curves.calibration.map(({ predicted, observed }): Point => [predicted, observed]);
  const whiskers = curves.calibration.map(({ predicted, observed, rows }) => {
    const { low, high } = intervalOf({ share: observed, examples: rows });
    const [from, to] = [place('calibration', [predicted, low]), place('calibration', [predicted, high])];
    return line([from, to], { stroke: ink.blue });
  });
  const compared = others.flatMap(({ name, figures }) => (figures.finding ? { name, own: figures.finding } : []));
  const threshold = measureText('threshold', model, wording);
  const key = legend([
    [([x, y]) => segment(x - 10, y, x + 10, y, curve), isBinned ? say.plots.binned : say.models.model],
    [operatingPoint, threshold === null ? say.plots.atThreshold : say.plots.threshold({ threshold })],
    ...compared.map(({ name }, index) => [(at: Point) => comparator(at, index), say.models[name]] as const),
    [([x, y]) => segment(x - 10, y, x + 10, y, reference), say.plots.reference],
    ...(['auroc', 'averagePrecision', 'brier'] as const).flatMap((name) => {
      const value = measureText(name, model, wording);
      return value === null ? [] : [[() => null, `${say.measures[name]} ${value}`] as const];
    }),
  ]);
  const [noBinsX, noBinsY] = place('calibration', [0.5, 0.5]);
  return {
    width: figureWidth,
    height: Math.max(key.bottom, panels.calibration[1] + panelSize + 44),
    marks: [
      ...axes('roc', 'A', wording),
      diagonal('roc'),
      line(placed('roc', curves.roc), curve),
      ...axes('precisionRecall', 'B', wording),
      segment(...place('precisionRecall', [0, prevalence]), ...place('precisionRecall', [1, prevalence]), reference),
      line(placed('precisionRecall', stepsOf(curves.precisionRecall)), curve),
      ...(isBinned ? [...known('roc', curves.roc), ...known('precisionRecall', curves.precisionRecall)] : []),
      ...compared.flatMap(({ own }, index) => atThreshold(own, (at) => comparator(at, index))),
      ...atThreshold(finding, operatingPoint),
      ...axes('calibration', 'C', wording),
      bins.length === 0 ? text([noBinsX, noBinsY], say.plots.noBins, 'middle') : diagonal('calibration'),
      ...whiskers,
      ...known('calibration', bins),
      ...key.marks,
    ],
  };
}
