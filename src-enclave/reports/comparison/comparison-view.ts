// Words the results of a comparison of methods as one table and one chart. The terminal, the report and the app all show these.

import { comparisonWords } from '../../common/i18n/comparison-messages.ts';
import { formatIn } from '../../common/i18n/number-format.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { messagesOf } from '../../common/i18n/sentence.ts';
import type { ComparisonView } from '../../common/ipc/comparison-calls.ts';
import { areTooFewForVerdict, type Interval } from '../../common/schemas/results/confidence-intervals.ts';
import { section, table, type Block } from '../render/blocks.ts';
import { renderPage } from '../render/page.ts';
import { svgOf } from '../render/drawing.ts';
import { drawPanels, type Panel } from '../journal/forest-plot.ts';
import type { MethodResult, MethodResults, PairedScore } from './method-results.ts';

const keptWords = messagesOf('kept');
const chartSize = { width: 900, namesWidth: 250 };

/** A row of the table and the chart. That of a discarded adapter has no `costs`, because they are those of the row above it. */
type Row = PairedScore & { readonly name: string; readonly model: string; readonly costs: MethodResult | null };

function rowsOf(results: readonly MethodResult[], language: ResultLanguage): readonly Row[] {
  const say = comparisonWords[language];
  const kept = keptWords[language];
  const models = { ...kept.models, extractor: kept.extractor, own: say.ownModels };
  return results.flatMap((result) => {
    const name = say.methods[result.method];
    const main = { ...result, name, model: models[result.model], costs: result };
    const adapter = result.discardedAdapter;
    return adapter ? [main, { ...adapter, name, model: kept.discarded, costs: null }] : main;
  });
}

/** Returns a panel whose axis has round ticks and covers all estimates. */
function panelOf(title: string, estimates: Panel['estimates'], hasZero: boolean, label: Panel['label']): Panel {
  const ends = estimates.flatMap((one) => (one ? [one.range?.low ?? one.value, one.range?.high ?? one.value] : []));
  if (hasZero) ends.push(0);
  const low = Math.min(...ends);
  const high = Math.max(...ends);
  const rough = (high - low) / 3 || 1;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(low / step);
  const length = Math.max(2, Math.ceil(high / step) - first + 1);
  return {
    title,
    estimates: estimates.map((one) => one ?? undefined),
    label,
    ticks: Array.from({ length }, (_, at) => (first + at) * step),
  };
}

function notesOf({ plan, measure, results }: MethodResults, language: ResultLanguage): string[] {
  const { notes } = comparisonWords[language];
  const { count, epsilon } = formatIn(language);
  const { data, federation, privacy } = plan;
  const sizes = {
    train: count(data.train),
    test: count(data.test),
    hospitals: count(federation?.hospitals.length ?? 0),
  };
  return [
    notes.data({ ...sizes, data: data.name, model: plan.model.name }),
    federation?.partition !== 'iid' && notes.skewed,
    measure === 'perplexity' && notes.perplexity,
    areTooFewForVerdict(data.test) ? notes.fewRows : notes.intervals,
    results.some(({ discardedAdapter }) => discardedAdapter) && notes.discarded,
    results.some(({ method }) => method === 'prefix') && notes.unshielded,
    privacy !== undefined && notes.privacy({ epsilon: epsilon(privacy.epsilon) }),
    notes.costs,
    notes.trust,
  ].filter((note) => note !== false);
}

export function comparisonView(compared: MethodResults, language: ResultLanguage): ComparisonView {
  const { measure } = compared;
  const { title, heads, measures, trusted, between } = comparisonWords[language];
  const { number, duration, bytes } = formatIn(language);
  const scale = measure === 'perplexity' ? 1 : 100;
  const digits = measure === 'perplexity' ? 2 : 1;
  const rounded = (value: number): number => Number((scale * value).toFixed(digits)) || 0;
  const figure = (value: number): string => number(rounded(value), digits);
  const signed = (value: number): string => `${rounded(value) > 0 ? '+' : ''}${figure(value)}`;
  const ranged = (value: number, range: Interval | null, write: typeof figure): string =>
    range ? between({ value: write(value), low: write(range.low), high: write(range.high) }) : write(value);
  const costCells = (costs: MethodResult): string[] => [
    duration(1000 * costs.seconds),
    bytes(costs.bytes),
    [costs.serverSees && trusted[costs.serverSees], !costs.isShielded && trusted.accelerator]
      .filter(Boolean)
      .join(', '),
  ];

  const rows = rowsOf(compared.results, language);
  const scores = rows.map(({ score, interval }) => ({ value: score, range: interval }));
  const differences = rows.map(({ fromPlain }) => fromPlain && { value: fromPlain.difference, range: fromPlain });
  const minutes = rows.map(({ costs }) => costs && { value: costs.seconds / 60, range: null });
  const megabytes = rows.map(({ costs }) => costs && { value: costs.bytes / 1e6, range: null });
  const panels = [
    panelOf(measures[measure], scores, false, (tick) => number(scale * tick)),
    panelOf(heads.difference, differences, true, (tick) => number(scale * tick)),
    panelOf(`${heads.time} (min)`, minutes, true, number),
    panelOf(`${heads.traffic} (MB)`, megabytes, true, number),
  ];
  const names = rows.map(({ name, model, costs }) => ({ name: costs ? name : `– ${model}`, isPooled: false }));
  return {
    heads: [heads.method, heads.model, measures[measure], heads.difference, heads.time, heads.traffic, heads.trusted],
    rows: rows.map(({ name, model, score, interval, fromPlain, costs }) => [
      name,
      model,
      ranged(score, interval, figure),
      fromPlain ? ranged(fromPlain.difference, fromPlain, signed) : '–',
      ...(costs ? costCells(costs) : ['', '', '']),
    ]),
    notes: notesOf(compared, language),
    svg: svgOf(drawPanels(heads.method, names, panels, chartSize), title),
  };
}

/** Returns a self-contained HTML page. */
export function comparisonPage({ heads, rows, notes, svg }: ComparisonView, language: ResultLanguage = 'en'): string {
  const { title, page } = comparisonWords[language];
  const blocks: Block[] = [
    table(title, heads, rows),
    { kind: 'figure', caption: page.chart, svg },
    ...notes.map((text): Block => ({ kind: 'remark', text })),
  ];
  return renderPage({
    title: `SIMULATED – ${title}`,
    language,
    theme: 'report',
    blocks: [{ kind: 'title', text: title }, section({ id: 'results', heading: page.heading, blocks })],
  });
}
