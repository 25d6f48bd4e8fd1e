// Determines the form of a structured extraction from the user's schema or from the columns of the table, and reads each row's values.

import { englishOr, failureFor, terminalOr } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { unitInLetters } from '../../common/schemas/tasks/fields/field-unit.ts';
import { checkedForm, type Field, type Form, type SchemaFile } from '../../common/schemas/tasks/fields/form.ts';
import { formColumn, outcomeOf, unfilled } from '../../common/schemas/tasks/fields/index.ts';
import { decimalsIn } from '../../common/schemas/tasks/fields/infer-field.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { findColumn } from '../readers/column-names.ts';
import { selectedColumns } from '../readers/read-context.ts';
import { readRecords } from '../readers/read-records.ts';
import { eventOf } from '../readers/clinical/redcap-rows.ts';
import type { NumberedRecord, ReadControls, ReadOptions } from '../readers/source-types.ts';
import type { Named } from './declared.ts';
import { columnsOfFields } from './field-columns.ts';
import { incompleteEvents } from './form-events.ts';
import { boxLabel } from './redcap-dictionary.ts';
import { selectForm } from './select-form.ts';
import { fieldOfColumn, tableColumn } from './table-column.ts';
import { headsOf, sampleOf, withForm, type Sample, type Table } from './table-sample.ts';

const noSample: Sample = { heads: new Map(), columns: new Map(), rows: [] };

const namesOf = (fields: readonly Named[]): string[] => fields.map(({ name }) => name);

async function sampleFor(table: Table | null, fields: readonly Named[]): Promise<Sample> {
  if (table === null) return noSample;
  const heads = await headsOf(table, namesOf(fields));
  return await sampleOf(table, fields, columnsOfFields(fields, heads), heads);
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

/** Takes what a schema leaves open from the table: a number's unit from the letters, and its decimal places from the cells. */
function completed(field: Field, { columns, rows }: Sample, lacksDecimals: boolean): Field {
  if (field.type !== 'number' || (field.unit !== undefined && !lacksDecimals)) return field;
  const column = columns.get(field.name) ?? [];
  const { cells, read } = tableColumn(field, column, rows);
  const values = rows.flatMap((row, at) => {
    const cell = row.letter === undefined ? null : read(column[at] ?? '');
    return cell && 'value' in cell && typeof cell.value === 'number' ? { ...row, value: cell.value } : [];
  });
  const unit = field.unit ?? unitInLetters(values);
  return {
    ...field,
    ...(unit !== undefined && { unit }),
    decimals: (lacksDecimals ? decimalsIn(cells) : null) ?? field.decimals,
  };
}

export type FormChoice = {
  /** The names of the fields, as a list or separated by commas. With a schema, they select some of its fields. */
  readonly label?: string | readonly string[] | undefined;
  /** The path of a JSON Schema or a REDCap data dictionary, or such a file that the app has read. */
  readonly schema?: string | SchemaFile | undefined;
  /** The form of a trained model or a study, which is used as it is. */
  readonly form?: Form | undefined;
  /** True if a published model fills the form without learning it. */
  readonly isUntrained?: boolean;
};

export type TableForm = {
  readonly form: Form;
  /** The form as its schema alone defines it, so that nothing in it depends on the rows. Absent if there is no schema. */
  readonly declared?: Form;
  /** The first rows, which show each field's notation. Empty if the table has no columns for the fields. */
  readonly sample: Sample;
  readonly notes: readonly DataNote[];
};

/**
 * @param table The letters with their forms, if there are any. With a schema and an empty list of labels, it has only letters.
 * @throws Failure option-invalid or data-invalid, which name the field.
 */
export async function readForm(
  { label, schema, form, isUntrained }: FormChoice,
  table: Table | null,
): Promise<TableForm> {
  const asked = typeof label === 'string' ? label.split(',').map((name) => name.trim()) : label;
  if (form !== undefined) {
    const names = namesOf(form.fields);
    if (schema === undefined && (asked ?? []).every((name) => findColumn(names, name)))
      return { form, sample: await sampleFor(table, form.fields), notes: [] };
    throw failureFor('option-invalid', 'formFixed', { fields: names.join(', ') });
  }
  if (schema === undefined) {
    if (asked === undefined || table === null)
      throw failureFor('option-invalid', 'formNeeded', {
        how: terminalOr(table === null ? 'Give' : 'Name its columns with --label a,b,c, or give'),
      });
    const sample = await sampleFor(
      table,
      asked.map((name) => ({ name })),
    );
    const inferred = asked.map((name) => fieldOfColumn(name, sample.columns.get(name) ?? [], sample.rows));
    return { form: checkedForm({ fields: await withoutIdentifiers(inferred) }), sample, notes: [] };
  }
  // Imported lazily because it loads the tables of all encodings.
  const all = await (await import('./read-schema.ts')).readSchema(schema);
  const filled = asked?.length === 0 ? null : table;
  const heads = filled === null ? [] : await headsOf(filled, asked ?? namesOf(all.entries));
  const {
    form: declared,
    open,
    columns,
    notes,
  } = selectForm(all, {
    asked: asked?.length === 0 ? undefined : asked,
    heads,
    others: table === null ? [] : selectedColumns(table.options),
    needsColumns: filled !== null,
    // A script that creates a study from a dictionary asks hospitals for checkboxes only if it names them.
    omitsCheckboxes: table === null && typeof schema === 'string',
    isUntrained,
  });
  const sample = filled === null ? noSample : await sampleOf(filled, declared.fields, columns, heads);
  const fields = declared.fields.map((field) => completed(field, sample, open.includes(field.name)));
  return { form: { ...declared, fields }, declared, sample, notes };
}

/**
 * A row whose cells are all empty has not been filled in. In a form with fewer fields than this, it means "not stated" instead, because
 * such rows are then the model's main examples of that.
 */
const minFieldsToBeUnfilled = 3;

/**
 * Like `readRecords`, but adds each record's values as the field `formColumn`.
 * @param notes Receives the notes on how the cells were read.
 * @throws Failure data-invalid for a cell that does not fit its field, and those of `readRecords`.
 */
export async function* readFilledForms(
  path: string,
  options: ReadOptions,
  controls: ReadControls,
  { form, declared, sample: { heads, columns, rows } }: TableForm,
  notes: DataNote[],
): AsyncGenerator<NumberedRecord, void, void> {
  const readers = form.fields.flatMap((field) => {
    const [head, cells = []] = [heads.get(field.name), columns.get(field.name)];
    const missing = { count: 0, codes: new Set<string>() };
    return head === undefined
      ? []
      : { field, head, missing, isBox: boxLabel(field) !== undefined, ...tableColumn(field, cells, rows) };
  });
  const incomplete = incompleteEvents(
    rows.map(({ event }) => event),
    columns,
  );
  notes.push(...readers.flatMap((reader) => reader.notes), ...incomplete.notes);
  const canBeUnfilled =
    options.isEmptyUnknown === true || readers.length === 0 || readers.length >= minFieldsToBeUnfilled;
  // REDCap also exports the boxes of an untouched form as unchecked, so the other fields decide if there are enough of them.
  const ignoresUnchecked = readers.filter(({ isBox }) => !isBox).length >= minFieldsToBeUnfilled;
  const advice = declared ? '' : sentence('failures.otherFieldType');
  try {
    for await (const record of readRecords(path, withForm(options, [...heads.values()]), controls)) {
      const { fields, file, line } = record;
      let isUnfilled = canBeUnfilled;
      const unknown: string[] = [];
      const values = readers.map(({ field: { name, type }, head, read, missing, isBox }) => {
        const written = fields.get(head) ?? fields.get(findColumn(fields.keys(), head) ?? head) ?? '';
        const cell = read(written);
        if ('problem' in cell)
          throw failureFor('data-invalid', 'fieldInLine', {
            field: name,
            line: String(line),
            name: file,
            problem: englishOr(cell.problem, sentence('failures.unfitValue')),
            advice,
          });
        isUnfilled &&= isBox && cell.value === false ? ignoresUnchecked : written.trim() === '';
        if (written.trim() === '') unknown.push(name);
        if (cell.code !== undefined) {
          missing.count++;
          missing.codes.add(cell.code);
        }
        return [name, cell.value, type === 'text'] as const;
      });
      const outcome = isUnfilled || incomplete.events.has(eventOf(fields)) ? unfilled : outcomeOf(values);
      yield { ...record, fields: new Map(fields).set(formColumn, outcome), ...(options.isEmptyUnknown && { unknown }) };
    }
  } finally {
    for (const { field, missing } of readers.filter((reader) => reader.missing.count > 0))
      notes.push(
        noteOf('missing-codes', { field: field.name, count: missing.count, codes: [...missing.codes].join(', ') }),
      );
  }
}
