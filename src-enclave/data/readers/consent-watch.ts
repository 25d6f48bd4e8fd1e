// Collects the patients' refusals while a source is read, including those in columns that are not imported. A refusal in one row applies
// to all rows of that patient. The patient IDs stay in memory, and only counts are reported.

import { type DataNote, noteOf } from '../../common/i18n/note-messages.ts';
import { type Refusal, fhirRefusals } from '../../common/schemas/datasets/refusals.ts';
import { normalisedKey } from '../../security/storage/person-key.ts';
import { findColumn } from './column-names.ts';
import { type ConsentDecision, type ConsentReader, consentReaderFor } from './consent-columns.ts';
import type { ConsentObserver, SourceRecord } from './source-types.ts';

class ColumnDecisions {
  /** The IDs of the patients who refused, by their normalised form. */
  readonly patients = new Map<string, string>();
  readonly rows = new Set<number>();
  unclearRows = 0;
}

export class ConsentWatch implements ConsentObserver {
  readonly #patientColumn: string | null;
  readonly #ignored: readonly string[];
  readonly #readers = new Map<string, ConsentReader | null>();
  readonly #columns = new Map<string, ColumnDecisions>();
  /** The decisions of each REDCap record, which all its letters share. */
  readonly #ofRecord = new WeakMap<object, ReadonlyMap<string, ConsentDecision>>();

  /** @param ignored The columns that hold texts or labels, and those that a steward has declared to mean something else. */
  constructor(patientColumn: string | null, ignored: readonly string[]) {
    this.#patientColumn = patientColumn;
    this.#ignored = ignored;
  }

  addRecord({ fields, recordRows, refusedIn = [] }: SourceRecord, row: number): void {
    const decisions = (recordRows && this.#ofRecord.get(recordRows)) ?? this.#decisionsIn(recordRows ?? [fields]);
    if (recordRows) this.#ofRecord.set(recordRows, decisions);
    const refused = refusedIn.filter((column) => !this.#isIgnored(column));
    for (const [column, decision] of decisions)
      if (decision === 'refused') refused.push(column);
      else if (decision === 'unclear') this.#of(column).unclearRows++;
    for (const column of refused) {
      this.#of(column).rows.add(row);
      // A security label applies only to its own document.
      if (this.#patientColumn === null || column === fhirRefusals.restricted) continue;
      this.addRefuser(column, fields.get(findColumn(fields.keys(), this.#patientColumn) ?? '') ?? '');
    }
  }

  addRefuser(column: string, patientId: string): void {
    if (normalisedKey(patientId) !== '' && !this.#isIgnored(column))
      this.#of(column).patients.set(normalisedKey(patientId), patientId);
  }

  /** Returns the IDs of the patients who have refused in this column. */
  refusersIn(column: string): readonly string[] {
    return [...this.#of(column).patients.values()];
  }

  /** Counts the refused rows among those that would be used. Every column with a refusal is listed, even if its count is 0. */
  async refusalsAmong<Row extends { readonly row: number }>(
    used: Iterable<Row> | AsyncIterable<Row>,
    patientIdOf: (row: Row) => string | undefined,
  ): Promise<Refusal[]> {
    const found = [...this.#columns].flatMap(([column, { rows, patients }]) =>
      rows.size + patients.size > 0 ? { column, rows: 0 } : [],
    );
    if (found.length === 0) return found;
    for await (const one of used)
      for (const refusal of found) {
        const { rows, patients } = this.#of(refusal.column);
        if (rows.has(one.row) || patients.has(normalisedKey(patientIdOf(one) ?? ''))) refusal.rows++;
      }
    return found;
  }

  /** The notes on consent cells that say neither yes nor no. */
  get notes(): readonly DataNote[] {
    return [...this.#columns].flatMap(([column, { unclearRows: rows }]) =>
      rows > 0 ? noteOf('consent-unclear', { column, rows }) : [],
    );
  }

  #decisionsIn(rows: readonly SourceRecord['fields'][]): ReadonlyMap<string, ConsentDecision> {
    const decisions = new Map<string, ConsentDecision>();
    for (const fields of rows)
      for (const [column, cell] of fields) {
        if (!this.#readers.has(column))
          this.#readers.set(column, this.#isIgnored(column) ? null : consentReaderFor(column));
        const decision = this.#readers.get(column)?.(cell);
        if (decision === undefined) continue;
        if (decision === 'refused' || (decisions.get(column) ?? 'unclear') === 'unclear')
          decisions.set(column, decision);
      }
    return decisions;
  }

  #isIgnored(column: string): boolean {
    return this.#ignored.some((name) => findColumn([column], name) !== undefined);
  }

  #of(column: string): ColumnDecisions {
    const known = this.#columns.get(column) ?? new ColumnDecisions();
    this.#columns.set(column, known);
    return known;
  }
}
