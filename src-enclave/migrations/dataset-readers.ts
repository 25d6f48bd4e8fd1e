// Lists the known reader bugs that may affect a stored dataset, based on its reader version, source format, task and labels.
// Signed rows are never changed and the source is not kept, so only a new import can fix them.

import { fragmentKind, isValueWord, joinedLabels } from '../data/rows/label-shapes.ts';
import type { DatasetCard } from '../common/schemas/datasets/dataset.ts';
import { hasLabelSets, hasOffsets, hasTarget, isGenerative } from '../common/schemas/tasks/index.ts';
import { type DataNote, type NoteCode, noteOf } from '../common/i18n/note-messages.ts';
import type { SourceKind } from '../common/schemas/datasets/source-kinds.ts';

/** The parts of a card that the conditions use. A process that trains receives no `columns` and no `statistics`. */
type Card = Pick<DatasetCard, 'source' | 'task' | 'labels'> &
  Partial<Pick<DatasetCard, 'labelled' | 'toLabel' | 'columns' | 'statistics' | 'form'>>;

type Fault = {
  readonly code: NoteCode;
  /** The first `readersVersion` that does not have this bug. */
  readonly fixedInVersion: number;
  readonly kinds: readonly SourceKind[];
  /** Narrows the fault to the datasets that it can have affected. */
  readonly applies?: (card: Card) => boolean;
};

const tables = ['csv', 'json-lines', 'parquet', 'workbook', 'omop', 'table-folder'] as const;

/** A folder of letters can get its labels from a table among them. */
const labelled = [...tables, 'text-folder', 'fhir-ndjson'] as const;

const hasResponses = ({ task }: Card): boolean => isGenerative(task) && hasTarget(task);
const hasSpans = ({ task }: Card): boolean => hasOffsets(task);
/** Labels that people gave in Cloister have not passed through a reader. */
const readLabels = (card: Card): readonly string[] => ((card.labelled ?? card.toLabel) ? [] : card.labels);

function hasValuesAsLabels(card: Card): boolean {
  const labels = hasLabelSets(card.task) ? readLabels(card) : [];
  const areClassNumbers = labels.length > 5 && labels.every((label) => /^\d+$/.test(label));
  const isValue = (label: string): boolean =>
    isValueWord(label) || /^(?:\d(?:[.,]0*)?|u|unknown|uncertain|[01]\.?(?: [01]\.?)+)$/i.test(label);
  return !areClassNumbers && labels.some(isValue);
}

function hasPiecesOfLists(card: Card): boolean {
  const labels = readLabels(card);
  if (labels.some((label) => fragmentKind(label) === 'syntax' || /\S#\S|^(?:c|list|array)\(|^np\./.test(label)))
    return true;
  return hasLabelSets(card.task) && joinedLabels(labels).some(({ by }) => by !== '');
}

/** Earlier readers merged 250, 250.0 and 250.00, and read the JSON number 401.10 as 401.1. */
function hasDecimalCodes(card: Card): boolean {
  const has = (pattern: RegExp): boolean => readLabels(card).some((label) => pattern.test(label));
  const mayBeJson = card.source.kind === 'json-lines' || card.source.kind === 'table-folder';
  return (
    has(/^\d{2,3}[.,]0+$/) || (has(/^\d{2,3}$/) && has(/^[A-Z]?\d{2,3}\.\d+$/)) || (mayBeJson && has(/^\d{2,3}\.\d$/))
  );
}

/** True for a multi-label dataset whose counts suggest that no row has several labels. */
function hasSingleChoices(card: Card): boolean {
  if (!hasLabelSets(card.task) || readLabels(card).length === 0 || card.statistics === undefined) return false;
  return card.statistics.labels.reduce((sum, { rows }) => sum + (rows ?? 0), 0) <= card.source.rows;
}

/** doccano's exports have the column `Comments`. */
const mayHaveAnnotators = (card: Card): boolean =>
  hasSpans(card) || card.columns?.some(({ name }) => name === 'Comments') === true;

const hasNumbersOrDates = ({ form }: Card): boolean =>
  form?.fields.some(({ type }) => type === 'number' || type === 'date') === true;

const hasFormsInEvents = ({ form, columns = [] }: Card): boolean =>
  form !== undefined && columns.some(({ name }) => name === 'redcap_event_name' || name === 'Event Name');

const hasOnlyPlus = ({ form }: Card): boolean =>
  form?.fields.some((field) => field.type === 'category' && field.options.every(({ label }) => label.endsWith('+'))) ===
  true;

const faults: readonly Fault[] = [
  { code: 'misread-documents', fixedInVersion: 2, kinds: ['text-folder', 'fhir-ndjson'] },
  { code: 'misread-attachments', fixedInVersion: 2, kinds: ['fhir-ndjson'] },
  { code: 'misread-hidden-rows', fixedInVersion: 2, kinds: ['workbook', 'table-folder'] },
  { code: 'misread-cells', fixedInVersion: 2, kinds: ['workbook', 'table-folder'] },
  { code: 'misread-numbers', fixedInVersion: 2, kinds: ['json-lines', 'parquet', 'table-folder'] },
  { code: 'misread-markup', fixedInVersion: 2, kinds: [...tables, 'text-folder', 'fhir-ndjson'] },
  { code: 'misread-exports', fixedInVersion: 2, kinds: tables },
  { code: 'misread-label-values', fixedInVersion: 3, kinds: labelled, applies: hasValuesAsLabels },
  { code: 'misread-label-lists', fixedInVersion: 3, kinds: labelled, applies: hasPiecesOfLists },
  { code: 'misread-codes', fixedInVersion: 3, kinds: labelled, applies: hasDecimalCodes },
  { code: 'misread-choices', fixedInVersion: 3, kinds: ['json-lines'], applies: hasSingleChoices },
  { code: 'misread-conll', fixedInVersion: 3, kinds: ['conll', 'table-folder'], applies: hasSpans },
  { code: 'misread-annotators', fixedInVersion: 3, kinds: ['table-folder', 'text-folder'], applies: mayHaveAnnotators },
  { code: 'misread-offsets', fixedInVersion: 3, kinds: labelled, applies: hasSpans },
  { code: 'misread-ratings', fixedInVersion: 3, kinds: tables, applies: hasResponses },
  { code: 'misread-responses', fixedInVersion: 3, kinds: tables, applies: hasResponses },
  { code: 'misread-parts', fixedInVersion: 3, kinds: ['omop'] },
  { code: 'misread-embedded', fixedInVersion: 3, kinds: ['fhir-ndjson', 'text-folder'] },
  { code: 'misread-form-values', fixedInVersion: 4, kinds: labelled, applies: hasNumbersOrDates },
  { code: 'misread-form-events', fixedInVersion: 5, kinds: tables, applies: hasFormsInEvents },
  { code: 'misread-form-signs', fixedInVersion: 5, kinds: labelled, applies: hasOnlyPlus },
];

/** Returns a note for each known bug that may affect the dataset, or an empty list. */
export function misreadingsOf(card: Card): DataNote[] {
  const { kind, readers = 1 } = card.source;
  return faults
    .filter(({ fixedInVersion, kinds }) => readers < fixedInVersion && kinds.some((one) => one === kind))
    .filter(({ applies }) => applies?.(card) ?? true)
    .map(({ code }) => noteOf(code));
}

/** Returns a single warning for anyone who trains or tests on an affected dataset, or an empty list. */
export function misreadWarning(card: Card & Pick<DatasetCard, 'dataset'>): readonly DataNote[] {
  return misreadingsOf(card).length === 0 ? [] : [noteOf('misread', { dataset: card.dataset })];
}
