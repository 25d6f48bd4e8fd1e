// Collects the patients' decisions while a source is read, including those in columns that are not imported. A decision in one row applies
// to all rows of that patient. The patient IDs stay in memory, and only counts are reported.

import {
  consentHeadingOf,
  isFormStatusHeading,
  mayStateRefusal,
} from '../../../common/schemas/datasets/consent-headings.ts';
import {
  type ConsentColumn,
  type ConsentFindings,
  type ConsentReading,
  type ConsentValue,
  isNewValue,
  unansweredIn,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { isOfRedcap } from '../../../common/schemas/datasets/redcap-keys.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import { normalisedKey } from '../../../security/storage/person-key.ts';
import { isMissingId } from '../../rows/leakage/likely-patients.ts';
import { cellIn, findColumn } from '../column-names.ts';
import { type CellOptions, ConsentCells } from './consent-cells.ts';
import { consentReaderFor } from './consent-columns.ts';
import {
  type FileDecision,
  type PatientDecision,
  isValidConsent,
  isWithin,
  prevailing,
  prevailingOf,
} from './consent-decisions.ts';
import { FhirConsents, type FhirDecision } from '../clinical/fhir-consent.ts';
import { coveredPeriods } from '../clinical/fhir-coverage.ts';
import { deletedBy } from '../clinical/fhir-versions.ts';
import type { ConsentObserver, OtherSheet, SourceRecord } from '../source-types.ts';

/** What one column, or one of `fhirRefusals`, says. */
export class SourceDecisions {
  /** Each patient's prevailing decision, by the normalised ID. */
  readonly patients = new Map<string, PatientDecision>();
  /** The decisions that apply only to their own row, by its number. */
  readonly rows = new Map<number, FileDecision>();
  /** The rows and the patients with a refusal, even if a consent follows it. */
  readonly refused = new Set<number | string>();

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

type WatchOptions = Partial<CellOptions> & Pick<ConsentReading, 'columns' | 'fhirKinds'>;

const isAmong = (column: string, names: readonly string[]): boolean =>
  names.some((name) => findColumn([column], name) !== undefined);

const isRedcapHeading = (heading: string): boolean => /^(?:redcap_|record_id$|Record ID$)/.test(heading);

export class ConsentWatch implements ConsentObserver {
  /** The columns that were given, followed by those that were recognised. */
  readonly columns: ConsentCells[];
  /** The columns that were recognised by a value. Their earlier rows were missed, so read the source again with them as given columns. */
  readonly lateColumns: ConsentColumn[] = [];
  readonly #patientColumn: string | null;
  readonly #ignored: readonly string[];
  readonly #options: CellOptions;
  readonly #headings = new Set<string>();
  readonly #sources = new Map<string, SourceDecisions>();
  readonly #resources: FhirConsents;
  readonly #fhirKinds: ConsentReading['fhirKinds'];
  #unreadableRows = 0;
  /** The number of hidden rows that have no patient ID, and a decision other than a consent. */
  #hiddenRefusals = 0;
  readonly #otherSheets = new Map<string, OtherSheet>();
  #conditionalDeletes = 0;
  #isOfRedcap = false;
  #fhir: ReturnType<FhirConsents['result']> | null = null;
  readonly #ofFhirPatient = new Map<string, FhirDecision>();
  /** The FHIR documents outside the periods of their patient's consent, or with a linked Patient who has not consented. */
  readonly #uncovered = new Set<number>();
  /** The decisions of each REDCap record, which all its letters share. */
  readonly #ofRecord = new WeakMap<object, ReadonlyMap<ConsentCells, readonly FileDecision[]>>();
  /** The REDCap records whose rows have been searched for a stated refusal. */
  readonly #searched = new WeakSet<object>();

  /** @param ignored The columns that hold texts or labels, and those that a steward has declared to mean something else. */
  constructor(
    patientColumn: string | null,
    ignored: readonly string[],
    { columns = [], fhirKinds, ...options }: WatchOptions = {},
  ) {
    this.#patientColumn = patientColumn;
    this.#ignored = ignored;
    this.#options = { nowMs: Date.now(), ...options };
    this.#fhirKinds = fhirKinds;
    this.#resources = new FhirConsents(this.#options, fhirKinds);
    this.columns = columns.map((column) => new ConsentCells(column, this.#options));
  }

  needs(column: string): boolean {
    const named = this.columns.flatMap(({ given }) => [given.column, given.dateColumn ?? given.column]);
    return isAmong(column, named) || consentReaderFor(column) !== null || isFormStatusHeading(column);
  }

  /** False if a source with only these columns cannot hold a decision. `file` is the name of a document. */
  mayFindIn(columns: readonly string[]): boolean {
    return this.columns.length > 0 || columns.some((column) => column !== 'file' && !isAmong(column, this.#ignored));
  }

  addResource(resource: object): void {
    for (const reference of deletedBy(resource) ?? []) if (reference === '') this.#conditionalDeletes++;
    if (!this.#ignored.includes(fhirRefusals.consent)) this.#resources.add(resource);
  }

  addUnreadable(): void {
    if (!this.#ignored.includes(fhirRefusals.consent)) this.#resources.addUnreadable();
  }

  addRecord(record: SourceRecord, row: number): void {
    const { fields, recordRows, document } = record;
    this.#recognise(record);
    if (document?.isRestricted && !this.#ignored.includes(fhirRefusals.restricted))
      this.#of(fhirRefusals.restricted).add({ decision: 'refused', atMs: null }, '', row);
    if (document && this.fhir.decisions.length > 0 && this.patientIdOf(record) !== document.patientId) {
      // Another column, or none, was chosen as the patient ID.
      const decision = this.#of(fhirRefusals.consent).patients.get(normalisedKey(document.patientId));
      if (decision !== undefined) this.#of(fhirRefusals.consent).add(decision, this.patientIdOf(record), row);
    }
    if (document && !this.#isCovered(document, record.linkedIds)) this.#uncovered.add(row);
    if (this.columns.length === 0) return;
    const found =
      (recordRows && this.#ofRecord.get(recordRows)) ??
      new Map(this.columns.map((cells) => [cells, cells.read(recordRows ?? [fields])]));
    if (recordRows) this.#ofRecord.set(recordRows, found);
    for (const [{ given }, decisions] of found) {
      const source = this.#of(given.column);
      for (const decision of decisions) source.add(decision, this.patientIdOf(record), row);
    }
    if (this.patientIdOf(record) !== '' && isMissingId(this.patientIdOf(record))) this.#keepToRow(found, row);
  }

  addWithoutLetter(fields: SourceRecord['fields']): void {
    const record = { file: '', line: 0, fields };
    if (this.patientIdOf(record) === '') this.#recognise(record);
    else this.addRecord(record, -1);
  }

  /** A row may be hidden because it is void, so it can leave its patient out, but cannot admit them. */
  addHidden(record: SourceRecord): void {
    this.#recognise(record);
    // REDCap leaves a field empty in the rows of all other forms.
    const fields = this.#isOfRedcap ? new Map([...record.fields].filter(([, cell]) => cell !== '')) : record.fields;
    const found = this.columns
      .flatMap((cells) => cells.read([fields]).map((one) => [cells.given.column, one] as const))
      .filter(([, { decision }]) => decision !== 'consented');
    const patientId = this.patientIdOf(record);
    if (!isMissingId(patientId)) for (const [column, decision] of found) this.#of(column).add(decision, patientId);
    else if (found.length > 0) this.#hiddenRefusals++;
  }

  /** The prefix keeps an answer about a sheet from also dismissing a column of the same name. */
  addOtherSheet(found: OtherSheet): void {
    if (!isAmong(`sheet:${found.sheet}`, this.#ignored)) this.#otherSheets.set(found.sheet, found);
  }

  addUnreadableRows(count: number): void {
    this.#unreadableRows += count;
  }

  /**
   * Returns the number of unreadable lines that may hold the refusal of a patient who has other rows.
   * @param rowErrors The number of the source's own unreadable rows.
   */
  unreadableLines(rowErrors: number): number {
    const hasPatientColumns = this.#patientColumn !== null && this.columns.length > 0;
    return Math.max(hasPatientColumns ? rowErrors + this.#unreadableRows : 0, this.fhir.unreadable);
  }

  /**
   * Returns what the source says, or may say, that cannot be applied.
   * @param hasStoredLetters True if earlier files may have brought the source's letters.
   */
  doubts(hasStoredLetters = false): ConsentFindings['doubts'] {
    // A decision without a patient ID concerns only its own letter, unless its row is one form of a REDCap record.
    const lines = hasStoredLetters || this.#isOfRedcap ? this.#hiddenRefusals : 0;
    const requests = this.#conditionalDeletes;
    const resources = this.fhir.deleted;
    return [
      ...Array.from(this.#otherSheets.values(), (found) => ({ kind: 'other-sheet', ...found }) as const),
      ...(lines > 0 ? [{ kind: 'hidden-refusals', lines } as const] : []),
      ...(requests > 0 ? [{ kind: 'conditional-deletes', requests } as const] : []),
      ...(resources > 0 ? [{ kind: 'deleted-consents', resources } as const] : []),
    ];
  }

  patientIdOf({ fields }: SourceRecord): string {
    return this.#patientColumn === null ? '' : (cellIn(fields, this.#patientColumn)?.trim() ?? '');
  }

  /** The decisions in FHIR resources, all of which arrive before the first record. */
  get fhir(): ReturnType<FhirConsents['result']> {
    if (this.#fhir !== null) return this.#fhir;
    this.#fhir = this.#resources.result();
    for (const decision of this.#fhir.decisions) {
      this.#of(fhirRefusals.consent).add(decision, decision.patientId);
      this.#ofFhirPatient.set(decision.patientId, decision);
    }
    return this.#fhir;
  }

  /** The decisions by the name of their column, or by one of `fhirRefusals`. */
  get sources(): ReadonlyMap<string, SourceDecisions> {
    if (this.fhir.kinds.length + this.fhir.unattributed + this.fhir.unreadable > 0) this.#of(fhirRefusals.consent);
    return this.#sources;
  }

  /** Each distinct value of the columns, and each kind of FHIR Consent, with its meaning. */
  get values(): readonly ConsentValue[] {
    const answers = new Map(Object.entries(this.#fhirKinds ?? {}));
    const kinds = this.fhir.kinds.map(({ kind, resources, proposed }): ConsentValue => {
      const isKnown = this.#fhirKinds === undefined || answers.has(kind) || this.#options.acceptsProposal;
      const meaning = answers.get(kind) ?? proposed;
      const isNew = !isKnown && isNewValue(kind, meaning);
      return { column: fhirRefusals.consent, value: kind, meaning, rows: resources, isNew };
    });
    return [...this.columns.flatMap((cells) => cells.found()), ...kinds];
  }

  /** The values without a meaning. Once the source has been read, nothing of it may be used unless there are none. */
  get unanswered(): readonly ConsentValue[] {
    return unansweredIn(this.values);
  }

  /** True if a source records who agreed, and not only who objected. Consents to treatment record neither. */
  get isOptIn(): boolean {
    const { decisions, kinds } = this.fhir;
    const hasSay = kinds.some(({ kind, proposed }) => (this.#fhirKinds?.[kind] ?? proposed) !== 'none');
    return hasSay || decisions.length > 0 || this.columns.some(({ isOptIn }) => isOptIn);
  }

  /**
   * True if the source's own decisions let a row be used. Call it after the whole source has been read.
   * @param withoutDecision What happens to a patient without a decision, if a source records who agreed.
   */
  mayUse(patientId: string, row: number, withoutDecision: ConsentReading['withoutDecision'] = 'leave-out'): boolean {
    if (this.#uncovered.has(row)) return false;
    const sources = [...this.sources.values()];
    const decisions = [
      prevailingOf(sources.flatMap(({ rows }) => rows.get(row) ?? [])),
      prevailingOf(sources.flatMap(({ patients }) => patients.get(normalisedKey(patientId)) ?? [])),
    ].filter((one) => one !== undefined);
    if (decisions.length === 0) return withoutDecision === 'use' || !this.isOptIn;
    return decisions.every((one) => isValidConsent(one, this.#options.nowMs));
  }

  /** Several patients may share a placeholder such as "unknown", so one row's consent must not admit the others. */
  #keepToRow(found: ReadonlyMap<ConsentCells, readonly FileDecision[]>, row: number): void {
    const isBlank = [...found.values()].every((decisions) => decisions.length === 0);
    for (const [{ given, isOptIn }, decisions] of found) {
      const own = isBlank && isOptIn ? [{ decision: 'undecided', atMs: null } as const] : decisions;
      for (const decision of own) this.#of(given.column).add(decision, '', row);
    }
  }

  #isCovered({ patientId, date }: NonNullable<SourceRecord['document']>, linkedIds: readonly string[] = []): boolean {
    const decisions = [patientId, ...linkedIds].flatMap((id) => this.#ofFhirPatient.get(id) ?? []);
    if (decisions.length === 0) return true;
    const periods = coveredPeriods(
      decisions.flatMap(({ coverage }) => coverage),
      null,
    );
    return prevailingOf(decisions)?.decision === 'consented' && (periods === null || isWithin(date, periods));
  }

  #recognise(record: SourceRecord): void {
    this.#recogniseHeadings(record);
    const { fields, recordRows, document } = record;
    // The status of a FHIR resource is not that of its patient.
    if (document !== undefined || (recordRows && this.#searched.has(recordRows))) return;
    if (recordRows) this.#searched.add(recordRows);
    for (const row of recordRows ?? [fields])
      for (const [column, cell] of row)
        if (mayStateRefusal(cell, column) && !isAmong(column, this.#ignored) && this.#watch(column))
          this.lateColumns.push({ column });
  }

  #recogniseHeadings({ fields, groups }: SourceRecord): void {
    const all = [...fields.keys()];
    if (all.every((column) => this.#headings.has(column))) return;
    this.#isOfRedcap ||= isOfRedcap(all);
    const headings = all.filter((column) => !isAmong(column, this.#ignored));
    const added = headings.filter((column) => !this.#headings.has(column));
    for (const column of all) this.#headings.add(column);
    const headingOf = (column: string) => consentHeadingOf(column, groups?.get(column));
    const dates = headings.filter((column) => headingOf(column) === 'date');
    for (const column of added) {
      const heading = headingOf(column);
      if (heading === null || heading === 'date') continue;
      this.#watch(column, heading === 'opt-in' && dates.length === 1 ? dates[0] : undefined);
      // A "yes" counts only on a completed form. REDCap puts a form's status after its fields.
      const status = headings.slice(headings.indexOf(column)).find(isFormStatusHeading);
      if (heading === 'opt-in' && status !== undefined && all.some(isRedcapHeading)) this.#watch(status);
    }
    // The date of a consent is a question of its own only if no other column can say who has consented.
    if (this.columns.every(({ given }) => consentHeadingOf(given.column) === 'opt-out'))
      for (const column of dates) this.#watch(column);
    for (const [at, { given, isPresent }] of this.columns.entries()) {
      const group = groups && cellIn(groups, given.column);
      if (group !== undefined && !isPresent) this.columns[at] = new ConsentCells(given, this.#options, group);
    }
  }

  /** Returns false if the column is already read. */
  #watch(column: string, dateColumn?: string): boolean {
    const taken = this.columns.flatMap(({ given }) => [given.column, given.dateColumn ?? given.column]);
    if (isAmong(column, taken)) return false;
    this.columns.push(new ConsentCells({ column, ...(dateColumn !== undefined && { dateColumn }) }, this.#options));
    return true;
  }

  #of(column: string): SourceDecisions {
    const known = this.#sources.get(column) ?? new SourceDecisions();
    this.#sources.set(column, known);
    return known;
  }
}
