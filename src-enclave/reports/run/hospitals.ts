// Compares the hospitals: federated against local-only results, their label distributions, and one row of numbers for each.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { barSwatch, groupedBars, stackedBars, type Bar, type BarGroup } from './charts/bars.ts';
import { areaSwatch, lineSwatch, seriesStyle, sharedStyle, type SeriesStyle } from './charts/series-style.ts';
import { folded, section, strong, table, type Block, type Text } from '../render/blocks.ts';
import { bytesOf, mainTest, measureIn, scoreOf, type RunView } from './run-view.ts';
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

/** Returns the metric of the comparison. A comparison that names none counts the correct rows, whatever the labels. */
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

const models = ['alone', 'together', 'pooled'] as const;

function scoreFormat(view: RunView): (value: number) => string {
  const { perplexity, scaleOf } = resultNumbers(view.language);
  return isGenerative(view.plan.recipe.task) ? perplexity : scaleOf(comparedBy(view)).value;
}

function barsOf(score: Score, format: (value: number) => string): readonly Bar[] {
  return models.flatMap((model) => {
    const value = score[model];
    return value === null ? [] : [{ model, value, label: format(value) }];
  });
}

/** Shows bars for each hospital and for their mean. Returns null if there is neither a local-only nor a centralised result. */
export function comparisonCard(view: RunView): Block | null {
  const mean = meanScores(view);
  if (mean.alone === null && mean.pooled === null) return null;
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const isGeneration = isGenerative(view.plan.recipe.task);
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
  const chart = groupedBars({
    id: 'comparison-chart',
    title: `${say.comparison}, ${name}`,
    description: groups
      .map((one) => `${one.name}: ${one.bars.map(({ model, label }) => `${say.bars[model]} ${label}`).join(', ')}.`)
      .join(' '),
    groups,
    max: isGeneration ? Math.max(...values) : 1,
    formatTick: (value) =>
      isGeneration || comparedBy(view) === 'auroc' ? numbers.number(value) : numbers.percent(value, 0),
  });
  if (chart === null) return null;
  const shown = models.filter((model) => all.some((score) => score[model] !== null));
  const byHospital = table(
    `${say.comparison}, ${name}`,
    [say.hospital, ...shown.map((model) => say.bars[model])],
    all.map((score) => [score.name, ...shown.map((model) => (score[model] === null ? '–' : format(score[model])))]),
  );
  const series = shown.map((model) => ({ swatch: barSwatch(model), name: say.bars[model] }));
  return section({
    id: 'comparison',
    heading: say.comparison,
    help: `${say.comparisonHelp({ name })}${isWeighted ? say.weighted : ''}${isGeneration ? say.lower : ''}${view.plan.privacy === undefined ? '' : say.besideNoise}`,
    blocks: [{ kind: 'legend', series }, chart, folded(view.say.page.table, byHospital)],
  });
}

/** Shows each hospital's label distribution, which shows how much the hospitals differ. */
export function labelsCard(view: RunView): Block | null {
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const { labels } = view.plan.recipe;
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
  const byHospital = table(
    say.labels,
    [say.hospital, ...labels, say.examples],
    hospitals.map((hospital) => [
      hospital.name,
      ...labels.map((_, index) => numbers.count(hospital.labelCounts[index] ?? 0)),
      numbers.count(hospital.examples),
    ]),
  );
  const series = labels.map((name, index) => ({ swatch: areaSwatch(seriesStyle(index)), name }));
  return section({
    id: 'labels',
    heading: say.labels,
    help: say.labelsHelp,
    blocks: [{ kind: 'legend', series }, chart, folded(view.say.page.table, byHospital)],
  });
}

/** Shows a table with one row for each hospital and one for all of them. */
export function hospitalsCard(view: RunView): Block | null {
  if (view.hospitals.length === 0) return null;
  const { numbers } = view;
  const { hospitals: say } = view.say;
  const format = scoreFormat(view);
  const write = (value: number | null): string => (value === null ? '–' : format(value));
  const named = (style: SeriesStyle, name: string): Text => ({ kind: 'series', swatch: lineSwatch(style), name });
  const rounds = view.plan.recipe.federation?.rounds ?? 0;
  const rows: Text[][] = view.hospitals.map((hospital, index) => {
    const isOwn = (one: { readonly hospital: string }): boolean => one.hospital === hospital.id;
    const { up, down } = bytesOf(view.exchanged.filter(isOwn));
    const { alone, together, difference } = compared(view, hospital.id);
    return [
      named(seriesStyle(index), hospital.name),
      numbers.count(hospital.examples),
      say.roundsOf({ done: view.contributions.filter(isOwn).length, planned: rounds }),
      write(alone),
      strong(write(together)),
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
    strong(write(mean.together)),
    mean.difference,
    numbers.bytes(all.up),
    numbers.bytes(all.down),
  ]);
  const ofScores = comparedBy(view) === 'auroc' ? say.gainInAuroc : say.gain;
  const gain = isGenerative(view.plan.recipe.task) ? say.difference : ofScores;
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
  return section({
    id: 'hospitals',
    heading: say.title,
    help: `${say.help({ count: view.hospitals.length })}${comparedBy(view) === 'accuracy' ? '' : ` ${measureName(view)}.`}`,
    blocks: [{ ...table(say.title, heads, rows), hasTotal: true }],
  });
}
