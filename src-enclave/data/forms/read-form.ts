// Determines the form of a structured extraction from the user's schema or from the columns of the table, and reads each row's values.

import { basename } from 'node:path';
import { Failure } from '../../base/failure.ts';
import { cellReader, decimalsIn, inferField, statedCells, type CellRow } from '../../protocol/tasks/fields/cells.ts';
import { checkedForm, fieldFailure, type Field, type Form, type SchemaFile } from '../../protocol/tasks/fields/form.ts';
import { formColumn, outcomeOf, unfilled } from '../../protocol/tasks/fields/index.ts';
import type { DataNote } from '../../protocol/words/note-words.ts';
import { findColumn } from '../readers/column-names.ts';
import { selectedColumns } from '../readers/read-context.ts';
import { readRecords } from '../readers/read-records.ts';
import type { NumberedRecord, ReadControls, ReadOptions } from '../readers/source-types.ts';
import { formOfSchema, openSchema } from './read-schema.ts';

/** Types and notations are inferred from the first rows, and units from fewer letters. */
const [sampledRows, sampledLetters] = [20_000, 200];

type Table = {
  readonly path: string;
  /** `named` lists the columns that are not fields. */
  readonly options: ReadOptions;
  /** The columns with the letter and with the patient ID. */
  readonly text?: string | null | undefined;
  readonly person?: string | null | undefined;
  readonly signal?: AbortSignal | undefined;
};

/** The cells of each field's column. */
type Columns = ReadonlyMap<string, readonly string[]>;

/** Reads the first rows of the named columns. @throws Failure option-invalid if one is missing. */
async function sampleOf(
  table: Table | null,
  names: readonly string[],
): Promise<{ readonly columns: Columns; readonly rows: readonly CellRow[] }> {
  if (table === null) return { columns: new Map(), rows: [] };
  const { path, options, text, person, signal } = table;
  const [columns, rows] = [new Map(names.map((name) => [name, new Array<string>()])), new Array<CellRow>()];
  const [heads, columnOf] = [new Set<string>(), new Map<string, string | undefined>()];
  for await (const { fields, row } of readRecords(path, withNamed(options, names), { signal })) {
    const known = heads.size;
    for (const head of fields.keys()) heads.add(head);
    if (heads.size > known)
      for (const name of [...names, text, person]) if (name) columnOf.set(name, findColumn(heads, name));
    const cell = (name: string | null | undefined) => (name ? fields.get(columnOf.get(name) ?? name) : undefined);
    for (const [name, own] of columns) own.push(cell(name) ?? '');
    rows.push({ person: cell(person)?.trim(), letter: row < sampledLetters ? cell(text) : undefined });
    if (row >= sampledRows) break;
  }
  const missing = names.find((name) => columnOf.get(name) === undefined);
  if (missing === undefined) return { columns, rows };
  const { quoteIfSafe } = await import('../readers/safe-to-quote.ts');
  const problem = `has no column in ${basename(path)}. Add the column, or choose the fields with --label. The columns are: ${quoteIfSafe([...heads])}.`;
  throw fieldFailure(missing, problem, 'option-invalid');
}

/** Turns an inferred category into a text field if an option holds an identifier, because options are never redacted. */
async function withoutIdentifiers(fields: readonly Field[]): Promise<Field[]> {
  // Imported lazily because it loads the identifier detectors.
  const { defaultMasked } = await import('../identifiers/default-redaction.ts');
  return fields.map((field) =>
    field.type === 'category' && field.options.some(({ label }) => defaultMasked(label) !== label)
      ? { name: field.name, type: 'text' }
      : field,
  );
}

export type FormChoice = {
  /** The names of the fields, as a list or separated by commas. With a schema, they select some of its fields. */
  readonly label?: string | readonly string[] | undefined;
  /** The path of a JSON Schema or a REDCap data dictionary, or such a file that the app has read. */
  readonly schema?: string | SchemaFile | undefined;
  /** The form of a trained model or a study, which is used as it is. */
  readonly form?: Form | undefined;
};

export type TableForm = {
  readonly form: Form;
  /** The form as its schema alone defines it, so that nothing in it depends on the rows. Absent if there is no schema. */
  readonly declared?: Form;
  /** The first cells of each field, which show its notation. Empty if the table has no columns for the fields. */
  readonly columns: Columns;
  readonly notes: readonly DataNote[];
};

/**
 * @param table The letters with their forms, if there are any. With a schema and an empty list of labels, it has only letters.
 * @throws Failure option-invalid or data-invalid, which name the field.
 */
export async function readForm({ label, schema, form }: FormChoice, table: Table | null): Promise<TableForm> {
  const asked = typeof label === 'string' ? label.split(',').map((name) => name.trim()) : label;
  if (form !== undefined) {
    const names = form.fields.map(({ name }) => name);
    if (schema === undefined && (asked ?? []).every((name) => findColumn(names, name)))
      return { form, columns: (await sampleOf(table, names)).columns, notes: [] };
    throw new Failure(
      'option-invalid',
      `The form is fixed and has the fields ${names.join(', ')}. Remove --label and --schema.`,
    );
  }
  if (schema === undefined) {
    if (asked === undefined || table === null)
      throw new Failure(
        'option-invalid',
        `Structured extraction needs a form. ${table === null ? 'Give' : 'Name its columns with --label a,b,c, or give'} a JSON Schema or a REDCap data dictionary with --schema.`,
      );
    const { columns, rows } = await sampleOf(table, asked);
    const fields = await withoutIdentifiers(asked.map((name) => inferField(name, columns.get(name) ?? [], rows)));
    return { form: checkedForm({ fields }), columns, notes: [] };
  }
  const file = typeof schema === 'string' ? await openSchema(schema) : schema;
  const hasColumns = asked?.length !== 0;
  const others = table === null ? [] : selectedColumns(table.options);
  const { form: declared, open, notes } = formOfSchema(file, hasColumns ? asked : undefined, others);
  const { columns } = await sampleOf(
    hasColumns ? table : null,
    declared.fields.map(({ name }) => name),
  );
  const fields = declared.fields.map((field) =>
    field.type === 'number' && open.includes(field.name)
      ? { ...field, decimals: decimalsIn(statedCells(columns.get(field.name) ?? [])) ?? field.decimals }
      : field,
  );
  return { form: { ...declared, fields }, declared, columns, notes };
}

const withNamed = ({ columns, ...options }: ReadOptions, names: readonly string[]): ReadOptions => ({
  ...options,
  named: [...selectedColumns({ ...options, columns }).filter((name) => name !== formColumn), ...names],
});

/**
 * A row whose cells are all empty has not been filled in. In a form with fewer fields than this, it means "not stated" instead, because
 * such rows are then the model's main examples of that.
 */
const minFieldsToBeUnfilled = 3;

/**
 * Like `readRecords`, but adds each record's values as the field `formColumn`.
 * @throws Failure data-invalid for a cell that does not fit its field, and those of `readRecords`.
 */
export async function* readFilledForms(
  path: string,
  options: ReadOptions,
  controls: ReadControls,
  { form, columns }: TableForm,
): AsyncGenerator<NumberedRecord, void, void> {
  const readers = form.fields.flatMap((field) => {
    const column = columns.get(field.name);
    return column ? { field, read: cellReader(field, statedCells(column)) } : [];
  });
  const canBeUnfilled = readers.length === 0 || readers.length >= minFieldsToBeUnfilled;
  for await (const record of readRecords(path, withNamed(options, [...columns.keys()]), controls)) {
    const { fields, file, line } = record;
    let isUnfilled = canBeUnfilled;
    const values = readers.map(({ field: { name, type }, read }) => {
      const written = fields.get(name) ?? fields.get(findColumn(fields.keys(), name) ?? name) ?? '';
      isUnfilled &&= written.trim() === '';
      const cell = read(written);
      if ('problem' in cell) throw fieldFailure(name, `in line ${line} of ${file} ${cell.problem}`, 'data-invalid');
      return [name, cell.value, type === 'text'] as const;
    });
    yield { ...record, fields: new Map(fields).set(formColumn, isUnfilled ? unfilled : outcomeOf(values)) };
  }
}
