// Formats the summary that a finished run prints last: its metrics, the gain from federated training, and the path of the report.

import { join } from 'node:path';
import type { EpochScore } from '../../../common/schemas/results/metrics.ts';
import type { Metrics, RunResult } from '../../../common/schemas/results/run-events.ts';
import {
  formatBytes,
  formatCount,
  formatDuration,
  formatPercent,
  formatPerplexity,
  formatScore,
  plural,
} from '../../../reports/format.ts';
import { rareFinding } from '../../../common/schemas/results/case-figures.ts';
import { caseMessages, figureRows } from '../../../common/i18n/case-messages.ts';
import { findingLines } from '../../../common/i18n/finding-messages.ts';
import { formatIn } from '../../../common/i18n/number-format.ts';
import { findingOf, mainMetrics } from '../../../common/schemas/results/run-finding.ts';
import { partsOf, type ShownAnswer } from '../../../common/schemas/results/generation-metrics.ts';
import { redraftedWarning } from '../../../workflows/runs/plan/run-warnings.ts';
import { reportMessages } from '../../../reports/report-messages.ts';
import { labelTable } from '../../../common/i18n/label-messages.ts';
import { printable } from '../invocation.ts';
import { settingTitle } from './describe-event.ts';
import { modelsTable, sayScored } from '../../../common/i18n/kept-messages.ts';
import { verdictMessages } from '../../../common/i18n/verdict-messages.ts';

type Figures = Partial<Metrics>;
type Column = { readonly title: string; readonly cell: (metrics: Figures) => string | null };

/** Formats a count, with one decimal place if it is fractional, as a mean over hospitals can be. */
const counted = (value: number): string => formatIn('en').number(value, Number.isInteger(value) ? 0 : 1);

/** The columns shown instead of accuracy when the positive class is rare. */
export const caseColumns: readonly Column[] = [
  {
    title: 'true positives',
    cell: ({ finding }) => (finding ? `${counted(finding.found)} of ${counted(finding.cases)}` : null),
  },
  { title: 'false positives', cell: ({ finding }) => optional(finding?.falseAlarms, counted) },
  { title: 'F1', cell: ({ finding }) => optional(finding?.f1, formatPercent) },
  { title: 'AUROC', cell: ({ auroc }) => optional(auroc ?? undefined, formatScore) },
];

const columns: readonly Column[] = [
  { title: 'accuracy', cell: (metrics) => optional(metrics.accuracy, formatPercent) },
  { title: 'whole forms', cell: ({ form, examples = 1 }) => optional(form && form.right / examples, formatPercent) },
  { title: 'micro-F1', cell: (metrics) => optional(metrics.microF1, formatPercent) },
  { title: 'macro-F1', cell: (metrics) => optional(metrics.macroF1, formatPercent) },
  { title: 'ROUGE-1', cell: (metrics) => optional(metrics.rouge1, formatPercent) },
  { title: 'ROUGE-L', cell: (metrics) => optional(metrics.rougeL, formatPercent) },
  { title: 'exact match', cell: (metrics) => optional(metrics.exactMatch, formatPercent) },
  { title: 'responses', cell: (metrics) => optional(metrics.answers, formatCount) },
  { title: 'perplexity', cell: (metrics) => optional(metrics.perplexity, formatPerplexity) },
  { title: 'loss', cell: (metrics) => optional(metrics.loss, formatScore) },
  { title: 'examples', cell: (metrics) => optional(metrics.examples, formatCount) },
];

export function closingTable(result: RunResult): string {
  const settings = (['federated', 'localOnly', 'centralised'] as const).map(
    (setting) => [settingTitle(setting), result[setting]] as const,
  );
  const main = mainMetrics(result);
  const words = main?.baseline && { ...main.baseline, examples: main.examples };
  const compared = modelsTable(main, 'en');
  const models = [
    ...settings,
    [main?.folds === undefined ? 'Test' : 'Cross-validated', result.test] as const,
    ['Word-count baseline', compared ? undefined : words] as const,
    ['Before training', main?.untrained && { ...main.untrained, answers: main.answers }] as const,
  ].flatMap(([title, metrics]) => (metrics ? [{ title, metrics }] : []));
  const isRare = rareFinding(main) !== null;
  const shown = (isRare ? [...caseColumns, ...columns.slice(4)] : columns).filter((column) =>
    models.some((row) => column.cell(row.metrics) !== null),
  );
  const cells = [
    ['', ...shown.map((column) => column.title)],
    ...models.map((row) => [row.title, ...shown.map((column) => column.cell(row.metrics) ?? '–')]),
  ];
  const tables = [
    ...alignColumns(cells),
    ...(compared || result.command === 'evaluate' ? [] : sayScored(main, 'en')),
    ...(compared ? ['', ...alignColumns([compared.heads, ...compared.rows])] : []),
    ...(isRare && main !== null ? ['', ...figureLines(main)] : []),
    ...fieldLines(main),
    ...labelLines(main),
  ];
  return [
    '',
    ...tables.map((line) => `  ${line}`.trimEnd()),
    '',
    ...(result.shown ?? []).flatMap(answerLines),
    ...closingLines(result),
    '',
  ].join('\n');
}

function answerLines(answer: ShownAnswer): readonly string[] {
  const added = partsOf(answer).flatMap(({ text, kind }) => (kind === undefined ? [] : [`${text} (${kind})`]));
  const texts = {
    Input: answer.input,
    Expected: answer.wanted,
    Written: answer.written,
    ...(added.length > 0 && { Added: added.join(', ') }),
    ...(answer.isRedrafted && { Note: redraftedWarning }),
  };
  const lines = Object.entries(texts).flatMap(([name, text]) =>
    text.split(/\r?\n/).map((line, place) => `${(place === 0 ? name : '').padEnd(9)}${printable(line)}`),
  );
  return [...lines, ''];
}

const maxLabelLines = 30;

function labelLines(metrics: Metrics | null): readonly string[] {
  const table = labelTable(metrics, 'en');
  if (table === null) return [];
  const rest = table.rows.length - maxLabelLines;
  return [
    '',
    ...alignColumns([table.heads, ...table.rows.slice(0, maxLabelLines)].map((row) => row.map(printable))),
    ...(rest > 0 ? [`… and ${formatCount(rest)} more. See the report, or use --json.`] : []),
    ...(table.help === null ? [] : [table.help]),
  ];
}

function fieldLines(metrics: Metrics | null): readonly string[] {
  const fields = (metrics?.json?.fields ?? []).map(({ field, f1 }) => [printable(field), formatPercent(f1)]);
  return fields.length === 0 ? [] : ['', ...alignColumns([['JSON field', 'F1'], ...fields])];
}

function figureLines(metrics: Metrics): readonly string[] {
  const figures = figureRows(metrics, 'en');
  const lines = alignColumns(figures.map(({ name, value, interval }) => [name, value, interval]));
  const width = Math.max(...lines.map(({ length }) => length));
  return lines.map((line, index) => `${line.padEnd(width)}  ${figures[index]?.meaning ?? ''}`);
}

/** Formats rows as a table, with the first column left-aligned, the others right-aligned, and two spaces between columns. */
export function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [index, cell] of row.entries()) widths[index] = Math.max(widths[index] ?? 0, cell.length);
  return rows.map((row) =>
    row
      .map((cell, index) => (index === 0 ? cell.padEnd(widths[index] ?? 0) : cell.padStart(widths[index] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
}

function checkpointLine({ epoch, measure, score }: EpochScore): string {
  const figure =
    measure === 'loss' ? `loss ${formatScore(score)}` : caseMessages.en.score[measure]({ score: formatPercent(score) });
  return `${reportMessages.en.learning.checkpoint({ epoch: String(epoch) })} On the validation set, its adapter alone reached ${figure}.`;
}

function closingLines(result: RunResult): readonly string[] {
  const tested = result.command === 'evaluate' ? 'chosen' : 'heldOut';
  const lines = findingLines(findingOf(result), 'en', 'each', tested).map(printable);
  if (result.hiding !== undefined && result.localOnly !== undefined)
    lines.push(reportMessages.en.hospitals.besideNoise.trim());
  if (result.checkpoint !== undefined) lines.push(checkpointLine(result.checkpoint));
  lines.push(
    `Took ${formatDuration(result.seconds)} on ${plural(result.environment.threads, 'thread', 'threads')}. ` +
      `Peak memory: ${formatBytes(result.peakMemoryBytes)}.`,
  );
  if (result.out !== null) {
    lines.push(
      printable(`Report   ${join(result.out, 'report.html')}`),
      printable(`Adapter  ${join(result.out, 'adapter')}`),
    );
    if (result.unusable) lines.push(`${verdictMessages.en.unusable} Cloister will not predict with it or export it.`);
    if (mainMetrics(result)?.answers !== undefined)
      lines.push(
        'To compare generated and expected responses, run cloister evaluate --show 5 with this adapter and the same data.',
      );
  }
  return lines;
}

function optional(value: number | undefined, format: (value: number) => string): string | null {
  return value === undefined ? null : format(value);
}
