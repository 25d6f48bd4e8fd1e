// Writes CSV according to RFC 4180, with CRLF and doubled quotes. Simulated data is marked in the first column of every row, so deleting a
// line cannot remove the mark. Text that a spreadsheet would run as a formula is escaped.

import type { ChartSeries } from './series-style.ts';

type CsvCell = string | number | null;

/** Formats rows of equal length as CSV. Numbers use a decimal point in every language. */
export function toCsv(rows: readonly (readonly CsvCell[])[]): string {
  return rows.map((row) => `${row.map(csvCell).join(',')}\r\n`).join('');
}

type ChartCsv = {
  readonly xLabel: string;
  readonly x: readonly number[];
  readonly series: readonly Pick<ChartSeries, 'label' | 'values'>[];
  /** The translated word SIMULATED. It is absent if the data is not simulated. */
  readonly simulatedMark?: string | undefined;
};

/** Formats a chart's data as CSV, with one row per x value and one column per series. */
export function chartCsv({ xLabel, x, series, simulatedMark }: ChartCsv): string {
  const mark: readonly string[] = simulatedMark === undefined ? [] : [simulatedMark];
  const head = [...mark, xLabel, ...series.map(({ label }) => label)];
  const body = x.map((value, index) => [...mark, value, ...series.map(({ values }) => values[index] ?? null)]);
  return toCsv([head, ...body]);
}

function csvCell(cell: CsvCell): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return Number.isFinite(cell) ? String(cell) : '';
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
