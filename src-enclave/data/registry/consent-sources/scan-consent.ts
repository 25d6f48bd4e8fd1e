// Reads a whole source for its patients and their decisions before any letter is kept. The pass ignores the import's limits, because a
// refusal may be in the last row, or in a row without a text.

import { createSecretKey } from 'node:crypto';
import { Failure } from '../../../common/base/failure.ts';
import { type ConsentAnswer, withColumn } from '../../../common/schemas/datasets/consent-reading.ts';
import type { ColumnUse } from '../../../common/schemas/datasets/dataset.ts';
import type { ImportAnswer } from '../../../common/schemas/datasets/import-steps.ts';
import { normalisedKey, personHash, shortHash } from '../../../security/storage/person-key.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { defaultMasked } from '../../identifiers/default-redaction.ts';
import { patientOf, readOptionsOf } from '../../import/read-source.ts';
import { type TimeSpan, isWithin } from '../../readers/consent/consent-decisions.ts';
import { ConsentWatch } from '../../readers/consent/consent-watch.ts';
import { coveredPeriods, isNarrowed } from '../../readers/clinical/fhir-coverage.ts';
import { readRecords } from '../../readers/read-records.ts';
import type { ReadControls } from '../../readers/source-types.ts';
import { noRevisions, revisionObserver } from '../additions/export-revisions.ts';
import type { FileIdentifier, FilePatient } from '../consent/register-request.ts';

/** The periods from which a patient's letters may come, by the keyed hash of the FHIR Patient's ID. */
export type DataPeriods = Readonly<Record<string, readonly TimeSpan[]>>;

export type ConsentFile = {
  readonly path: string;
  readonly source: ImportAnswer<'source'>;
  readonly fields: ImportAnswer<'fields'>;
  /** All columns of the source, if its format tells them before it is read. */
  readonly fixedColumns?: readonly string[] | undefined;
};

export type ScanControls = Pick<ReadControls, 'signal' | 'onProgress'>;

export type ConsentScan = {
  readonly watch: ConsentWatch;
  /** Every patient with a row, by the ID as it is written. */
  readonly patients: ReadonlyMap<string, FilePatient>;
  /** The patient ID of each row with a text, by the row's number. It may be empty. */
  readonly letters: ReadonlyMap<number, string>;
  /** The keyed hash of each letter that has a consent cell but no patient ID, by its row. */
  readonly letterHashes: ReadonlyMap<number, string>;
  readonly outsidePeriod: ReadonlySet<number>;
  /**
   * For each other dataset, the rows with a text that are outside its periods, unless this file replaces those. Null for a table, whose
   * rows have no dates.
   */
  readonly outsideOthers: readonly (readonly number[])[] | null;
  /** The earlier periods, updated with those of this file. */
  readonly periods: DataPeriods;
  /** The keyed hashes of the patients whose periods this file narrows. */
  readonly narrowed: readonly string[];
  readonly merges: readonly (readonly [string, string])[];
  readonly identifiers: readonly FileIdentifier[];
  readonly unreadableRows: number;
};

export const columnsFor = ({ columns }: ConsentFile['fields'], ...uses: readonly ColumnUse[]): string[] =>
  uses.flatMap((use) => Object.keys(columns).filter((name) => columns[name] === use));

export function watchFor(fields: ConsentFile['fields'], patientColumn: string | null, nowMs: number): ConsentWatch {
  const { consent: { columns, fhirKinds, acceptsProposal } = {}, notConsent = [] } = fields;
  const ignored = [...columnsFor(fields, 'text', 'pair', 'answer', 'person'), ...notConsent];
  const options = { columns, fhirKinds, acceptsProposal, nowMs, redact: defaultMasked };
  return new ConsentWatch(patientColumn, ignored, options);
}

/** A file with only decisions has no records, which is no error here. */
async function* recordsIn({ path, source, fields }: ConsentFile, controls: ReadControls) {
  // Some readers join rows depending on the selected columns, so these are the import's.
  const columns = columnsFor(fields, 'text', 'pair', 'answer', 'person', 'date', 'group').concat(fields.recordId ?? []);
  try {
    yield* readRecords(path, { ...readOptionsOf(source), columns }, controls);
  } catch (error) {
    if (!(error instanceof Failure && error.code === 'data-empty')) throw error;
  }
}

/** Yields the rows before redaction. */
export async function* rowsIn(vault: Vault, file: ConsentFile, controls: ReadControls) {
  const secret = createSecretKey(vault.subkey('person-key'));
  const [text = ''] = columnsFor(file.fields, 'text');
  const [patientColumn = null] = columnsFor(file.fields, 'person');
  for await (const record of recordsIn(file, controls))
    yield { ...patientOf(secret, record, patientColumn), first: record.fields.get(text)?.trim() ?? '' };
}

/** An incremental export repeats no Consent, so the periods of earlier files still apply. */
function updatedPeriods(earlier: DataPeriods, watch: ConsentWatch, hashOf: (id: string) => string): DataPeriods {
  const periods = new Map(Object.entries(earlier));
  for (const { patientId, coverage } of watch.fhir.decisions) {
    const covered = coveredPeriods(coverage, periods.get(hashOf(patientId)) ?? null);
    if (covered === null) periods.delete(hashOf(patientId));
    else periods.set(hashOf(patientId), covered);
  }
  return Object.fromEntries(periods);
}

/**
 * @param known The periods of the file's dataset, followed by those of each other dataset.
 * @throws The failures of `readRecords`.
 */
export async function scanConsent(
  vault: Vault,
  file: ConsentFile,
  known: readonly [DataPeriods, ...DataPeriods[]],
  nowMs: number,
  controls: ScanControls,
): Promise<ConsentScan> {
  const [patientColumn = null] = columnsFor(file.fields, 'person');
  const watch = watchFor(file.fields, patientColumn, nowMs);
  const secret = createSecretKey(vault.subkey('person-key'));
  const hashOf = (id: string): string => personHash(secret, id) ?? '';
  const patients = new Map<string, FilePatient>();
  const letters = new Map<number, string>();
  const letterHashes = new Map<number, string>();
  const outside = known.map((): number[] => []);
  const found = noRevisions();
  const identifiers = new Map<string, FileIdentifier>();
  const addIdentifier = (id: string, value: string): void => {
    const [own, patientId] = [normalisedKey(id), normalisedKey(value)];
    const key = `${own} ${patientId}`;
    if (patientId !== '' && patientId !== own && !identifiers.has(key))
      identifiers.set(key, { patientId, person: hashOf(patientId), of: shortHash(hashOf(own)) });
  };
  const revisions = {
    ...revisionObserver(found, file.fields.columns),
    ...(file.fields.columns['person'] === 'person' && { addIdentifier }),
  };
  let updated: readonly DataPeriods[] | undefined;
  let unreadableRows = 0;
  const onFinish: ReadControls['onFinish'] = ({ rowErrors }) => void (unreadableRows = rowErrors);
  const [text = ''] = columnsFor(file.fields, 'text');
  const hasNothingToFind = patientColumn === null && file.fixedColumns && !watch.mayFindIn(file.fixedColumns);
  for await (const record of hasNothingToFind
    ? []
    : recordsIn(file, { ...controls, consent: watch, revisions, onFinish })) {
    const { row, document, linkedIds = [] } = record;
    const first = record.fields.get(text)?.trim() ?? '';
    const written = watch.patientIdOf(record);
    // A cell may be a slice of a large chunk of the file, which it would keep in memory unless it is copied.
    const patientId = patients.get(written)?.patientId ?? Buffer.from(written, 'utf16le').toString('utf16le');
    if (patientId !== '' && !patients.has(patientId))
      patients.set(patientId, { ...patientOf(secret, record, patientColumn), patientId });
    if (first !== '') letters.set(row, patientId);
    if (first !== '' && patientId === '' && watch.columns.length > 0)
      letterHashes.set(row, hashOf(`${record.fields.get(file.fields.recordId ?? '') ?? ''} ${first}`));
    if (document === undefined) continue;
    updated ??= known.map((one) => updatedPeriods(one, watch, hashOf));
    const hashes = [document.patientId, ...linkedIds].map(hashOf);
    for (const [at, periods] of updated.entries()) {
      const limits = hashes.map((hash) => periods[hash]).filter((one) => one !== undefined);
      if (limits.length > 0 && !isWithin(document.date, limits.flat())) outside[at]?.push(row);
    }
  }
  if (watch.lateColumns.length > 0) {
    const fields = { ...file.fields, ...watch.lateColumns.reduce<ConsentAnswer>(withColumn, file.fields) };
    return await scanConsent(vault, { ...file, fields }, known, nowMs, controls);
  }
  const [earlier] = known;
  const periods = updated?.[0] ?? updatedPeriods(earlier, watch, hashOf);
  const outsidePeriod = new Set(outside[0]);
  return {
    watch,
    patients,
    letters,
    letterHashes,
    outsidePeriod,
    outsideOthers:
      updated === undefined
        ? null
        : outside.slice(1).map((rows) => rows.filter((row) => letters.has(row) && !outsidePeriod.has(row))),
    merges: found.links,
    identifiers: [...identifiers.values()],
    unreadableRows,
    periods,
    narrowed: Object.entries(periods).flatMap(([hash, own]) => (isNarrowed(earlier[hash], own, nowMs) ? hash : [])),
  };
}
