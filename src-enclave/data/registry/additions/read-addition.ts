// Reads and redacts a further file with the choices of a dataset's import, and refuses a file that does not fit the dataset.

import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type DatasetCard, type DatasetRow, singlyDecidedSchema } from '../../../common/schemas/datasets/dataset.ts';
import { FindingDecisions } from '../../import/finding-decisions.ts';
import { MissedIdentifiers } from '../../import/missed-identifiers.ts';
import { missedWords } from '../questions/missed-words.ts';
import type { FolderJoin } from '../../rows/chosen-join.ts';
import type { HospitalData } from '../hospital-data.ts';
import { type ImportChoices, choicesFor } from './import-choices.ts';
import { LabelSpelling } from '../../../common/schemas/datasets/label-spelling.ts';
import type { ReadingFacts } from '../../../common/schemas/datasets/import-facts.ts';
import type { WorkControls } from '../import-context.ts';
import { SpellingHashes } from '../key-spellings.ts';
import { additionConsent, fieldsOfDecisions } from '../consent-sources/addition-consent.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { findColumn } from '../../readers/column-names.ts';
import { hasFields, specOf } from '../../../common/schemas/tasks/index.ts';
import { isIdentifierColumn } from '../../readers/own-identifiers.ts';
import { openQuestions } from '../../../common/schemas/tasks/multi-label/label-values.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { readOptionsOf, readSource } from '../../import/read-source.ts';
import { type StagedRow, readStaging } from '../../import/staging.ts';
import { sourceFacts } from '../source-facts.ts';
import { uncoveredLanguages } from '../../../common/schemas/datasets/import-steps.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { AdditionChoices } from '../../../common/schemas/datasets/additions.ts';
import { noRevisions, revisionObserver } from './export-revisions.ts';
import { readRecords } from '../../readers/read-records.ts';
import { withDetector } from '../with-detector.ts';

/** A redacted row of the file. `original` is its text before redaction, which is never stored. */
export type IncomingRow = {
  readonly row: Omit<DatasetRow, 'part'> & { readonly sourceRow: number };
  readonly original: Pick<DatasetRow, 'first' | 'second'>;
  /** How the file's identifier columns, which are redacted from its texts, compare with those of the imported file. */
  readonly identifierColumns: 'same' | 'more' | 'fewer';
  readonly id: string | undefined;
  /** The recency of a FHIR resource's version. */
  readonly recency: number | undefined;
  /** The row's REDCap event and instance, as JSON. */
  readonly place: string | undefined;
  /** The labels or form fields whose own cells are empty. */
  readonly unknown: readonly string[];
};

export type AdditionControls = WorkControls & AdditionChoices & { readonly join?: FolderJoin };

/** The file's rows are compared in memory. */
const maxCharacters = 250_000_000;

/** Finds the dataset's columns in the file, which may lack all label columns. @throws Failure data-invalid. */
function columnsIn(found: readonly string[], { fields }: ImportChoices, card: DatasetCard) {
  const used = Object.entries(fields.columns).filter(([, use]) => use !== 'leave-out');
  const answers = used.flatMap(([name, use]) => (use === 'answer' ? name : []));
  const absentColumns = answers.some((name) => findColumn(found, name) !== undefined) ? [] : answers;
  const inFile = (column: string): string => {
    const name = findColumn(found, column);
    if (name === undefined) throw failureFor('data-invalid', 'addColumnMissing', { column, title: card.title });
    return name;
  };
  const columns = Object.fromEntries(
    used.flatMap(([name, use]) => (absentColumns.includes(name) ? [] : [[inFile(name), use] as const])),
  );
  const known = card.columns.map(({ name }) => name);
  return {
    fields: { ...fields, columns, ...(fields.recordId !== undefined && { recordId: inFile(fields.recordId) }) },
    absentColumns,
    newColumns: found.filter((name) => findColumn(known, name) === undefined),
  };
}

/**
 * Returns a check for a patient ID that stands for a known patient under another ID. Such a patient would count as another person, who
 * could enter another set.
 */
async function patientIdCheck({ vault, datasets }: HospitalData, card: DatasetCard) {
  const hashes = new SpellingHashes(vault);
  const gate = datasets.consent.gateOf(card.dataset);
  const people = new Set<number | null>();
  const spellings = new Set<number | null>();
  for (const { person, stored } of await datasets.marks.of(card)) {
    people.add(person);
    spellings.add(person).add(stored);
  }
  return (staged: StagedRow): void => {
    const { person, patientId = '', linkedIds = [] } = staged;
    if (person === null || !gate.permits(staged)) return;
    const row = String(staged.row + 1);
    if (people.has(shortHash(person)) || linkedIds.length > 0) return;
    if ([...hashes.same(patientId), ...hashes.padded(patientId)].some((hash) => spellings.has(shortHash(hash))))
      throw failureFor('data-invalid', 'addPatientZeros', { row });
  };
}

type Named = readonly { readonly name: string }[];

function compareIdentifierColumns(found: Named, imported: Named): IncomingRow['identifierColumns'] {
  const hasOwn = (one: Named, other: Named): boolean => {
    const names = other.map(({ name }) => name);
    return one.some(({ name }) => isIdentifierColumn(name) && findColumn(names, name) === undefined);
  };
  if (hasOwn(imported, found)) return 'fewer';
  return hasOwn(found, imported) ? 'more' : 'same';
}

/** Spells a row's labels as the dataset does. A task with one label for each text gains no new ones once it has any. */
function labelSpeller({ task, labels, title }: DatasetCard) {
  const { target } = specOf(task);
  const spelling = new LabelSpelling(labels);
  return (outcome: string, row: number): string => {
    if (outcome === unfilled || hasFields(task)) return outcome;
    const spelt = target.renamed(outcome, (label) => (labels.includes(label) ? label : spelling.of(label)));
    if (target.kind !== 'class' || labels.length === 0 || labels.includes(spelt)) return spelt;
    throw failureFor('label-unknown', 'addLabelUnknown', { row: String(row + 1), title, labels: labels.slice(0, 20) });
  };
}

const isEmpty = (error: unknown): error is Failure => error instanceof Failure && error.code === 'data-empty';

/** Returns the file's columns, or else the revisions of an export that has no letters. If it has neither, `empty` is the failure. */
async function inspectAddition(path: string, { source, fields }: ImportChoices, signal: AbortSignal | undefined) {
  const revisions = noRevisions();
  const facts = await sourceFacts(path, source, signal).catch((error: unknown) => {
    if (!isEmpty(error)) throw error;
  });
  if (facts && facts.columns.length > 0) return { found: facts.columns, revisions };
  try {
    const controls = { signal, revisions: revisionObserver(revisions, fields.columns) };
    // The first letter may come after the part of the file that was inspected.
    for await (const record of readRecords(path, readOptionsOf(source), controls))
      return { found: Array.from(record.fields.keys(), (name) => ({ name })), revisions: noRevisions() };
  } catch (error) {
    if (!isEmpty(error)) throw error;
    if (revisions.retractions.length + revisions.links.length === 0) return { found: null, revisions, empty: error };
  }
  return { found: null, revisions };
}

const withoutLetters = {
  rows: [],
  reading: { rows: 0, rowErrors: 0, withoutText: 0, outsideWindow: 0, notes: [] },
  columns: { absentColumns: [], newColumns: [] },
};

/** @throws Failure label-unknown, data-invalid, option-invalid, and those of reading a file. */
export async function readAddition(
  data: HospitalData,
  card: DatasetCard,
  path: string,
  controls: AdditionControls,
  nowMs = Date.now(),
  choices = choicesFor(data.vault, card, controls.join),
) {
  const { signal, openDetector, emptyMeansNone = false } = controls;
  const { vault } = data;
  const { found, revisions, empty } = await inspectAddition(path, choices, signal);
  const names = found?.map(({ name }) => name) ?? [];
  const consentIn = async (fields: ImportChoices['fields']) =>
    await additionConsent(data, card, { path, source: choices.source, fields, columns: names, nowMs }, controls);
  if (found === null) {
    const consent = await consentIn(choices.fields);
    if (empty && !consent.hasDecisions) throw empty;
    return { ...withoutLetters, revisions, consent };
  }
  const ofDecisions = fieldsOfDecisions(names, choices.fields);
  const decided = ofDecisions && (await consentIn(ofDecisions));
  if (decided?.hasDecisions) {
    const reading = { ...withoutLetters.reading, notes: [noteOf('only-decisions')] };
    return { ...withoutLetters, reading, revisions, consent: decided };
  }
  const { fields, ...columns } = columnsIn(names, choices, card);
  const consent = await consentIn(fields);
  // The key exists only in memory, so a file that a killed process leaves is unreadable.
  const [stagingPath, stagingKey] = [join(vault.draftsFolder, 'addition'), randomBytes(32)];
  await rm(stagingPath, { force: true });
  try {
    const { sitePatterns, model, decisions: byClass } = choices.identifiers;
    const options = {
      ...choices,
      personSecret: vault.subkey('person-key'),
      path,
      task: card,
      fields,
      sitePatterns,
      stagingPath,
      stagingKey,
      signal,
      revisions: revisionObserver(revisions, fields.columns),
      keepsUnlabelled: true,
      isEmptyUnknown: !emptyMeansNone,
    };
    const reading = await withDetector(
      model,
      openDetector,
      async (secondDetector) => await readSource({ ...options, secondDetector }),
    );
    expectReadable(reading, card, fields);
    const missed = new MissedIdentifiers(missedWords(vault, card.dataset));
    const decisions = new FindingDecisions({ decisions: byClass, findings: {} }, vault.subkey('findings'), missed);
    const identifierColumns = compareIdentifierColumns(found, card.columns);
    const checkPatient = await patientIdCheck(data, card);
    const spell = labelSpeller(card);
    const rows: IncomingRow[] = [];
    let characters = 0;
    for await (const staged of readStaging(stagingPath, stagingKey)) {
      checkPatient(staged);
      if (decisions.isDropped(staged, singlyDecidedSchema.parse({}))) continue;
      const { first, second, id, place, recency, person, unknown = [] } = staged;
      // An unknown label in a row that is left out must not keep its patient's refusal from being recorded.
      const isLeftOut = consent.leavesOut({ person, sourceRow: staged.row + 1 });
      const redacted = decisions.masked(staged, card.task);
      const outcome = isLeftOut || staged.outcome === unfilled ? unfilled : spell(redacted.outcome, staged.row);
      rows.push({
        row: { ...redacted, outcome, sourceRow: staged.row + 1 },
        original: { first, second },
        identifierColumns,
        id,
        recency,
        place: place && JSON.stringify(place),
        unknown,
      });
      characters += first.length + (second?.length ?? 0);
      if (characters > maxCharacters) throw failureFor('data-invalid', 'addTooLarge');
    }
    const newColumns = columns.newColumns.filter((name) => !consent.reads(name));
    return { rows, reading, columns: { ...columns, newColumns }, revisions, consent };
  } finally {
    await rm(stagingPath, { force: true });
  }
}

/** Refuses what an import would have asked a steward about. */
function expectReadable(reading: ReadingFacts, card: DatasetCard, fields: ImportChoices['fields']): void {
  if (openQuestions(reading.labelValues, fields.labelValues).length > 0)
    throw failureFor('label-unknown', 'addLabelValues');
  if (reading.recordIds && card.identifiers.recordIds === null)
    throw failureFor('data-invalid', 'addIdentifyingIds', { column: card.recordId ?? '' });
  // The language of a few texts is often misjudged. Those that are clearly in another language have been left out.
  if (reading.rows >= 20 && uncoveredLanguages(reading).length > 0) throw failureFor('data-invalid', 'addLanguage');
}
