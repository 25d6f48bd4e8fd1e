// Writes filled forms for REDCap's Data Import Tool, which takes codes instead of labels, and one row for each record, event and instance
// (https://bdeveer.github.io/REDCap_KB_RAG/RC-IMP-04_Record-Data-CSV-Import/).

import { cellOf } from '../../../data/forms/in-form.ts';
import { readForm } from '../../../data/forms/read-form.ts';
import { cellReader, type ReadCell } from '../../../common/schemas/tasks/fields/cells.ts';
import { comparable } from '../../../common/schemas/tasks/fields/comparable.ts';
import {
  choicesOf,
  optionsOf,
  type Field,
  type FieldValue,
  type Form,
} from '../../../common/schemas/tasks/fields/form.ts';
import { type NoteCode, noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { tableWriter, type Cell } from '../predict/table-formats.ts';
import type { FilledValue } from './form-lines.ts';

/** REDCap would import the apostrophe that escapes a formula. Cells such as -0.5 and +ve cannot call anything, so they get none. */
export const csvCell = (cell: Cell): string =>
  /^[+-][\p{L}\d_.+/ -]*$/u.test(String(cell)) ? String(cell) : tableWriter('csv', 'en').line([cell]).trimEnd();

/**
 * Returns an option's code, 1 or 0 for yes or no, and a date as YYYY-MM-DD. A value that is not among a field's options is left empty. A
 * number is padded with zeros to the field's decimal places, and is never rounded.
 */
export function redcapCell(field: Field, value: FieldValue): string {
  if (field.type === 'number' && typeof value === 'number') {
    const digits = { minimumFractionDigits: field.decimals, maximumFractionDigits: 20 };
    const written = value.toLocaleString('en', { ...digits, useGrouping: false, signDisplay: 'negative' });
    return field.hasDecimalComma ? `"${written.replace('.', ',')}"` : written;
  }
  if (typeof value !== 'string') return value === null ? '' : csvCell(Number(value));
  const [options, wanted] = [optionsOf(field), comparable(value)];
  const option = options.find(({ label }) => comparable(label) === wanted);
  return csvCell(options.length === 0 ? value : (option?.code ?? option?.label ?? ''));
}

/** Returns a function that reads a value of a model's field as one of the project's field. It gives null if the value does not fit. */
function converter(own: Field, wanted: Field): (value: FieldValue) => FieldValue {
  if (own === wanted) return (value) => value;
  const [labels, hasCodes] = [optionsOf(wanted).map(({ label }) => label), optionsOf(own).some(({ code }) => code)];
  const read = cellReader(wanted, choicesOf(own)?.map((choice) => cellOf(own, wanted, choice)) ?? []);
  // A project may code "1, Yes | 2, No" or the reverse, so the words count before the digits.
  const asBoolean = cellReader({ name: own.name, type: 'boolean' }, []);
  const byAnswer = new Map(labels.map((label) => [valueIn(asBoolean(label)), label]));
  return (value) => {
    if (hasCodes && typeof value === 'string' && labels.includes(value)) return value;
    return (typeof value === 'boolean' ? byAnswer.get(value) : null) ?? valueIn(read(cellOf(own, wanted, value)));
  };
}

const valueIn = (cell: ReadCell): FieldValue => ('value' in cell ? cell.value : null);

/** Returns a model's fields as a project's dictionary defines them. @throws Failure option-invalid if one is missing or does not fit. */
export async function projectForm({ fields }: Form, schema: string): Promise<Form> {
  const { form } = await readForm({ schema, label: fields.map(({ name }) => name) }, null);
  const fitted = fields.map((own, at) => {
    const wanted = form.fields[at] ?? own;
    const convert = converter(own, wanted);
    const examples = choicesOf(own) ?? [own.type === 'number' ? 1 : own.type === 'date' ? '2000-01-31' : 'text'];
    const isLookedUp = choicesOf(own) === null && optionsOf(wanted).length > 0;
    if (!isLookedUp && examples.some((value) => convert(value) === null))
      throw failureFor('option-invalid', 'fieldUnfitForRedcap', { name: own.name });
    return isLookedUp ? { ...wanted, type: 'text' as const, options: optionsOf(wanted) } : wanted;
  });
  return { ...form, fields: fitted };
}

export const isRaw = (head: string): boolean => head.startsWith('redcap_');

/** Returns the event and instance to which a letter's value belongs. A field on another instrument does not repeat with the letter. */
export function placeOfField({ instrument }: Field, place: ReadonlyMap<string, string> = new Map()): readonly string[] {
  const repeating = place.get('redcap_repeat_instrument') ?? '';
  const isElsewhere = repeating !== '' && instrument !== undefined && instrument !== repeating;
  return [...place]
    .filter(([head]) => isRaw(head))
    .map(([head, cell]) => (isElsewhere && head !== 'redcap_event_name' ? '' : cell));
}

/** @param places The input's headings for events and instances. */
export function redcapNotes({ fields }: Form, places: readonly string[]): readonly DataNote[] {
  const noteOn = (code: NoteCode, names: readonly string[], more = '') =>
    names.length === 0 ? [] : [noteOf(code, { names: names.join(', ') }, more)];
  const uncoded = fields.flatMap((field) =>
    optionsOf(field).some(({ code }) => code === undefined) ? field.name : [],
  );
  const lookedUp = fields.flatMap((field) => (field.type === 'text' && field.options ? field.name : []));
  return [
    ...noteOn('redcap-places', places.filter(isRaw)),
    ...(places.includes('Event Name') && !places.includes('redcap_event_name') ? [noteOf('redcap-events-merged')] : []),
    ...(places.includes('Repeat Instance') ? [noteOf('redcap-instances-merged')] : []),
    ...noteOn('redcap-without-codes', uncoded, 'To write codes, add the project’s data dictionary as --schema.'),
    ...noteOn('redcap-unlisted', lookedUp),
  ];
}

type Row = {
  readonly id: string;
  readonly place: readonly string[];
  readonly kept: readonly (FilledValue | undefined)[];
};

/** Returns the file's lines. REDCap has no place for a doubt, so a value that is marked for review is left empty. */
export function redcapFile(
  form: Form,
  project: Form & { readonly recordId: string },
  places: readonly string[],
  rows: readonly Row[],
): readonly string[] {
  const columns = project.fields.map((field, at) => ({ field, convert: converter(form.fields[at] ?? field, field) }));
  const heads = [project.recordId, ...places.filter(isRaw), ...project.fields.map(({ name }) => name)];
  const lines = rows.map(({ id, place, kept }) => [
    ...[id, ...place].map(csvCell),
    ...columns.map(({ field, convert }, at) =>
      redcapCell(field, kept[at]?.review === null ? convert(kept[at].value) : null),
    ),
  ]);
  return [heads.map(csvCell), ...lines].map((cells) => `${cells.join(',')}\r\n`);
}
