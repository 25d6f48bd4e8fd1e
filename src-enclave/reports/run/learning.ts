// Shows the learning curves: the score per round or step with reference lines, and the loss per step for each hospital and overall.
// Hospitals are plotted against rounds, because they take different numbers of steps and synchronise at the end of each round.

import { meanOf } from '../../common/base/sums.ts';
import { scoreBy } from '../../common/schemas/results/case-figures.ts';
import { caseMessages } from '../../common/i18n/case-messages.ts';
import type { Metrics } from '../../common/schemas/results/run-events.ts';
import { reportedLoss } from '../../common/schemas/dp/dp-plan.ts';
import { lineChart, maxNamedLines, type LineSeries, type Point, type ReferenceLine } from './charts/line.ts';
import { lineSwatch, seriesStyle, sharedStyle } from './charts/series-style.ts';
import { compareWithLocalOnly } from '../../common/schemas/results/run-finding.ts';
import { folded, section, table, type Block } from '../render/blocks.ts';
import type { EvaluationEvent, EventOf } from '../run-history.ts';
import { mainTest, measureIn, nameOf, scoreOf, type RunView } from './run-view.ts';
import { isGenerative } from '../../common/schemas/tasks/index.ts';

const maxPointsPerLine = 150;
const maxPointsInAll = 4000;

/** Applies a centred moving average over `window` points, then averages neighbouring points so that at most `maxPoints` remain. */
export function smooth(points: readonly Point[], window: number, maxPoints: number): readonly Point[] {
  const half = Math.floor(window / 2);
  const averaged = points.map((point, index) => {
    const near = points.slice(Math.max(0, index - half), index + half + 1);
    return { x: point.x, y: meanOf(near.map(({ y }) => y)) };
  });
  const size = Math.ceil(averaged.length / maxPoints);
  if (size <= 1) return averaged;
  const thinned: Point[] = [];
  for (let start = 0; start < averaged.length; start += size) {
    const group = averaged.slice(start, start + size);
    thinned.push({ x: meanOf(group.map(({ x }) => x)), y: meanOf(group.map(({ y }) => y)) });
  }
  return thinned;
}

/** Returns the moving average's window: a twentieth of the steps, and at most 25. */
export function smoothingWindow(steps: number): number {
  return Math.min(25, Math.max(1, Math.round(steps / 20)));
}

/** Converts losses to chart points. The k-th of n steps in round r lies at r - 1 + k/n; without rounds, x is the step number. */
function lossPoints(steps: readonly EventOf<'step'>[]): readonly Point[] {
  const perRound = Map.groupBy(steps, (step) => step.round);
  const points: Point[] = [];
  for (const [round, group] of perRound)
    for (const [index, step] of group.entries())
      points.push({ x: round === null ? step.step : round - 1 + (index + 1) / group.length, y: step.loss });
  return points.filter((point) => Number.isFinite(point.y));
}

function evaluationPoints(
  evaluations: readonly EvaluationEvent[],
  value: (evaluation: EvaluationEvent) => number | null,
): readonly Point[] {
  return evaluations
    .flatMap((evaluation) => {
      const y = value(evaluation);
      return y === null || !Number.isFinite(y) ? [] : [{ x: evaluation.round ?? evaluation.afterStep, y }];
    })
    .toSorted((a, b) => a.x - b.x);
}

/** Chooses the validation set or the test set for the curve, whichever was evaluated more often. */
function followedSplit(view: RunView): 'validation' | 'test' {
  const count = (split: 'validation' | 'test'): number =>
    view.evaluations.filter(
      (event) => event.split === split && event.setting === mainSetting(view) && event.hospital === null,
    ).length;
  return count('test') > count('validation') ? 'test' : 'validation';
}

function mainSetting(view: RunView): 'federated' | 'train' {
  return view.plan.command === 'simulate' ? 'federated' : 'train';
}

function mainEvaluations(view: RunView, hospital: string | null): readonly EvaluationEvent[] {
  const split = followedSplit(view);
  return view.evaluations.filter(
    (event) => event.setting === mainSetting(view) && event.hospital === hospital && event.split === split,
  );
}

function references(view: RunView): readonly ReferenceLine[] {
  const lines: ReferenceLine[] = [];
  const add = (name: string, value: number | null): void => {
    if (value !== null) lines.push({ name, value });
  };
  const { result, say } = view;
  if (result?.centralised !== undefined) add(say.hospitals.bars.pooled, scoreOf(view, result.centralised));
  const main = mainTest(view);
  // The curves are unweighted, whereas the headline may weight the test rows by each hospital's own labels.
  const isWeighted = compareWithLocalOnly(main?.metrics, result?.localOnly)?.isOnOwnLabels === true;
  if (result?.localOnly !== undefined)
    add(isWeighted ? say.learning.aloneUnweighted : say.hospitals.bars.alone, scoreOf(view, result.localOnly));
  const measure = measureIn(view);
  add(say.learning.words, scoreBy(measure, main?.metrics.baseline));
  if (!isGenerative(view.plan.recipe.task) && measure === 'accuracy')
    add(say.learning.guessing, main?.guessing ?? null);
  return lines;
}

function hasRounds(view: RunView): boolean {
  return view.plan.federation !== null;
}

/** Shows the score curve on the validation or test set. Returns null if there are fewer than two measurements. */
export function scoreCard(view: RunView): Block | null {
  const { numbers } = view;
  const { learning: say, figures } = view.say;
  const isGeneration = isGenerative(view.plan.recipe.task);
  const measure = measureIn(view);
  const score = (evaluation: EvaluationEvent): number | null => scoreOf(view, evaluation.metrics, measure);
  const shared = evaluationPoints(mainEvaluations(view, null), score);
  const series: LineSeries[] = view.hospitals.map((hospital, index) => ({
    name: hospital.name,
    style: seriesStyle(index),
    points: evaluationPoints(mainEvaluations(view, hospital.id), score),
    hasMarkers: true,
  }));
  series.push({
    name: hasRounds(view) ? say.all : say.model,
    style: sharedStyle,
    points: shared,
    hasMarkers: shared.length <= 40,
  });
  const drawn = series.filter((one) => one.points.length > 1);
  if (drawn.length === 0) return null;
  const name = isGeneration ? figures.perplexity : caseMessages[view.language].measures[measure];
  const unit = hasRounds(view) ? say.round : say.step;
  const format = (value: number): string => (isGeneration ? numbers.perplexity(value) : numbers.percent(value));
  const lines = references(view);
  const split = say.splits[followedSplit(view)];
  const [first, last] = [shared.at(0), shared.at(-1)];
  const at = ({ x, y }: Point): string => say.valueAt({ value: format(y), unit, x: numbers.count(x) });
  const chart = lineChart({
    id: 'score-chart',
    title: say.per({ name, unit }),
    description:
      first === undefined || last === undefined
        ? say.ofEach({ name, unit })
        : `${say.course({ name, split, first: at(first), last: at(last) })} ${lines.map((line) => `${line.name}: ${format(line.value)}.`).join(' ')}`,
    series: drawn,
    references: lines,
    xLabel: unit,
    formatX: numbers.count,
    formatY: format,
    formatTick: (value) => (isGeneration ? numbers.number(value) : numbers.percent(value, 0)),
    bounds: isGeneration ? [1, null] : [0, 1],
  });
  if (chart === null) return null;
  const rows = drawn.flatMap((one) => one.points.map((point) => [numbers.count(point.x), one.name, format(point.y)]));
  const referenceRows = lines.map((line) => ['–', say.onTestRows({ name: line.name }), format(line.value)]);
  const { columns } = say;
  const head = [hasRounds(view) ? columns.round : columns.step, say.model, name];
  const scores = table(say.per({ name, unit }), head, [...rows, ...referenceRows], 2);
  const ofHospitals = drawn.length > 1 ? say.ownModels : '';
  const measured = hasRounds(view) ? `${say.sharedModel}${ofHospitals}` : say.oneModel;
  const checkpoint = view.result?.checkpoint;
  const kept = checkpoint === undefined ? '' : ` ${say.checkpoint({ epoch: String(checkpoint.epoch) })}`;
  return section({
    id: 'score',
    heading: name,
    help: `${measured}${say.measuredOn({ split })}${lines.length > 0 ? say.dotted : ''}.${kept}`,
    blocks: [chart, legendOf(drawn), folded(view.say.page.table, scores)],
  });
}

/** Returns null if the chart names the lines at their ends. */
function legendOf(series: readonly LineSeries[]): Block | null {
  if (series.length <= maxNamedLines) return null;
  return { kind: 'legend', series: series.map(({ style, name }) => ({ swatch: lineSwatch(style), name })) };
}

function lossTable(view: RunView, heldOut: readonly Point[]): Block {
  const { numbers } = view;
  const { learning: say } = view.say;
  const groups = Map.groupBy(
    view.steps.filter((step) => step.setting === mainSetting(view)),
    (step) => JSON.stringify([step.round, step.hospital]),
  );
  const order = view.hospitals.map(({ id }) => id);
  // Sort by the hospitals' own order. Otherwise a hospital that takes fewer steps would come first in later rounds.
  const inOrder = [...groups.values()].toSorted(
    ([a], [b]) =>
      (a?.round ?? 0) - (b?.round ?? 0) || order.indexOf(a?.hospital ?? '') - order.indexOf(b?.hospital ?? ''),
  );
  const rows = inOrder.map((steps) => {
    const [first] = steps;
    const mean = meanOf(steps.map(({ loss }) => loss));
    return [
      first?.round === null || first === undefined ? say.allSteps : numbers.count(first.round),
      first?.hospital ? nameOf(first.hospital, view.language) : say.training,
      numbers.count(steps.length),
      numbers.number(mean, 3),
      numbers.number(steps.at(-1)?.loss ?? Number.NaN, 3),
    ];
  });
  const heldOutRows = heldOut.map((point) => [
    numbers.count(point.x),
    say.heldOutRows,
    '–',
    numbers.number(point.y, 3),
    '–',
  ]);
  const { columns } = say;
  const head = [
    hasRounds(view) ? columns.round : columns.step,
    columns.where,
    columns.steps,
    say.meanLoss,
    say.lastStep,
  ];
  return table(say.loss, head, [...rows, ...heldOutRows], 2);
}

function meanLosses({ rounds }: RunView): readonly Point[] {
  return rounds.flatMap(({ round, loss }) => (reportedLoss(loss) === null ? [] : [{ x: round, y: loss }]));
}

/**
 * Shows the training loss of each hospital (or of the single model) and the validation or test loss. Returns null if there are no steps.
 */
export function lossCard(view: RunView): Block | null {
  const { numbers } = view;
  const { learning: say } = view.say;
  const steps = view.steps.filter((step) => step.setting === mainSetting(view) && reportedLoss(step.loss) !== null);
  const byHospital = Map.groupBy(steps, (step) => step.hospital);
  const longest = Math.max(0, ...[...byHospital.values()].map((group) => group.length));
  const window = smoothingWindow(longest);
  const maxPoints = Math.max(20, Math.min(maxPointsPerLine, Math.floor(maxPointsInAll / Math.max(1, byHospital.size))));
  const order = view.hospitals.map((hospital) => hospital.id);
  const series: LineSeries[] = [...byHospital].map(([hospital, group]) => ({
    name: hospital === null ? say.training : nameOf(hospital, view.language),
    style: seriesStyle(Math.max(0, order.indexOf(hospital ?? ''))),
    points: smooth(lossPoints(group), window, maxPoints),
    hasMarkers: false,
  }));
  if (series.length === 0) return null;
  const evaluated = evaluationPoints(mainEvaluations(view, null), (event) => event.metrics.loss);
  const heldOut = evaluated.length > 0 ? evaluated : meanLosses(view);
  if (heldOut.length > 0)
    series.push({
      name: evaluated.length > 0 ? say.heldOut : say.all,
      style: sharedStyle,
      points: heldOut,
      hasMarkers: heldOut.length <= 40,
    });
  const format = (value: number): string => numbers.number(value, 3);
  const ends = series.map((one) => `${one.name} ${format(one.points.at(-1)?.y ?? Number.NaN)}`);
  const chart = lineChart({
    id: 'loss-chart',
    title: say.loss,
    description: say.lossCourse({ start: format(series[0]?.points.at(0)?.y ?? Number.NaN), ends }),
    series,
    references: [],
    xLabel: hasRounds(view) ? say.round : say.step,
    formatX: numbers.count,
    formatY: format,
    formatTick: (value) => numbers.number(value),
    bounds: [0, null],
  });
  if (chart === null) return null;
  const smoothed = window > 1 ? say.smoothed({ steps: window }) : '';
  return section({
    id: 'loss',
    heading: say.loss,
    help: `${say.lossHelp}${smoothed}${evaluated.length > 0 ? say.thickHeldOut : say.thickMean}`,
    blocks: [chart, legendOf(series), folded(view.say.page.table, lossTable(view, heldOut))],
  });
}

export function localOnlyMetrics(view: RunView, hospital: string): Metrics | null {
  const evaluation = view.evaluations.findLast(
    (one) => one.setting === 'localOnly' && one.hospital === hospital && one.split === 'test',
  );
  return evaluation?.metrics ?? null;
}
