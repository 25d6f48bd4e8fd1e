// Writes the same labelled rows in every supported label form and file format, as the programs that use each form write it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { loadDataset, type DatasetOptions, type TaskDataset } from '../../src-enclave/data/rows/task-data.ts';
import { formattedWorkbook } from './formatted-workbook.ts';

type Labels = readonly string[];
/** A row's cells by column. In a JSON file, a cell that is valid JSON is written as that value. */
export type Cells = Readonly<Record<string, string>>;

export type LabelForm = {
  readonly cells: (own: Labels, all: Labels) => Cells;
  readonly options?: (all: Labels) => Partial<DatasetOptions>;
};

const inCell = (cell: (own: Labels) => string): LabelForm => ({ cells: (own) => ({ labels: cell(own) }) });
const vector = (cell: (bits: readonly number[]) => string): LabelForm => ({
  cells: (own, all) => ({ labels: cell(all.map((label) => Number(own.includes(label)))) }),
  options: (labels) => ({ labels }),
});
const coded = (yes: string, no: string, labelValues?: DatasetOptions['labelValues']): LabelForm => ({
  cells: (own, all) => Object.fromEntries(all.map((label) => [label, own.includes(label) ? yes : no])),
  options: (all) => ({ label: all.join(), labelValues }),
});
const single = (own: Labels, by = ', '): string => own.map((label) => `'${label}'`).join(by);
const double = (own: Labels): string => own.map((label) => `"${label}"`).join(', ');

export const labelForms: Readonly<Record<string, LabelForm>> = {
  JSON: inCell((own) => `[${double(own)}]`),
  'JSON objects': inCell((own) => JSON.stringify(own.map((code) => ({ code })))),
  semicolons: inCell((own) => own.join('; ')),
  bars: inCell((own) => own.join('|')),
  commas: inCell((own) => own.join(', ')),
  doccano: inCell((own) => own.toSorted().join('#')),
  'Label Studio': inCell((own) => (own.length < 2 ? own.join() : `{"choices": [${double(own)}]}`)),
  'Python list': inCell((own) => `[${single(own)}]`),
  'Python tuple': inCell((own) => `(${single(own)}${own.length === 1 ? ',' : ''})`),
  'Python set': inCell((own) => (own.length === 0 ? 'set()' : `{${single(own)}}`)),
  'NumPy str': inCell((own) => `[${single(own, ' ')}]`),
  'NumPy repr': inCell((own) => `array([${single(own)}], dtype=object)`),
  'NumPy scalars': inCell((own) => `[${own.map((label) => `np.str_('${label}')`).join(', ')}]`),
  R: inCell((own) => (own.length > 1 ? `c(${double(own)})` : (own[0] ?? 'character(0)'))),
  PostgreSQL: inCell((own) => `{${own.map((label) => (label.includes(' ') ? `"${label}"` : label)).join()}}`),
  'JSON vector': vector((bits) => `[${bits.join(', ')}]`),
  'Boolean vector': vector((bits) => `[${bits.map((bit) => (bit ? 'True' : 'False')).join(', ')}]`),
  'NumPy vector': vector((bits) => `[${bits.map((bit) => `${bit}.`).join(' ')}]`),
  'R vector': vector((bits) => `c(${bits.join(', ')})`),
  'plain vector': vector((bits) => bits.join(' ')),
  'columns 1/0': coded('1', '0'),
  'columns x': coded('x', ''),
  'columns 1/2': coded('2', '1', { 1: 'no', 2: 'yes' }),
  'columns Y/U': coded('Y', 'U', { U: 'no' }),
  'columns 1/-1': coded('1.0', '-1.0', { '−1': 'no' }),
};

function delimited(rows: readonly Cells[], delimiter: string): string {
  const field = (cell: string): string =>
    cell.includes(delimiter) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell;
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))];
  return `${lines.map((cells) => cells.map(field).join(delimiter)).join('\n')}\n`;
}

function jsonValue(cell: string): string {
  try {
    JSON.parse(cell);
    return cell;
  } catch {
    return JSON.stringify(cell);
  }
}

const jsonObjects = (rows: readonly Cells[]): readonly string[] =>
  rows.map(
    (row) =>
      `{${Object.entries(row)
        .map(([name, cell]) => `"${name}": ${jsonValue(cell)}`)
        .join(', ')}}`,
  );

export const fileFormats: Readonly<Record<string, (rows: readonly Cells[]) => string | Uint8Array>> = {
  csv: (rows) => delimited(rows, ','),
  'semicolons.csv': (rows) => delimited(rows, ';'),
  tsv: (rows) => delimited(rows, '\t'),
  jsonl: (rows) => jsonObjects(rows).join('\n'),
  json: (rows) => `[\n${jsonObjects(rows).join(',\n')}\n]`,
  xlsx: (rows) => formattedWorkbook([Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))]),
  parquet: (rows) => {
    const columnData = Object.keys(rows[0] ?? {}).map((name) => ({
      name,
      data: rows.map((row) => row[name] ?? ''),
      type: 'STRING' as const,
    }));
    return new Uint8Array(parquetWriteBuffer({ columnData }));
  },
};

/** Returns each row's text and its sorted labels, in the order of the file. */
export const rowsOf = ({ examples, labels }: TaskDataset): readonly (readonly [string, Labels])[] =>
  Object.values(examples)
    .flat()
    .toSorted((a, b) => a.row - b.row)
    .map(({ first, label, annotations = label === null ? [] : [{ label }] }) => [
      first,
      annotations.map((one) => labels[one.label] ?? '').toSorted(),
    ]);

/** Writes a file with the columns `text` and `labels`, and reads it as `train` does. */
export async function loadWritten(
  folder: string,
  format: string,
  content: string | Uint8Array,
  options: Partial<DatasetOptions> = {},
): Promise<TaskDataset> {
  const path = join(folder, `rows.${format}`);
  writeFileSync(path, content);
  return await loadDataset({
    path,
    task: 'multi-label',
    text: 'text',
    label: 'labels',
    split: '1/0/0',
    seed: 1,
    ...options,
  });
}
