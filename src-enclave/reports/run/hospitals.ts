// Compares the hospitals: federated against local-only results, their label distributions, and one row of numbers for each.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { groupedBars, stackedBars, type Bar, type BarGroup } from '../charts/bars.ts';
import { areaSwatch, lineSwatch, seriesStyle, sharedStyle } from '../charts/series-style.ts';
import { html, type Html } from '../render/html-escape.ts';
import { bytesOf, mainTest, measureIn, scoreOf, type RunView } from './run-view.ts';
import { card, dataTable, legend, namedNumbers, tableUnder, type Cell } from '../tables.ts';
import { caseMessages } from '../../common/i18n/case-messages.ts';
import type { ComparedMeasure } from '../../common/schemas/results/metrics.ts';
import { compareWithLocalOnly, type Comparison } from '../../common/schemas/results/run-finding.ts';
import { resultNumbers } from '../../common/i18n/finding-messages.ts';
import { isGenerative } from '../../common/schemas/tasks/index.ts';
import { localOnlyMetrics } from './learning.ts';

type Score = { readonly alone: number | null; readonly together: number | null; readonly pooled: number | null };

type Compared = { readonly alone: number | null; readonly together: number | null; readonly difference: string };

/** Compares the federated and local-only models on the same test set, for one hospital or, if `hospital` is null, for their mean. */
function compared(view: RunView, hospital: string | null): Compared {
  const alone = hospital === null ? (view.result?.localOnly ?? null) : localOnlyMetrics(view, hospital);
  const together = mainTest(view)?.metrics ?? null;
  const comparison = compareWithLocalOnly(together, alone, view.result?.localOnly);
  if (comparison !== null)
    return {
      alone: comparison.alone.share,
      together: comparison.together.share,
      difference: differenceWords(comparison, view),
    };
  const scores = [alone, together].map((metrics) => (metrics === null ? null : scoreOf(view, metrics)));
  const [own = null, shared = null] = scores;
  return {
    alone: own,
    together: shared,
    difference: own === null || shared === null ? '–' : signed(shared - own, view),
  };
}

/** Formats a difference of perplexities with its sign. */
function signed(difference: number, { numbers: { perplexity } }: RunView): string {
  const size = perplexity(Math.abs(difference));
  if (size === perplexity(0)) return size;
  return `${difference > 0 ? '+' : '−'}${size}`;
}

function differenceWords({ measure, difference }: Comparison, { language }: RunView): string {
  const scale = resultNumbers(language).scaleOf(measure);
  return `${scale.difference(difference.difference)} (${scale.between(difference)})`;
}

/** Returns the metric of the comparison. Runs of older versions always compared by accuracy, whatever their labels. */
function comparedBy(view: RunView): ComparedMeasure {
  const comparison = compareWithLocalOnly(mainTest(view)?.metrics, view.result?.localOnly);
  return comparison === null ? measureIn(view) : (comparison.measure ?? 'accuracy');
}

function measureName(view: RunView): string {
  const measure = comparedBy(view);
  return measure === 'accuracy' ? view.say.hospitals.accuracy : caseMessages[view.language].measures[measure];
}

function centralisedScore(view: RunView): number | null {
  const metrics = view.result?.centralised;
  if (metrics === undefined) return null;
  const measure = comparedBy(view);
  return measure === 'auroc' ? (metrics.auroc ?? null) : scoreOf(view, metrics, measure);
}

function meanScores(view: RunView): Score {
  const { result } = view;
  const [main, by] = [mainTest(view), comparedBy(view)];
  const measure = by === 'auroc' ? undefined : by;
  return {
    alone: result?.localOnly === undefined ? null : scoreOf(view, result.localOnly, measure),
    together: main === null ? null : scoreOf(view, main.metrics, measure),
    pooled: centralisedScore(view),
  };
}

const barStyles = [
  ['alone', 'bar-alone'],
  ['together', 'bar-together'],
  ['pooled', 'bar-pooled'],
] as const;

function scoreFormat(view: RunView): (value: number) => string {
  const { perplexity, scaleOf } = resultNumbers(view.language);
  return isGenerative(view.plan.data.task) ? perplexity : scaleOf(comparedBy(view)).value;
}

function barsOf(score: Score, format: (value: number) => string): readonly Bar[] {
  return barStyles.flatMap(([key, className]) => {
    const value = score[key];
    return value === null ? [] : [{ className, value, label: format(value) }];
  });
}

/** Renders bars for each hospital and for their mean. Returns null if there is neither a local-only nor a centralised result. */
export function comparisonCard(view: RunView): Html | null {
  const mean = meanScores(view);
  if (mean.alone === null && mean.pooled === null) return null;
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const isGeneration = isGenerative(view.plan.data.task);
  const format = scoreFormat(view);
  const scores = view.hospitals.map((hospital) => ({
    name: hospital.name,
    ...compared(view, hospital.id),
    pooled: null,
  }));
  const isWeighted = compareWithLocalOnly(mainTest(view)?.metrics, view.result?.localOnly)?.isOnOwnLabels === true;
  const all = [
    ...scores.filter((score) => score.alone !== null),
    { name: say.all, ...compared(view, null), pooled: isWeighted ? null : mean.pooled },
    ...(isWeighted && mean.pooled !== null ? [{ name: say.unweighted, ...mean }] : []),
  ];
  const groups: BarGroup[] = all.map((score) => ({ name: score.name, bars: barsOf(score, format) }));
  const values = groups.flatMap((group) => group.bars.map((bar) => bar.value));
  const name = isGeneration ? say.perplexity : measureName(view);
  const barNames = barStyles.map(([key, className]) => [key, className, say.bars[key]] as const);
  const chart = groupedBars({
    id: 'comparison-chart',
    title: `${say.comparison}, ${name}`,
    description: all
      .map(
        (score) =>
          `${score.name}: ${barNames.flatMap(([key, , label]) => (score[key] === null ? [] : [`${label} ${format(score[key])}`])).join(', ')}.`,
      )
      .join(' '),
    groups,
    max: isGeneration ? Math.max(...values) : 1,
    formatTick: (value) =>
      isGeneration || comparedBy(view) === 'auroc' ? numbers.number(value) : numbers.percent(value, 0),
  });
  if (chart === null) return null;
  const shown = barNames.filter(([key]) => all.some((score) => score[key] !== null));
  const table = dataTable(
    `${say.comparison}, ${name}`,
    namedNumbers(say.hospital, ...shown.map(([, , label]) => label)),
    all.map((score) => [score.name, ...shown.map(([key]) => (score[key] === null ? '–' : format(score[key])))]),
  );
  const swatches = shown.map(([, className, label]) => ({
    swatch: html`<svg class="swatch" width="14" height="12" viewBox="0 0 14 12" aria-hidden="true">
      <rect class="${className}" x="1" y="1" width="12" height="10" rx="2" />
    </svg>`,
    name: label,
  }));
  return card({
    id: 'comparison',
    heading: say.comparison,
    help: `${say.comparisonHelp({ name })}${isWeighted ? say.weighted : ''}${isGeneration ? say.lower : ''}${view.plan.privacy === undefined ? '' : say.besideNoise}`,
    content: html`${legend(swatches)}${chart}${tableUnder(view, table)}`,
  });
}

/** Renders each hospital's label distribution, which shows how much the hospitals differ. */
export function labelsCard(view: RunView): Html | null {
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const { labels } = view.plan.data;
  const hospitals = view.hospitals.filter((hospital) => hospital.labelCounts.length > 0);
  // A report that states ε does not say how many training rows have each label.
  if (hospitals.length === 0 || labels.length === 0 || view.plan.privacy !== undefined) return null;
  const rows = hospitals.map((hospital) => {
    const total = sumOf(hospital.labelCounts);
    return {
      name: hospital.name,
      note: numbers.count(hospital.examples),
      parts: hospital.labelCounts.map((count, index) => ({
        style: seriesStyle(index),
        value: total > 0 ? count / total : 0,
      })),
    };
  });
  const chart = stackedBars({
    id: 'labels-chart',
    title: say.labels,
    description: hospitals
      .map(
        (hospital) =>
          `${hospital.name}: ${hospital.labelCounts.map((count, index) => `${labels[index] ?? ''} ${numbers.count(count)}`).join(', ')}.`,
      )
      .join(' '),
    rows,
    max: 1,
    formatTick: (value) => numbers.percent(value, 0),
  });
  if (chart === null) return null;
  const table = dataTable(
    say.labels,
    namedNumbers(say.hospital, ...labels, say.examples),
    hospitals.map((hospital) => [
      hospital.name,
      ...labels.map((_, index) => numbers.count(hospital.labelCounts[index] ?? 0)),
      numbers.count(hospital.examples),
    ]),
  );
  return card({
    id: 'labels',
    heading: say.labels,
    help: say.labelsHelp,
    content: html`${legend(labels.map((label, index) => ({ swatch: areaSwatch(seriesStyle(index)), name: label })))}${chart}${tableUnder(view, table)}`,
  });
}

/** Renders a table with one row for each hospital and one for all of them. */
export function hospitalsCard(view: RunView): Html | null {
  if (view.hospitals.length === 0) return null;
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const format = scoreFormat(view);
  const write = (value: number | null): string => (value === null ? '–' : format(value));
  const named = (style: ReturnType<typeof seriesStyle>, name: string): Html =>
    html`<span class="named">${lineSwatch(style)}<bdi>${name}</bdi></span>`;
  const rounds = view.plan.federation?.rounds ?? 0;
  const rows: Cell[][] = view.hospitals.map((hospital, index) => {
    const isOwn = (one: { readonly hospital: string }): boolean => one.hospital === hospital.id;
    const { up, down } = bytesOf(view.exchanged.filter(isOwn));
    const { alone, together, difference } = compared(view, hospital.id);
    return [
      named(seriesStyle(index), hospital.name),
      numbers.count(hospital.examples),
      say.roundsOf({ done: view.contributions.filter(isOwn).length, planned: rounds }),
      write(alone),
      html`<b>${write(together)}</b>`,
      difference,
      numbers.bytes(up),
      numbers.bytes(down),
    ];
  });
  const mean = compared(view, null);
  const all = bytesOf(view.exchanged);
  rows.push([
    named(sharedStyle, view.say.learning.all),
    numbers.count(sumBy(view.hospitals, ({ examples }) => examples)),
    numbers.count(view.rounds.length),
    write(mean.alone),
    html`<b>${write(mean.together)}</b>`,
    mean.difference,
    numbers.bytes(all.up),
    numbers.bytes(all.down),
  ]);
  const ofScores = comparedBy(view) === 'auroc' ? say.gainInAuroc : say.gain;
  const gain = isGenerative(view.plan.data.task) ? say.difference : ofScores;
  const heads = [
    say.hospital,
    say.examples,
    say.rounds,
    say.bars.alone,
    say.bars.together,
    gain,
    say.sent,
    say.received,
  ];
  const table = dataTable(say.title, namedNumbers(...heads), rows, 'with-total');
  return card({
    id: 'hospitals',
    heading: say.title,
    help: `${say.help({ count: view.hospitals.length })}${comparedBy(view) === 'accuracy' ? '' : ` ${measureName(view)}.`}`,
    content: table,
    className: 'card-table',
  });
}
