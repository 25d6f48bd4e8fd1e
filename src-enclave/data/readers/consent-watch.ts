// Collects the patients' decisions while a source is read, including those in columns that are not imported. A decision in one row applies
// to all rows of that patient. The patient IDs stay in memory, and only counts are reported.

import { type DataNote, noteOf } from '../../common/i18n/note-messages.ts';
import type { ConsentColumn } from '../../common/schemas/datasets/consent-reading.ts';
import { type Refusal, fhirRefusals, refusalCode } from '../../common/schemas/datasets/refusals.ts';
import { normalisedKey } from '../../security/storage/person-key.ts';
import { cellIn, findColumn } from './column-names.ts';
import { type CellOptions, ConsentCells } from './consent-cells.ts';
import { consentReaderFor, isConsentDateHeading, isOptInHeading } from './consent-columns.ts';
import { type FileDecision, type PatientDecision, prevailing } from './consent-decisions.ts';
import { FhirConsents } from './fhir-consent.ts';
import type { ConsentObserver, SourceRecord } from './source-types.ts';

/** What one column, or one of `fhirRefusals`, says. */
export class SourceDecisions {
  /** Each patient's prevailing decision, by the normalised ID. */
  readonly patients = new Map<string, PatientDecision>();
  /** The decisions that apply only to their own row, by its number. */
  readonly rows = new Map<number, FileDecision>();
  /** The rows and the patients with a refusal, even if a consent follows it. */
  readonly refused = new Set<number | string>();
  unclearRows = 0;

  add(decision: FileDecision, patientId: string, row = -1): void {
    const key = normalisedKey(patientId);
    if (key === '') this.rows.set(row, prevailing(this.rows.get(row), decision));
    else this.patients.set(key, prevailing(this.patients.get(key), { ...decision, patientId }));
    if (decision.decision === 'refused') this.refused.add(key || row);
  }

  hasRefused(patientId: string, row: number): boolean {
    return this.refused.has(row) || this.refused.has(normalisedKey(patientId));
  }
}

type WatchOptions = Partial<CellOptions> & { readonly columns?: readonly ConsentColumn[] | undefined };

const isAmong = (column: string, names: readonly string[]): boolean =>
  names.some((name) => findColumn([column], name) !== undefined);

export class ConsentWatch implements ConsentObserver {
  /** The columns that were given, followed by those that were recognised by their headings. */
  readonly columns: ConsentCells[];
  readonly #patientColumn: string | null;
  readonly #ignored: readonly string[];
  readonly #options: CellOptions;
  readonly #headings = new Set<string>();
  readonly #sources = new Map<string, SourceDecisions>();
  readonly #resources: FhirConsents;
  #fhir: ReturnType<FhirConsents['result']> | null = null;
  /** The decisions of each REDCap record, which all its letters share. */
  readonly #ofRecord = new WeakMap<object, ReadonlyMap<ConsentCells, readonly FileDecision[]>>();

  /** @param ignored The columns that hold texts or labels, and those that a steward has declared to mean something else. */
  constructor(
    patientColumn: string | null,
    ignored: readonly string[],
    { columns = [], ...options }: WatchOptions = {},
  ) {
    this.#patientColumn = patientColumn;
    this.#ignored = ignored;
    this.#options = { nowMs: Date.now(), ...options };
    this.#resources = new FhirConsents(this.#options.nowMs);
    this.columns = columns.map((column) => new ConsentCells(column, this.#options));
  }

  needs(column: string): boolean {
    const named = this.columns.flatMap(({ given }) => [given.column, given.dateColumn ?? given.column]);
    return isAmong(column, named) || consentReaderFor(column) !== null || isConsentDateHeading(column);
  }

  addResource(resource: object): void {
    if (!this.#ignored.includes(fhirRefusals.consent)) this.#resources.add(resource);
  }

  addRecord(record: SourceRecord, row: number): void {
    const { fields, recordRows, document } = record;
    this.#recognise(fields);
    if (document?.isRestricted && !this.#ignored.includes(fhirRefusals.restricted))
      this.#of(fhirRefusals.restricted).add({ decision: 'refused', atMs: null }, '', row);
    if (document && this.fhir.decisions.length > 0 && this.patientIdOf(record) !== document.patientId) {
      // Another column, or none, was chosen as the patient ID.
      const decision = this.#of(fhirRefusals.consent).patients.get(normalisedKey(document.patientId));
      if (decision !== undefined) this.#of(fhirRefusals.consent).add(decision, this.patientIdOf(record), row);
    }
    if (this.columns.length === 0) return;
    const found =
      (recordRows && this.#ofRecord.get(recordRows)) ??
      new Map(this.columns.map((cells) => [cells, cells.read(recordRows ?? [fields])]));
    if (recordRows) this.#ofRecord.set(recordRows, found);
    for (const [{ given, hasOptInHeading }, decisions] of found) {
      const source = this.#of(given.column);
      for (const decision of decisions) source.add(decision, this.patientIdOf(record), row);
      if (decisions.every(({ decision }) => decision === 'undecided') && (decisions.length > 0 || hasOptInHeading))
        source.unclearRows++;
    }
  }

  patientIdOf({ fields }: SourceRecord): string {
    return this.#patientColumn === null ? '' : (cellIn(fields, this.#patientColumn)?.trim() ?? '');
  }

  /** The decisions in FHIR resources, all of which arrive before the first record. */
  get fhir(): ReturnType<FhirConsents['result']> {
    if (this.#fhir !== null) return this.#fhir;
    this.#fhir = this.#resources.result();
    for (const decision of this.#fhir.decisions) this.#of(fhirRefusals.consent).add(decision, decision.patientId);
    return this.#fhir;
  }

  /** The decisions by the name of their column, or by one of `fhirRefusals`. */
  get sources(): ReadonlyMap<string, SourceDecisions> {
    if (this.fhir.unattributed > 0) this.#of(fhirRefusals.consent);
    return this.#sources;
  }

  /** Returns the warnings for a plain file, whose rows are used whatever their patients have decided. By default, all rows count. */
  warningsFor(used?: readonly { readonly row: number; readonly person?: string | undefined }[]): readonly DataNote[] {
    return [...this.sources].flatMap(([column, source]) => {
      const rows = used ?? Array.from(source.rows.keys(), (row) => ({ row, person: '' }));
      const refusal: Refusal = {
        column,
        rows: rows.filter(({ row, person = '' }) => source.hasRefused(person, row)).length,
      };
      return [
        ...(refusal.rows > 0 ? [noteOf(refusalCode(refusal), refusal)] : []),
        ...(source.unclearRows > 0 ? [noteOf('consent-unclear', { column, rows: source.unclearRows })] : []),
      ];
    });
  }

  #recognise(fields: SourceRecord['fields']): void {
    for (const column of fields.keys()) {
      if (this.#headings.has(column)) continue;
      this.#headings.add(column);
      const taken = [...this.#ignored, ...this.columns.map(({ given }) => given.column)];
      if (consentReaderFor(column) === null || isAmong(column, taken)) continue;
      const dateColumn = isOptInHeading(column) ? [...fields.keys()].find(isConsentDateHeading) : undefined;
      this.columns.push(new ConsentCells({ column, ...(dateColumn !== undefined && { dateColumn }) }, this.#options));
    }
  }

  #of(column: string): SourceDecisions {
    const known = this.#sources.get(column) ?? new SourceDecisions();
    this.#sources.set(column, known);
    return known;
  }
}
