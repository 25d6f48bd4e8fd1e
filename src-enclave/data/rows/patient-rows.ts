// Turns the rows of a file into one row for each patient (`--patient-level`). This happens before the split, so everything later sees the
// same rows as if the file held the joined notes. Errors name rows, and never a patient's ID.

import { expectDefined } from '../../common/base/expect.ts';
import { createRandom } from '../../common/base/random.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { joinNotes } from '../../common/schemas/datasets/patient-notes.ts';
import { RowStore, withFields } from '../../security/storage/row-store.ts';
import { isMissingId } from './leakage/likely-patients.ts';
import { RowReservoir } from './row-draw.ts';
import type { FixedSplit, Parts } from './split.ts';
import { readRows, type Columns, type Raw, type ReadRows, type RowOptions, type Watching } from './task-rows.ts';

/** `row` is counted from 0. */
type PatientRow = { readonly row: number; readonly person?: string | undefined };

/** Returns each patient's rows, in order of first appearance. @throws Failure data-invalid if a row has no patient ID. */
export function rowsByPatient<Row extends PatientRow>(rows: readonly Row[], name: string): (readonly Row[])[] {
  const unknown = rows.find(({ person = '' }) => isMissingId(person));
  if (unknown) throw failureFor('data-invalid', 'rowWithoutId', { name, row: String(unknown.row + 1) });
  return [...Map.groupBy(rows, ({ person }) => person).values()];
}

/** @throws Failure data-invalid if the rows of one patient differ in a value. */
export function expectAgreement<Row extends PatientRow>(
  [first, ...others]: readonly Row[],
  valueOf: (row: Row) => unknown,
  problem: 'patientLabelsDiffer' | 'patientSetsDiffer',
  name: string,
): void {
  const other = first && others.find((row) => valueOf(row) !== valueOf(first));
  if (first && other)
    throw failureFor('data-invalid', problem, { name, row: String(first.row + 1), other: String(other.row + 1) });
}

/** @throws Failure data-invalid if a patient has rows in two sets. */
export function expectOneSetEach(
  patients: readonly (readonly PatientRow[])[],
  { train, validation, test }: Parts<readonly number[]>,
  name: string,
): void {
  const sets = new Map([train, validation, test].flatMap((rows, set) => rows.map((row) => [row, set] as const)));
  for (const rows of patients) expectAgreement(rows, ({ row }) => sets.get(row), 'patientSetsDiffer', name);
}

const hasText = ({ first }: Raw): boolean => first.trim() !== '';
const hasLabel = ({ outcome }: Raw): boolean => outcome.trim() !== '';

/**
 * Reads the rows of all patients who have a text and a label. A row without a label gets that of its patient. Such rows come last, so that
 * a conflict is reported between two rows that state their labels.
 * @throws Failure option-invalid, data-invalid, and as `readRows` does.
 */
export async function readPatientRows(
  options: RowOptions,
  columns: Columns,
  split: FixedSplit | null,
  controls: Watching,
): Promise<ReadRows> {
  if (columns.person === null) throw failureFor('option-invalid', 'patientIdsNeeded');
  // A patient's notes may be anywhere in the file, so all texts are kept. The row store moves them to the disk if they are many.
  const whole = { ...options, mostRows: null, maxCharacters: Infinity, keepsIncomplete: true };
  const read = await readRows(whole, columns, split, controls);
  const filled = read.raws.filter((raw) => raw.person !== undefined || hasText(raw));
  const patients = rowsByPatient(filled, options.path);
  if (split !== null) expectOneSetEach(patients, split, options.path);
  let [withoutText, withoutLabel] = [read.raws.length - filled.length, 0];
  const raws = patients.flatMap((rows) => {
    const labelled = rows.filter(hasLabel);
    const outcome = labelled[0]?.outcome;
    if (!rows.some(hasText)) withoutText += rows.length;
    else if (outcome === undefined) withoutLabel += rows.length;
    else return [...labelled, ...rows.filter((raw) => !hasLabel(raw)).map((raw) => withFields(raw, { outcome }))];
    return [];
  });
  const left = withoutText + withoutLabel;
  const counts = { left, rows: read.raws.length, withoutText, withoutAnswer: withoutLabel };
  return {
    ...read,
    raws,
    dropped: { ...read.dropped, withoutText, withoutLabel },
    notes: [...read.notes, ...(left > 0 ? [noteOf('rows-incomplete', counts)] : [])],
  };
}

/**
 * Joins each patient's notes in the order of the file, under the number of the first. `mostRows` samples whole patients.
 * @param read Rows from `readPatientRows`, whose labels have been given one spelling.
 * @throws Failure data-invalid if a patient has different labels.
 */
export function joinPatientRows(
  read: Pick<ReadRows, 'raws' | 'notes'>,
  { path, seed, mostRows = null }: RowOptions,
  split: FixedSplit | null,
): Pick<ReadRows, 'raws' | 'notes'> {
  const store = new RowStore<Raw>(['first']);
  const draw = new RowReservoir<Raw>(split === null ? mostRows : null, createRandom(seed, 'rows'));
  for (const rows of rowsByPatient(read.raws, path)) {
    expectAgreement(rows, ({ outcome }) => outcome, 'patientLabelsDiffer', path);
    const ordered = rows.toSorted((a, b) => a.row - b.row);
    draw.add(store.keep({ ...expectDefined(ordered[0], 'row'), first: joinNotes(ordered.map(({ first }) => first)) }));
  }
  const { rows: raws, seen } = draw;
  return {
    raws,
    notes: [
      ...read.notes,
      noteOf('notes-joined', { rows: read.raws.length, patients: seen }),
      ...(raws.length < seen ? [noteOf('rows-drawn', { drawn: raws.length, rows: seen })] : []),
    ],
  };
}
