// Defines the columns and lines of the table of predictions. Every input row gets a line, even if it has no prediction. In entity
// recognition, each span gets a line, and with patient-level labels, each patient does.

import type { PredictedColumns } from '../../../common/schemas/results/predictions.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import type { ModelFacts } from '../../../common/schemas/results/tried-models.ts';
import { hasOffsets, hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import type { PredictionDetails } from '../../../data/registry/table/stored-predictions.ts';
import { spanCells } from './span-lines.ts';
import type { NewRow } from './new-rows.ts';
import type { Prediction } from './predict-texts.ts';
import type { Cell } from './table-formats.ts';
import { labelsCell, trueLabels } from './label-lines.ts';
import { sayRowNotes } from '../../../common/i18n/row-note-messages.ts';
import { messagesOf } from '../../../common/i18n/sentence.ts';
import { fieldCells, filledValues, formHeads } from '../fields/form-lines.ts';
import { letterLine, type PatientOptions } from '../fields/patient-table.ts';
import { notesOfPassage, withVisibleBoundaries } from '../../../common/schemas/datasets/patient-notes.ts';
import { writtenMessages } from '../../../common/i18n/generation-messages.ts';

const words = messagesOf('table');
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** Returns the unsupported words with their reasons, or an empty string if there are none. */
function unsupportedWords(said: Prediction, language: ResultLanguage): string {
  if (said.kind !== 'written') return '';
  const { reasons } = writtenMessages[language];
  const marks = said.checked?.unsupported ?? [];
  return marks.map(({ kind, start, end }) => `${oneLine(said.answer.slice(start, end))} (${reasons[kind]})`).join(', ');
}

/** Returns one line for each statement, with the passage of the input that it most resembles. */
function sourceLines(said: Prediction, language: ResultLanguage): string {
  if (said.kind !== 'written' || said.checked === undefined) return '';
  return said.checked.statements
    .map(({ start, end, source }) => `${said.answer.slice(start, end)} ← ${source ?? words[language].noSource}`)
    .map(oneLine)
    .join('\n');
}

type Column = readonly [head: string, cell: (row: NewRow, prediction: Prediction) => Cell];

type Table = {
  readonly heads: readonly string[];
  readonly linesOf: (row: NewRow, prediction: Prediction) => readonly (readonly Cell[])[];
};

const valuesOf = (said: Prediction) => (said.kind === 'fields' ? filledValues(said.fields, said.read) : []);

type Notes = PredictionDetails['notes'];

/** Returns why a row has no prediction, or why its prediction needs care. */
export function notesOn(prediction: Prediction): Notes {
  if (!('read' in prediction)) return [prediction.kind];
  const { isTruncated, unlikeTraining, isUnredactable } = prediction.read;
  const isEmpty = prediction.kind === 'spans' && prediction.spans.length === 0;
  const first: Notes = isTruncated ? ['truncated'] : isEmpty ? ['noSpan'] : [];
  const { unfinished, isRedrafted, checked } = prediction.kind === 'written' ? prediction : {};
  const last: Notes = checked?.unsupported.length ? ['unsupported'] : [];
  const drafted: Notes = isRedrafted ? ['redrafted'] : [];
  const withheld: Notes = isUnredactable ? ['unredactable'] : [];
  return [...first, unfinished, ...drafted, unlikeTraining, ...withheld, ...last].filter((note) => note !== undefined);
}

export const noteText = (notes: Notes, language: ResultLanguage): string => sayRowNotes(notes, language).join(' / ');

function predictionTable(model: ModelFacts, given: PredictedColumns, language: ResultLanguage): Table {
  const columns = tableColumns(model, given, language);
  const cellsOf = (some: readonly Column[], row: NewRow, said: Prediction) => some.map(([, cell]) => cell(row, said));
  const headsOf = (some: readonly Column[]) => some.map(([head]) => head);
  const [first, last] = [columns.slice(0, given.id === null ? 1 : 2), columns.slice(-1)];
  const { form } = model;
  if (form !== undefined)
    return {
      heads: [...headsOf(first), ...formHeads(form, language).flat(), ...headsOf(last)],
      linesOf: (row, said) => {
        const values = valuesOf(said);
        const own = form.fields.flatMap((_, at) => fieldCells(values[at], language));
        return [[...cellsOf(first, row, said), ...own, ...cellsOf(last, row, said)]];
      },
    };
  if (!hasOffsets(model.task))
    return { heads: headsOf(columns), linesOf: (row, said) => [cellsOf(columns, row, said)] };
  const say = words[language];
  const own = [...Object.values(say.span), ...(given.label === null ? [] : [say.truth])];
  return {
    heads: [...headsOf(first), ...own, ...headsOf(last)],
    linesOf: (row, said) => {
      const [spans, [note]] = [spanCells(row, said), cellsOf(last, row, said)];
      const line = (cells: readonly Cell[], remark: Cell) => [
        ...cellsOf(first, row, said),
        ...own.map((_, at) => cells[at] ?? ''),
        remark,
      ];
      return spans.length === 0 ? [line([], note || say.noSpan)] : spans.map((cells) => line(cells, note ?? ''));
    },
  };
}

export type TableOptions = {
  readonly columns: PredictedColumns;
  readonly language: ResultLanguage;
  /** True to say what a test run's predictions may be used for. This is on every line, so that it survives filtering. */
  readonly isTestRun?: boolean;
  /** Set to merge the forms of each patient's texts into one row. */
  readonly patients?: PatientOptions | null;
  /** True to add a column with the source of each generated statement. */
  readonly hasSources?: boolean;
};

export function tableFor(
  model: ModelFacts,
  { columns, language, isTestRun = false, patients, hasSources = false }: TableOptions,
): Table {
  if (patients) return { heads: [], linesOf: (row, said) => [letterLine(row, valuesOf(said))] };
  const say = words[language];
  const { heads, linesOf } = predictionTable(model, columns, language);
  const added: Column[] = [];
  if (hasSources) added.push([say.sources, (_, said) => sourceLines(said, language)]);
  if (isTestRun) added.push([say.use, () => say.testRun]);
  return {
    heads: [...heads, ...added.map(([head]) => head)],
    linesOf: (row, said) => linesOf(row, said).map((cells) => [...cells, ...added.map(([, cell]) => cell(row, said))]),
  };
}

function tableColumns(
  { task, labels, patientLevel }: ModelFacts,
  { id, label }: PredictedColumns,
  language: ResultLanguage,
): readonly Column[] {
  const say = words[language];
  const given: Column[1] = (_, said) =>
    said.kind === 'label'
      ? (labels[said.label] ?? '')
      : said.kind === 'labels'
        ? labelsCell(said.labels.map((one) => labels[one]))
        : '';
  const probabilities = labels.map((name, index): Column => [
    `p(${name})`,
    (_, said) => ('probabilities' in said ? Number(said.probabilities[index]?.toFixed(6)) : ''),
  ]);
  const shown = (text: string): string => (patientLevel ? withVisibleBoundaries(text) : text);
  const passage: Column = [
    say.passage,
    (_, said) => (said.kind === 'label' ? shown(said.passage.text).replaceAll(/\s+/g, ' ') : ''),
  ];
  const passageRows: Column = [
    say.passageRows,
    ({ partRows = [] }, said) =>
      said.kind === 'label' ? notesOfPassage(said.read.text, said.passage, partRows).join('; ') : '',
  ];
  const evidence = patientLevel ? [passage, passageRows] : [passage];
  const answers: readonly Column[] =
    labels.length === 0
      ? [[say.answer, (_, prediction) => (prediction.kind === 'written' ? prediction.answer : '')]]
      : [[say.label, given], ...probabilities, ...(hasLabelSets(task) ? [] : evidence)];
  const ids: readonly Column[] = id === null ? [] : [[say.id, (row) => row.id ?? '']];
  const truths: readonly Column[] =
    label === null
      ? []
      : [[say.truth, (row) => (hasLabelSets(task) ? labelsCell(trueLabels(row)) : (row.truth ?? ''))]];
  return [
    [say.row, ({ row }) => row],
    ...ids,
    ...answers,
    ...truths,
    // The note on unsupported words comes last, so they follow it.
    [
      say.note,
      (_, said) => [noteText(notesOn(said), language), unsupportedWords(said, language)].filter(Boolean).join(': '),
    ],
  ];
}
