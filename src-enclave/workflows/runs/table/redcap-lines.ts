// Writes a dataset's table for REDCap's Data Import Tool. The record ID is the first column, the headers are variable names, and a blank cell
// leaves REDCap's value unchanged by default (https://ccts-bsc.netlify.app/redcap/data-import-tool/ and
// https://bdeveer.github.io/REDCap_KB_RAG/RC-IMP-04_Record-Data-CSV-Import/). The file has no place for a status, so it leaves out the
// predictions that need review and those of a test run.

import type { Failure, Phrase } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import {
  placeColumns,
  redcapIdNote,
  redcapPlaceSchema,
  variableOf,
  type RedcapPlace,
} from '../../../common/schemas/datasets/redcap-keys.ts';
import type { Field, FieldValue } from '../../../common/schemas/tasks/fields/form.ts';
import { notInText } from '../../../data/forms/form-identifiers.ts';
import { rowValues } from '../../../data/registry/row-values.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import { csvCell, isRaw, placeOfField, redcapCell } from '../fields/redcap-file.ts';
import { redactedValue } from '../../../data/registry/table/table-values.ts';

/** `at` is the value's position in a row of the table. Only a form has fields. */
type Variable = { readonly at: number; readonly name: string; readonly field: Field | undefined };
type Line = { readonly cells: string[]; hasPrediction: boolean };

const refuse = (why: Phrase): Failure => failureFor('option-invalid', 'notForRedcap', { why });

function variablesOf({ form, columns }: DatasetCard, values: readonly number[]): readonly Variable[] {
  const [only, another] = columns.filter(({ use }) => use === 'answer');
  const single = only === undefined || another !== undefined ? 'label' : only.name;
  return values.map((at) => ({ at, name: form?.fields[at]?.name ?? single, field: form?.fields[at] }));
}

/** The ID column is never given the dictionary's name, because REDCap would then take a letter's number for a patient's. */
function headerOf(card: DatasetCard, variables: readonly Variable[]): string {
  const { recordId, title, columns } = card;
  if (recordId === undefined) throw refuse(sentence('failures.redcapNeedsIds', { title }));
  const note = redcapIdNote(card);
  if (note?.code === 'redcap-other-id')
    throw failureFor('option-invalid', 'redcapOtherId', { kept: recordId, wanted: note.args['wanted'] });
  const names = [recordId, ...placeColumns(columns).filter(isRaw), ...variables.map(({ name }) => name)];
  const heads = names.map(variableOf);
  const unfit = heads.findIndex((head, at) => !/^[a-z]/.test(head) || heads.indexOf(head) < at);
  if (unfit >= 0) throw refuse(sentence('failures.redcapVariable', { column: names[unfit] }));
  return `${heads.join(',')}\r\n`;
}

/** Returns a function that gives a row's place, with its cells in the order of the header. It fails for a row without a stored place. */
function placeReader({ card, data }: DatasetTable): (row: number) => RedcapPlace {
  const heads = placeColumns(card.columns);
  const places = rowValues(data.vault, 'row_place', card);
  return (row) => {
    const json = places.get(row);
    const { cells, copiedFrom }: RedcapPlace =
      json === undefined ? { cells: {}, copiedFrom: {} } : redcapPlaceSchema.parse(JSON.parse(json));
    // An export with labels names events and instruments in a way that REDCap does not import.
    const missing = heads.filter((head) => json === undefined || (!isRaw(head) && cells[head] !== ''));
    if (missing.length > 0) throw failureFor('option-invalid', 'redcapNeedsPlaces', { columns: missing.join(', ') });
    return { cells: Object.fromEntries(heads.filter(isRaw).map((head) => [head, cells[head] ?? ''])), copiedFrom };
  };
}

/** A value that the import copied to a letter from another row of its record goes back to that row. */
function placeOfValue({ name, field }: Variable, { cells, copiedFrom }: RedcapPlace): readonly string[] {
  const [, event] = Object.entries(copiedFrom).find(([column]) => variableOf(column) === variableOf(name)) ?? [];
  if (event !== undefined) return Object.keys(cells).map((head) => (head === 'redcap_event_name' ? event : ''));
  return field === undefined ? Object.values(cells) : placeOfField(field, new Map(Object.entries(cells)));
}

function cellWriter({ toLabel, labels }: DatasetCard): (variable: Variable, value: FieldValue) => string {
  const isYesNo = /^(?:no,yes|ja,nein)$/i.test((toLabel?.labels ?? labels).toSorted().join());
  return ({ field }, value) => {
    // A placeholder would overwrite the real value in REDCap.
    if (field !== undefined) return redcapCell(field, value === redactedValue || value === notInText ? null : value);
    return csvCell(isYesNo && value !== null ? Number(/^[yj]/i.test(String(value))) : String(value ?? ''));
  };
}

/**
 * Returns the header, and a generator of one line for each record, event and instance that has a value to import.
 * @param values The positions of the values that may be exported.
 * @throws Failure option-invalid, also from the generator.
 */
export function redcapLines(table: DatasetTable, values: readonly number[]) {
  const variables = variablesOf(table.card, values);
  const placeOf = placeReader(table);
  const cellOf = cellWriter(table.card);
  const isTestRun = table.model()?.isTestRun === true;
  const rowsByKey = new Map<string, string>();
  const lines = new Map<string, Line>();

  function add({ id, row, sourceRow, human, predicted, isSkipped }: JoinedRow): void {
    const accepted =
      human ?? predicted?.map(({ value, isReliable }) => (isReliable && !isTestRun && !isSkipped ? value : null));
    const cells = variables.map((variable) => cellOf(variable, accepted?.[variable.at] ?? null));
    if (cells.every((cell) => cell === '')) return;
    const number = String(sourceRow ?? row + 1);
    if (id === null) throw refuse(sentence('failures.redcapRowWithoutId', { row: number }));
    const keyOf = (where: readonly string[]): string => [id, ...where].map(csvCell).join(',');
    const place = placeOf(row);
    const ownKey = keyOf(Object.values(place.cells));
    if (rowsByKey.has(ownKey))
      throw refuse(sentence('failures.redcapSameId', { first: rowsByKey.get(ownKey), second: number }));
    rowsByKey.set(ownKey, number);
    for (const [column, variable] of variables.entries()) {
      const cell = cells[column];
      if (!cell) continue;
      const key = keyOf(placeOfValue(variable, place));
      const line = lines.get(key) ?? { cells: cells.map(() => ''), hasPrediction: false };
      if (line.cells[column] !== '' && line.cells[column] !== cell)
        throw failureFor('option-invalid', 'redcapTwoValues', { column: variable.name, row: number });
      line.cells[column] = cell;
      line.hasPrediction ||= human === null;
      lines.set(key, line);
    }
  }

  async function* linesOf(rows: AsyncIterable<JoinedRow>) {
    for await (const row of rows) add(row);
    for (const [key, { cells, hasPrediction }] of lines) yield { text: `${key},${cells.join(',')}\r\n`, hasPrediction };
  }
  return { header: headerOf(table.card, variables), linesOf };
}
