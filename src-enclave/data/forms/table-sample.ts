// Reads the first rows of a table of filled forms, from which the types and notations of its fields are inferred.

import { basename } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { formColumn } from '../../common/schemas/tasks/fields/index.ts';
import type { CellRow } from '../../common/schemas/tasks/fields/infer-field.ts';
import { findColumn } from '../readers/column-names.ts';
import { selectedColumns } from '../readers/read-context.ts';
import { readRecords } from '../readers/read-records.ts';
import { eventOf } from '../readers/clinical/redcap-rows.ts';
import type { ReadOptions } from '../readers/source-types.ts';
import type { Named } from './declared.ts';
import { looksLikeCode } from './missing-codes.ts';

const [sampledRows, sampledLetters] = [20_000, 200];

export type Table = {
  readonly path: string;
  /** `named` lists the columns that are not fields, beginning with the letter. */
  readonly options: ReadOptions;
  /** The columns with the letter and with the patient ID. */
  readonly text?: string | null | undefined;
  readonly person?: string | null | undefined;
  readonly signal?: AbortSignal | undefined;
};

/** Returns the options for reading a table together with the columns of its form. */
export const withForm = ({ columns, ...options }: ReadOptions, formColumns: readonly string[]): ReadOptions => ({
  ...options,
  formColumns,
  named: [...selectedColumns({ ...options, columns }).filter((name) => name !== formColumn), ...formColumns],
});

/** Returns the table's headings. The rows of a JSON file may lack some, so it reads on until it has seen all the `expected` ones. */
export async function headsOf({ path, options, signal }: Table, expected: readonly string[]): Promise<string[]> {
  const heads = new Set<string>();
  for await (const { fields, row } of readRecords(path, withForm(options, []), { signal })) {
    for (const head of fields.keys()) heads.add(head);
    if (row >= sampledRows || expected.every((name) => heads.has(name))) break;
  }
  return [...heads];
}

export type Sample = {
  /** The heading and the cells of each field's column. */
  readonly heads: ReadonlyMap<string, string>;
  readonly columns: ReadonlyMap<string, readonly string[]>;
  /** Only the first rows have their letter. `event` is empty for a row without a REDCap event or without a letter. */
  readonly rows: readonly (CellRow & { readonly event: string })[];
};

/** @param matched The heading of each field that has one, among `all` headings. @throws Failure option-invalid if a field has none. */
export async function sampleOf(
  { path, options, text, person, signal }: Table,
  wanted: readonly Named[],
  matched: ReadonlyMap<string, string>,
  all: readonly string[],
): Promise<Sample> {
  const missing = wanted.find(({ name }) => !matched.has(name));
  if (missing !== undefined) {
    const { listIfSafe } = await import('../readers/safe-to-quote.ts');
    const place = { field: missing.name, name: basename(path) };
    throw all.includes(missing.title ?? '')
      ? failureFor('option-invalid', 'fieldAmbiguous', place)
      : failureFor('option-invalid', 'fieldWithoutColumn', { ...place, columns: listIfSafe(all) });
  }
  const heads = new Map(wanted.map(({ name }) => [name, matched.get(name) ?? name]));
  const columns = new Map(wanted.map(({ name }) => [name, new Array<string>()]));
  const [textHead = '', personHead = ''] = [text, person].map((name) => (name ? (findColumn(all, name) ?? name) : ''));
  const [rows, suspects] = [new Array<Sample['rows'][number]>(), new Set<string>()];
  for await (const { fields, row } of readRecords(path, withForm(options, [...heads.values()]), { signal })) {
    const [letter, known] = [fields.get(textHead), suspects.size];
    for (const [name, head] of heads) {
      const cell = fields.get(head) ?? '';
      columns.get(name)?.push(cell);
      if (looksLikeCode(cell.trim())) suspects.add(`${name} ${cell}`);
    }
    rows.push({
      person: fields.get(personHead)?.trim(),
      // The first letter with a value such as 999 shows whether it is a code for missing data.
      letter: rows.length < sampledLetters || suspects.size > known ? letter : undefined,
      event: letter?.trim() ? eventOf(fields) : '',
    });
    if (row >= sampledRows) break;
  }
  return { heads, columns, rows };
}
