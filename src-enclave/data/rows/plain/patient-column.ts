// Finds the column that identifies the patients of a plain file, by its heading and its values. The IDs stay in memory.

import { basename } from 'node:path';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { OpenQuestion } from '../../../common/schemas/datasets/file-questions.ts';
import {
  patientColumns,
  repeatsLikePatients,
  type PatientColumn,
} from '../../../common/schemas/datasets/patient-column.ts';
import { findColumn } from '../../readers/column-names.ts';
import type { NumberedRecord, SourceRecord } from '../../readers/source-types.ts';
import { isMissingId } from '../leakage/likely-patients.ts';

/** A longer value is a text, such as what the patient said in a dialogue. */
const maxIdLength = 200;

/**
 * Returns a function that gives a record's ID, which is empty if it has none. REDCap keeps a field in only one of a record's rows. The
 * letters of one record are consecutive, so its rows are searched once.
 */
export function idReader(column: string): (record: SourceRecord) => string {
  const idIn = (rows: SourceRecord['recordRows'] = []): string =>
    rows.map((row) => row.get(column)?.trim() ?? '').find((id) => !isMissingId(id)) ?? '';
  let searched: SourceRecord['recordRows'];
  let ofRecord = '';
  return ({ fields, recordRows }) => {
    if (recordRows !== searched) [searched, ofRecord] = [recordRows, idIn(recordRows)];
    return idIn([fields]) || ofRecord;
  };
}

/** The values of one column that may identify the patient. */
export class IdColumn {
  readonly name: string;
  /** The number of each row's patient, by the row's number. Patients are numbered from 1 in the order of their first rows. */
  readonly patients: number[] = [];
  readonly #kind: PatientColumn['kind'];
  readonly #idIn: ReturnType<typeof idReader>;
  readonly #numbers = new Map<string, number>();
  filled = 0;
  hasTexts = false;

  constructor({ name, kind }: PatientColumn) {
    this.name = name;
    this.#kind = kind;
    this.#idIn = idReader(name);
  }

  get distinct(): number {
    return this.#numbers.size;
  }

  add(record: NumberedRecord): void {
    const id = this.#idIn(record);
    this.hasTexts ||= id.length > maxIdLength;
    if (id === '' || this.hasTexts) return;
    // A cell may be a slice of a large chunk of the file, which it would keep in memory unless it is copied.
    if (!this.#numbers.has(id)) this.#numbers.set(Buffer.from(id).toString(), this.distinct + 1);
    this.patients[record.row] = this.#numbers.get(id) ?? 0;
    this.filled++;
  }

  /** False for a number of each letter or stay. It may match the register, but a guarantee for each patient cannot rest on it. */
  get identifiesPatients(): boolean {
    return this.#kind !== 'case' || this.distinct < this.filled;
  }

  /** True if both columns put the same rows together. */
  groupsLike(other: IdColumn): boolean {
    if (this.distinct === this.filled && other.distinct === other.filled) return true;
    return this.filled === other.filled && this.patients.every((patient, row) => patient === other.patients[row]);
  }
}

export class PatientColumnSearch {
  readonly #used: readonly string[];
  readonly #headings = new Set<string>();
  readonly #columns = new Map<string, IdColumn>();
  #isOfFhir = false;

  /** @param used The columns that hold texts or labels. */
  constructor(used: readonly string[]) {
    this.#used = used;
  }

  get hasCandidates(): boolean {
    return this.#columns.size > 0;
  }

  add(record: NumberedRecord): void {
    const known = this.#headings.size;
    for (const heading of record.fields.keys()) this.#headings.add(heading);
    // The rows of a JSON file can differ in their keys.
    if (this.#headings.size > known) this.#search();
    this.#isOfFhir ||= record.document !== undefined;
    for (const column of this.#columns.values()) column.add(record);
  }

  #search(): void {
    const used = new Set(this.#used.map((name) => findColumn(this.#headings, name)));
    for (const column of patientColumns([...this.#headings]))
      if (!used.has(column.name) && !this.#columns.has(column.name))
        this.#columns.set(column.name, new IdColumn(column));
  }

  /** Returns the columns that name the patient, best first. Without any, it returns those that name a case, or else some other ID. */
  found(): readonly IdColumn[] {
    const fitting = patientColumns([...this.#headings]).flatMap((heading) => {
      const column = this.#columns.get(heading.name);
      if (column === undefined || column.hasTexts || column.filled === 0) return [];
      const isUnique = heading.kind !== 'vague' && column.distinct === column.filled;
      const fits = heading.kind === 'patient-id' || this.#isOfFhir || isUnique || repeatsLikePatients(heading, column);
      return fits ? { column, kind: heading.kind === 'patient' ? 'patient-id' : heading.kind } : [];
    });
    return fitting.filter(({ kind }) => kind === fitting[0]?.kind).map(({ column }) => column);
  }
}

/** @throws Failure option-invalid if the choice among these columns decides which rows belong to one patient. */
export async function expectOneGrouping(columns: readonly IdColumn[], path: string): Promise<void> {
  const [best, ...others] = columns;
  if (best === undefined || others.every((other) => other.groupsLike(best))) return;
  const { listIfSafe } = await import('../../readers/safe-to-quote.ts');
  const names = columns.map(({ name }) => name);
  throw new OpenQuestion(
    { kind: 'person', columns: names },
    failureMessage('severalPatientColumns', { name: basename(path), columns: listIfSafe(names) }),
  );
}
