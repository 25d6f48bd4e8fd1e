// Reads a whole plain file for its patients and their decisions before any row is used, because a refusal may be in the last row, or in a
// row without a text. The decisions are read as an import reads them, but nothing is stored.

import { basename } from 'node:path';
import { doubtSentence } from '../../../common/i18n/consent-reading-messages.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { type ConsentAnswer, withColumn } from '../../../common/schemas/datasets/consent-reading.ts';
import { OpenQuestion } from '../../../common/schemas/datasets/file-questions.ts';
import { emptyValue, meaningPairs } from '../../../common/schemas/datasets/open-consent-values.ts';
import { hasFixedColumns } from '../../../common/schemas/datasets/source-kinds.ts';
import { findColumn } from '../../readers/column-names.ts';
import { ConsentWatch } from '../../readers/consent/consent-watch.ts';
import { readRecords } from '../../readers/read-records.ts';
import type { NumberedRecord, ReadControls, ReadOptions } from '../../readers/source-types.ts';
import { PatientColumnSearch, expectOneGrouping, type IdColumn } from './patient-column.ts';

export type PlainFile = {
  readonly path: string;
  readonly reading: ReadOptions;
  /** The columns with the texts and the labels, the text first. */
  readonly used: readonly string[];
  /** The patient column that the user named. */
  readonly person: string | null;
  /** False if no patient column has to be chosen. A decision then reaches the patient's rows according to each of them. */
  readonly needsOnePerson: boolean;
  readonly consent: ConsentAnswer;
};

export type ScreenedFile = {
  /** The columns with patient IDs, best first: the one that the user named, or else those that were recognised. */
  readonly idColumns: readonly string[];
  /** The best of the recognised columns. */
  readonly recognised: IdColumn | undefined;
  /** Tests whether the file's own decisions forbid the use of a row. */
  readonly isRefused: NonNullable<ReadOptions['skips']>;
  /** The rows that `isRefused` has found so far. */
  readonly refusedRows: ReadonlySet<number>;
  /** Reads the file again. */
  readonly records: (options: ReadOptions, revisions?: ReadControls['revisions']) => AsyncIterable<NumberedRecord>;
};

function watchFor(person: string | null, file: PlainFile, redact = (value: string) => value): ConsentWatch {
  const { consent: { columns, fhirKinds } = {}, notConsent = [] } = file.consent;
  const ignored = [...file.used, ...notConsent, ...(person === null ? [] : [person])];
  return new ConsentWatch(person, ignored, { columns, fhirKinds, redact });
}

/** @throws Failure option-invalid if a named column is missing, or if a value has no meaning yet. */
function expectAnswered({ columns, unanswered }: ConsentWatch, path: string): void {
  const missing = columns.find(({ isPresent }) => !isPresent);
  if (missing !== undefined)
    throw failureFor('option-invalid', 'consentColumnMissing', { column: missing.given.column });
  if (unanswered.length === 0) return;
  const values = unanswered.map(({ column, value }) => ({ column, value: value || emptyValue }));
  const open = {
    name: basename(path),
    columns: [...new Set(values.map(({ column }) => column))].join(','),
    pairs: meaningPairs(unanswered, true),
  };
  throw new OpenQuestion({ kind: 'consent', values }, failureMessage('consentValuesOpen', open));
}

/** @throws Failure data-invalid if a refusal may have been missed, which would leave its patient's other rows in use. */
function expectAllRead(watch: ConsentWatch, rowErrors: number, path: string): void {
  const lines = watch.unreadableLines(rowErrors);
  const resources = watch.fhir.unattributed;
  const name = basename(path);
  if (lines > 0) throw failureFor('data-invalid', 'refusalUnreadable', { name, lines });
  if (resources > 0) throw failureFor('data-invalid', 'refusalUnattributed', { name, resources });
}

/** @throws Failure data-invalid if the file says something that cannot be applied, and that the user has not dismissed. */
function expectNoDoubt(watch: ConsentWatch, { notConsent = [] }: ConsentAnswer): void {
  const doubt = watch.doubts().find(({ kind }) => {
    if (kind === 'conditional-deletes') return !notConsent.includes('DELETE');
    // If the file records who has agreed, a patient whose Consent is gone is left out anyway.
    return kind !== 'deleted-consents' || !watch.isOptIn;
  });
  if (doubt !== undefined) throw failureFor('data-invalid', 'consentDoubtedInFile', { doubt: doubtSentence(doubt) });
}

/** @throws Failure option-invalid if the user must answer a question first, data-invalid, and those of `readRecords`. */
export async function screenFile(
  file: PlainFile,
  controls: Pick<ReadControls, 'signal' | 'onProgress'>,
): Promise<ScreenedFile> {
  const { path, used, person } = file;
  const reading = { ...file.reading, named: person === null ? used : [...used, person] };
  const { identifySource } = await import('../../readers/identify-source.ts');
  const isFirstRowComplete = hasFixedColumns(await identifySource(path, reading));
  const search = new PatientColumnSearch(used);
  // The first pass only finds the columns, because a decision applies to all rows of its patient.
  const sources = watchFor(person, file);
  let named: string | undefined;
  for await (const record of readRecords(path, reading, { ...controls, consent: sources })) {
    if (person === null) search.add(record);
    else named ??= findColumn(record.fields.keys(), person);
    if (isFirstRowComplete && !search.hasCandidates && !sources.mayFindIn([...record.fields.keys()])) break;
  }
  const withLate = { ...file, consent: sources.lateColumns.reduce(withColumn, file.consent) };
  const found = search.found();
  if (file.needsOnePerson) await expectOneGrouping(found, path);
  const groupings = found.filter((one, at) => found.slice(0, at).every((better) => !one.groupsLike(better)));
  const persons = groupings.length === 0 ? [person] : groupings.map(({ name }) => name);
  const watches: ConsentWatch[] = [];
  for (const name of sources.columns.length + sources.sources.size === 0 ? [] : persons) {
    const consent = watchFor(name, withLate, (await import('../../identifiers/default-redaction.ts')).defaultMasked);
    const rows = readRecords(path, reading, { ...controls, consent });
    let next = await rows.next();
    while (next.done !== true) next = await rows.next();
    expectAllRead(consent, next.value.rowErrors, path);
    expectAnswered(consent, path);
    watches.push(consent);
  }
  expectNoDoubt(watches[0] ?? sources, file.consent);
  const refusedRows = new Set<number>();
  return {
    idColumns: named === undefined ? found.map(({ name }) => name) : [named],
    recognised: found.find(({ identifiesPatients }) => identifiesPatients),
    isRefused: (record, row) => {
      if (watches.some((watch) => !watch.mayUse(watch.patientIdOf(record), row))) refusedRows.add(row);
      return refusedRows.has(row);
    },
    refusedRows,
    records: (options, revisions) => readRecords(path, { ...reading, ...options }, { ...controls, revisions }),
  };
}
