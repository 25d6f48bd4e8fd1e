// Registers a further question about a dataset's letters. The new dataset has the usable letters with their redaction, record IDs and sets,
// and reads later files in the same way. The register applies every patient's decision to both (docs/design.md#questions).
//
// A permission is not copied, because a steward signed it for one dataset.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type DatasetCard, type DatasetRow, isSignedOff } from '../../../common/schemas/datasets/dataset.ts';
import { answerProblem, labelKeys, toLabelSchema } from '../../../common/schemas/datasets/labelling.ts';
import { maskingOfReport } from '../../../common/schemas/datasets/masking.ts';
import { type AskedQuestion, hasLetters, type NewQuestion } from '../../../common/schemas/datasets/questions.ts';
import { recordId, slugOf } from '../../../common/schemas/datasets/record-ids.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import type { RowValue } from '../../import/build-content.ts';
import { ContentTally } from '../../import/content-tally.ts';
import { fileOfRow, filesOf } from '../additions/dataset-files.ts';
import { choicesFor, type ImportChoices, keepChoices } from '../additions/import-choices.ts';
import { storeItems } from '../consent/register-store.ts';
import { noteUnstored, unstoredPatients } from '../consent/unstored-patients.ts';
import { withholdValues } from '../consent/withheld-values.ts';
import type { HospitalData } from '../hospital-data.ts';
import type { WorkControls } from '../import-context.ts';
import { registerVersion } from '../labelled-versions.ts';
import { putRowValues, rowValues } from '../row-values.ts';
import type { DatasetTable, JoinedRow } from '../table/dataset-table.ts';
import { writeEditedContent } from '../table/edited-content.ts';
import { columnValues } from './column-values.ts';
import { originOf } from './other-questions.ts';
import { creationAt } from '../card-facts.ts';

type Task = Pick<DatasetCard, 'task' | 'labels' | 'toLabel' | 'form' | 'declaredForm'>;

/** @throws Failure option-invalid, not-permitted. */
function taskOf(source: DatasetCard, question: NewQuestion): Task {
  const { task } = question;
  const none = { task, labels: [], toLabel: undefined, form: undefined, declaredForm: undefined };
  if (!hasLetters(source.task)) throw failureFor('option-invalid', 'askNeedsLetters', { title: source.title });
  if ('form' in question) {
    const { form } = question;
    const hasDates = maskingOfReport(source.identifiers).actions?.['date'] === 'keep';
    if (!hasDates && form.fields.some(({ type }) => type === 'date'))
      throw failureFor('option-invalid', 'askDateField');
    return { ...none, labels: form.fields.map(({ name }) => name), form, declaredForm: form };
  }
  // A postponed sign-off exists only for labels and forms that people enter in the app.
  if (!isSignedOff(source) && ('column' in question || hasOffsets(task)))
    throw failureFor('not-permitted', hasOffsets(task) ? 'askEntitiesNeedSignature' : 'askNeedsSignature', {
      title: source.title,
    });
  if ('column' in question) return none;
  const toLabel = toLabelSchema.parse({
    question: question.title,
    labels: question.labels,
    proposes: source.toLabel?.proposes,
  });
  const problem = answerProblem(hasOffsets(task) ? 'multi-label' : task, false, toLabel);
  if (problem)
    throw failureFor('option-invalid', 'askLabels', { fewest: problem[1]?.fewest ?? 1, most: labelKeys.length });
  return hasOffsets(task) ? { ...none, labels: question.labels } : { ...none, toLabel };
}

/** Returns the choices of the source's import, with the new question's label column in place of its own. */
function choicesOf(data: HospitalData, source: DatasetCard, question: NewQuestion, { toLabel }: Task): ImportChoices {
  const { fields, ...others } = choicesFor(data.vault, source);
  const kept = Object.entries(fields.columns).map(
    ([name, use]) => [name, use === 'answer' ? 'leave-out' : use] as const,
  );
  const columns = Object.fromEntries('column' in question ? [...kept, [question.column, 'answer'] as const] : kept);
  return { ...others, fields: { columns, recordId: fields.recordId, notConsent: fields.notConsent, toLabel } };
}

/** Writes one version for each file, so that a wrong file can still be removed from every question. */
async function writeVersions(table: DatasetTable, base: DatasetCard, outcomes: ReadonlyMap<number, string>) {
  const { card: source, data } = table;
  const files = filesOf(data, source);
  const letters: JoinedRow[] = [];
  for await (const letter of table.rows()) letters.push(letter);
  const byFile = Map.groupBy(letters, (letter) => fileOfRow(files, letter.source) ?? files[0]);
  const filled = files.filter((file) => byFile.has(file));
  const lettersOf = { ...originOf(data, source), fileTimes: filled.map(({ atMs }) => atMs) };
  const tally = new ContentTally(base.task, base.labels);
  const people = new Set<string>();
  const cards: DatasetCard[] = [];
  for (const [at, file] of filled.entries()) {
    const version = at + 1;
    const before = cards.at(-1) ?? { ...base, lettersOf, source: { ...base.source, fileName: file.fileName } };
    const counts = { ...before.rows };
    const rows = (byFile.get(file) ?? []).map(({ source: { row, ...letter }, sourceRow }): DatasetRow => ({
      ...letter,
      outcome: outcomes.get(row) ?? unfilled,
      sourceRow: sourceRow ?? undefined,
      addedIn: version === 1 ? undefined : version,
      file: undefined,
    }));
    for (const row of rows) {
      counts[row.part]++;
      tally.add(row);
      if (row.person !== null) people.add(row.person);
    }
    const addition = { of: 1, version, fileName: file.fileName, added: rows.length, changed: 0 };
    cards.push({
      ...before,
      ...tally.describe(people.size, source.statistics.lengths, before.labels),
      ...(await writeEditedContent(data.vault.content, before, new Map(), rows)),
      version,
      rows: counts,
      ...(version > 1 && { table: 1, addition }),
    });
  }
  return { cards, letters: filled.flatMap((file) => byFile.get(file) ?? []) };
}

/** Copies what decides how later files are matched, redacted and read for consent. Call it inside a transaction. */
function copyRecords(
  { card: source, data: { vault } }: DatasetTable,
  card: DatasetCard,
  letters: readonly JoinedRow[],
): void {
  for (const name of ['row_id', 'row_place', 'deleted_id'] as const) {
    const known = rowValues(vault, name, source);
    const values = letters.flatMap(({ row, source: { person, stored = null } }, at): RowValue[] => {
      const value = known.get(row);
      return value === undefined ? [] : [[at, value, person, stored]];
    });
    putRowValues(vault, name, card, values);
  }
  for (const sql of [
    'insert into consent_reading select ?, at_ms, kept from consent_reading where dataset = ?',
    'insert into id_widths select ?, widths from id_widths where dataset = ?',
    'insert into missed_words select ?, words, null from missed_words where dataset = ?',
    `insert or ignore into letter_state select ?, resource, kind, file, recency from letter_state as state where dataset = ?
       and file not in (select file from removed_file where dataset = state.dataset)`,
  ])
    vault.database.run(sql, [card.dataset, source.dataset]);
  storeItems(vault, [{ kind: 'question', dataset: card.dataset, of: source.dataset }]);
}

/** Nothing is registered if it fails. @throws Failure option-invalid, not-permitted, data-empty, disk-full, and those of `columnValues`. */
export async function askQuestion(
  table: DatasetTable,
  question: NewQuestion,
  { path, ...controls }: WorkControls & { readonly path: string | undefined },
  atMs: number,
): Promise<AskedQuestion> {
  const { card: source, data } = table;
  const { vault, datasets } = data;
  const { title } = question;
  const known = datasets.names().map((id) => ({ id, ...datasets.version(id, null) }));
  if (known.some(({ card, state }) => state !== 'removed' && card.title === title))
    throw failureFor('dataset-exists', 'askTitleTaken', { title });
  const task = taskOf(source, question);
  const choices = choicesOf(data, source, question, task);
  if ('column' in question && path === undefined) throw failureFor('import-missing', 'importMissing');
  const { outcomes, notStored } =
    'column' in question && path !== undefined
      ? await columnValues(data, source, { ...controls, ...question, path, choices }, atMs)
      : { outcomes: new Map<number, string>(), notStored: 0 };
  const names = new Set([...source.columns.map(({ name }) => name), ...Object.keys(choices.fields.columns)]);
  const base: DatasetCard = {
    ...source,
    ...task,
    dataset: recordId(slugOf(title).slice(0, 56) || 'question', known),
    title,
    description: '',
    ...creationAt(atMs),
    columns: [...names].map((name) => ({ name, use: choices.fields.columns[name] ?? 'leave-out' })),
    identifiers: { ...source.identifiers, valuesRemoved: task.form && 0 },
    rows: { train: 0, validation: 0, test: 0 },
    segments: [],
    reviewed: undefined,
    addition: undefined,
    table: undefined,
    isModelLabelled: undefined,
  };
  const { cards, letters } = await writeVersions(table, base, outcomes);
  const [first, ...later] = cards;
  if (first === undefined) throw failureFor('data-empty', 'noRowsLeft', { title: source.title });
  const gate = datasets.consent.gateOf(source.dataset);
  const refusers = [...(await datasets.marks.of(source))].filter((mark) => !gate.permits(mark));
  const event = { action: 'dataset.imported', counts: { letters: letters.length } } as const;
  await registerVersion(
    data,
    first,
    event,
    () => table.expectCurrent(),
    () => {
      for (const card of later) datasets.register(card, 'ready');
      keepChoices(vault, first.dataset, choices);
      noteUnstored(vault, first, [...refusers, ...unstoredPatients(vault, source)]);
      copyRecords(table, first, letters);
    },
  ).catch(async (error: unknown) => {
    await datasets.eraseRemoved(later.at(-1));
    throw error;
  });
  await datasets.marks.of(later.at(-1) ?? first);
  await withholdValues(data);
  const withValue = letters.filter(({ row }) => outcomes.has(row)).length;
  return { dataset: first.dataset, rows: letters.length, withValue, notStored };
}
