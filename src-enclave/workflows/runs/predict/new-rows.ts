// Streams the rows of a file of new texts in bounded memory. Before any prediction is made, a first pass checks that the whole file is
// readable and measures its size and content.

import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { matchLabels } from '../../../data/rows/match-labels.ts';
import { PlausibilityCheck } from '../../../data/rows/plausibility.ts';
import { readRecords } from '../../../data/readers/read-records.ts';
import { placeOf } from '../../../data/readers/clinical/redcap-rows.ts';
import type { ReadControls, ReadOptions } from '../../../data/readers/source-types.ts';
import { ColumnFinder } from '../../../data/rows/task-rows.ts';
import { labelOf, LabelSpelling } from '../../../common/schemas/datasets/label-spelling.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import type { PredictionRequest } from '../../../common/schemas/results/predictions.ts';
import type { HiddenRows } from '../../../common/schemas/datasets/source-kinds.ts';
import type { Masking } from '../../../common/schemas/datasets/masking.ts';
import type { ModelFacts } from '../../../common/schemas/results/tried-models.ts';
import { hasOffsets, specOf, hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import type { Case } from '../../../ml/tasks/task-kind.ts';
import { multiLabel } from '../../../common/schemas/tasks/multi-label/index.ts';
import { classInCell } from '../../../common/schemas/tasks/multi-label/label-lists.ts';
import { readLabelSets } from '../../../data/rows/label-sets.ts';
import { LanguageSample } from '../../../data/identifiers/language-sample.ts';
import { expectRedactable } from '../../../data/rows/plain/redactable.ts';
import { leftOutNotes } from '../../../common/i18n/left-out-messages.ts';
import type { ScreenedFile } from '../../../data/rows/plain/screen-file.ts';
import { redactsOwnIdentifiers } from '../../../data/identifiers/identifier-class.ts';
import { identifiersToRedact } from '../../../data/readers/own-identifiers.ts';
import { screenPatients, type FileControls, type PatientChoices } from '../plain-file.ts';
import { patientCases } from './patient-cases.ts';
import type { NewCase } from './predict-texts.ts';

export type NewSource = Pick<PredictionRequest, 'reading' | 'columns'> & {
  readonly path: string;
  readonly reading: { readonly hiddenRows?: HiddenRows | null; readonly fileColumn?: string };
  /** True to record where each row comes from, for merging a patient's letters. */
  readonly hasOrigins?: boolean;
  readonly answers?: PatientAnswers | undefined;
  readonly screened?: ScreenedPatients;
};

type PatientAnswers = Pick<PatientChoices, 'consentColumn' | 'consentValues' | 'notConsent' | 'idKind'> & {
  readonly person?: string | null;
};

type ScreenedPatients = Pick<ScreenedFile, 'isRefused' | 'refusedRows'> & {
  /** The rows of patients who have refused according to this computer's register. */
  readonly withdrawn: ReadonlySet<number>;
  /** The column with the patient ID. */
  readonly person: string | null;
};

type RowModel = Pick<ModelFacts, 'task' | 'labels' | 'patientLevel'> & { readonly masking?: Masking | null };

export const nameOf = ({ path }: NewSource): string => basename(path);

/** A letter's file in a folder, and the cells that give its REDCap event and instance. */
type Origin = { readonly file: string | undefined; readonly place: ReadonlyMap<string, string> };

export type NewRow = NewCase & {
  /** The row number, counted from 1 below the header. Unreadable rows are counted too. */
  readonly row: number;
  readonly id: string | null;
  /** The true label as it is written in the file. Null if no label column was named. */
  readonly truth: string | null;
  readonly origin?: Origin;
  /** For a patient's joined notes, the row that each part of the text comes from. */
  readonly partRows?: readonly number[];
};

export const charactersOf = ({ text, pair }: Case): number => text.length + (pair?.length ?? 0);

/**
 * @param notes Receives the notes about true labels that were matched to the model's.
 * @throws Failure option-invalid if a column is missing, label-unknown, and as `readRecords` does.
 */
export function newRows(
  source: NewSource,
  model: RowModel,
  controls: ReadControls,
  notes: DataNote[] = [],
): AsyncIterable<NewRow> {
  const rows = fileRows(source, model, controls);
  const hasCodes = hasLabelSets(model.task) && source.columns.label !== null;
  const named = hasCodes ? withModelCodes(rows, nameOf(source), model.labels, notes) : rows;
  if (!model.patientLevel) return named;
  if (source.columns.id === null) throw failureFor('option-invalid', 'patientColumnNeeded');
  const { target } = specOf(model.task);
  const spell = (label: string): string => model.labels[labelIn(label, model.labels) ?? -1] ?? label;
  return patientCases(named, nameOf(source), (truth) => target.renamed(target.read(truth), spell));
}

/** Writes E119 as the model's E11.9. A row with such a code would otherwise count as a negative for it. */
async function* withModelCodes(
  rows: AsyncIterable<NewRow>,
  source: string,
  expected: readonly string[],
  notes: DataNote[],
): AsyncGenerator<NewRow, void, void> {
  const spelling = new LabelSpelling(expected);
  const seen = new Map<string, { rows: number; readonly name: string }>();
  const rename = (label: string): string => {
    const code = seen.get(label) ?? { rows: 0, name: spelling.similarTo([label])[0]?.match ?? label };
    code.rows++;
    seen.set(label, code);
    return code.name;
  };
  for await (const row of rows) yield row.truth ? { ...row, truth: multiLabel.target.renamed(row.truth, rename) } : row;
  const rowsWith = (label: string): number => seen.get(label)?.rows ?? 0;
  const found = [...seen.keys()];
  notes.push(...matchLabels({ source, found, expected, labelOf: undefined, dropsOthers: true, rowsWith }).notes);
}

const readOptionsOf = ({ encoding, sheet, hiddenRows, fileColumn }: NewSource['reading']): ReadOptions => ({
  encoding: encoding ?? undefined,
  sheet: sheet ?? undefined,
  hiddenRows: hiddenRows ?? undefined,
  fileColumn,
  isToAnswer: true,
});

/**
 * Finds the rows that the file's own decisions or this computer's register forbid.
 * @param isIdOfPatient True if the ID column identifies the patient and not the row.
 * @throws Failure as `screenPatients` does.
 */
export async function screenSource(
  source: NewSource,
  isIdOfPatient: boolean,
  controls: FileControls,
): Promise<ScreenedPatients> {
  const { text, pair, id, label } = source.columns;
  const columns = { text, pair: pair ?? undefined, label: label ?? undefined };
  const named = source.answers?.person ?? (isIdOfPatient ? id : null);
  const file = { ...columns, person: named ?? undefined, path: source.path, reading: readOptionsOf(source.reading) };
  // No split depends on the patient column, so the user need not choose among several.
  const found = await screenPatients(file, { ...source.answers, withoutPerson: true }, controls);
  return { ...found, withdrawn: new Set(found.withdrawn), person: named ?? found.recognised?.name ?? null };
}

async function* fileRows(
  { path, reading, columns, hasOrigins = false, screened }: NewSource,
  { task, labels, masking }: RowModel,
  controls: ReadControls,
): AsyncGenerator<NewRow, void, void> {
  const person = screened?.person ?? null;
  const named = [...Object.values(columns), person].filter((name) => name !== null);
  const finder = new ColumnFinder(basename(path), named);
  const options: ReadOptions = {
    ...readOptionsOf(reading),
    skips: screened && ((record, row) => screened.isRefused(record, row) || screened.withdrawn.has(row)),
    listsIdentifiers: redactsOwnIdentifiers(masking),
    named,
    isVerbatim: hasOffsets(task),
    codes: columns.label === null || hasOffsets(task) ? [] : [columns.label],
  };
  const { text, pair, id, label } = columns;
  const records =
    label !== null && hasLabelSets(task)
      ? readLabelSets(path, options, controls, { name: label, columns: [label], names: labels, known: labels }, [])
      : readRecords(path, options, controls);
  const isFolder = hasOrigins && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  let hasRows = false;
  for await (const { fields, row, identifiers } of records) {
    hasRows = true;
    const cell = (name: string | null): string | null =>
      name === null ? null : (fields.get(finder.find(name, fields)) ?? '');
    const cells = { row: row + 1, id: cell(id), text: cell(text) ?? '', pair: cell(pair), truth: cell(label) };
    const patientId = cell(person)?.trim() ?? '';
    const learned = [text, pair, label].map((name) => name && finder.found(name));
    const read = {
      ...cells,
      own: options.listsIdentifiers ? identifiersToRedact(identifiers, learned, patientId) : [],
    };
    if (finder.hasSearchedLong) await finder.end();
    const file = isFolder ? fields.get('file') : undefined;
    yield hasOrigins ? { ...read, origin: { file, place: placeOf(fields) } } : read;
  }
  if (hasRows) await finder.end();
}

/**
 * Returns the index of the label in a cell, ignoring case. Returns -1 if the model does not know the label, and null if the cell is empty.
 */
export function labelIn(cell: string, labels: readonly string[]): number | null {
  const label = labels.includes(labelOf(cell)) ? labelOf(cell) : classInCell(cell);
  if (label === '') return null;
  return labels.indexOf(labels.includes(label) ? label : new LabelSpelling(labels).of(label));
}

/** Decides whether a column holds true labels, which is the case if most of its non-empty cells name a label that the model knows. */
export class LabelVotes {
  readonly #model: RowModel;
  #lead = 0;

  constructor(model: RowModel) {
    this.#model = model;
  }

  add(cell: string): void {
    const { target } = specOf(this.#model.task);
    for (const name of target.labelsIn(target.read(cell))) {
      const label = labelIn(name, this.#model.labels);
      // A multi-label model may know only some of a hospital's codes, so unknown labels do not count against the column.
      if (label !== null) this.#lead += label !== -1 ? 1 : hasLabelSets(this.#model.task) ? 0 : -1;
    }
  }

  get areKnown(): boolean {
    return this.#lead > 0;
  }
}

export type Survey = {
  readonly rows: number;
  readonly characters: number;
  /** The hash of the cells in the columns that are used. */
  readonly sha256: string;
  readonly notes: readonly DataNote[];
  readonly firstWithoutId: number | null;
  /** The origin of each row that has one, by its number. */
  readonly origins: ReadonlyMap<number, Origin>;
};

/** Reads the whole file once to count and hash its rows. @throws Failure data-empty, label-unknown, and as `newRows` does. */
export async function surveyRows(source: NewSource, model: RowModel, controls: ReadControls): Promise<Survey> {
  const hash = createHash('sha256');
  const votes = new LabelVotes(model);
  const check = new PlausibilityCheck(model.task);
  const notes: DataNote[] = [];
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.sourceNotes, ...summary.notes);
  let [rows, characters, hasText] = [0, 0, false];
  let firstWithoutId: number | null = null;
  let joinedRows = 0;
  const origins = new Map<number, Origin>();
  const { text, label } = source.columns;
  const languages = new LanguageSample();
  for await (const { origin, own: _own, ...row } of newRows(source, model, { ...controls, onFinish }, notes)) {
    if (origin && (origin.file !== undefined || origin.place.size > 0)) origins.set(row.row, origin);
    hash.update(JSON.stringify(row));
    votes.add(row.truth ?? '');
    if (row.text.trim() !== '') check.add({ first: row.text, second: row.pair, outcome: '' });
    if (row.text.trim() !== '') languages.add(row.text);
    if (!row.id?.trim()) firstWithoutId ??= row.row;
    rows += 1;
    if (row.partRows) joinedRows += new Set(row.partRows).size;
    characters += charactersOf(row);
    hasText ||= row.text.trim() !== '';
  }
  const [refused, withdrawn] = [source.screened?.refusedRows.size ?? 0, source.screened?.withdrawn.size ?? 0];
  if (!hasText && refused + withdrawn > 0) throw failureFor('data-empty', 'allRefused', { name: nameOf(source) });
  if (!hasText) throw failureFor('data-empty', 'textColumnEmpty', { column: text, name: nameOf(source) });
  if (label !== null && !votes.areKnown)
    throw failureFor('label-unknown', 'otherLabels', {
      column: label,
      labels: model.labels.slice(0, 10).join(', ') || sentence('failures.adapterWithoutLabels'),
    });
  if (model.masking) await expectRedactable(languages, source.path);
  notes.push(...(await check.notes()), ...leftOutNotes({ refused, withdrawn }));
  if (model.patientLevel) notes.push(noteOf('notes-joined', { rows: joinedRows, patients: rows }));
  return { rows, characters, sha256: hash.digest('hex'), notes, firstWithoutId, origins };
}
