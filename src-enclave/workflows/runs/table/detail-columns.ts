// The columns of an exported table that explain its predictions: `p(LABEL)`, `passage` and `note`, as `cloister predict` names them,
// and the model.

import type { LabelExport } from '../../../common/ipc/label-calls.ts';
import { messagesOf } from '../../../common/i18n/sentence.ts';
import { hasLabelSets, specOf } from '../../../common/schemas/tasks/index.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import {
  predictionDetails,
  tableModelOf,
  type PredictionDetails,
} from '../../../data/registry/table/stored-predictions.ts';
import type { Cell } from '../predict/table-formats.ts';
import { noteText } from '../predict/table-lines.ts';
import { probabilityFromConfidence } from '../../../migrations/predictions.ts';

export type Column = readonly [head: string, cell: (row: JoinedRow) => Cell];

function passageIn({ source }: JoinedRow, passage: PredictionDetails['passage']): string {
  if (passage === undefined) return '';
  const text = source[passage.field] ?? '';
  return text.length === passage.textLength ? text.slice(passage.start, passage.end).replaceAll(/\s+/g, ' ') : '';
}

export function detailColumns(
  table: DatasetTable,
  { language, includesText }: Pick<LabelExport, 'language' | 'includesText'>,
): readonly Column[] {
  const model = table.model();
  if (model === null) return [];
  const { card, data } = table;
  const say = messagesOf('table')[language];
  const { notStored, hidden, model: modelHead } = messagesOf('labelTable')[language];
  const isSingleLabel = specOf(card.task).target.kind === 'class';
  const hasProbabilities = isSingleLabel || hasLabelSets(card.task);
  const labels = hasProbabilities ? (tableModelOf(data.vault, card.dataset)?.labels ?? table.summary().names) : [];
  let current: { readonly row: number; readonly details: PredictionDetails | null } | null = null;
  const detailsOf = ({ row, status }: JoinedRow): PredictionDetails | null => {
    if (status === 'sample') return null;
    if (current?.row !== row) current = { row, details: predictionDetails(data.vault, card, row) };
    return current.details;
  };
  const probabilities = labels.map((label, at): Column => [
    `p(${label})`,
    (row) => detailsOf(row)?.probabilities?.[at] ?? probabilityFromConfidence(row, label, labels) ?? '',
  ]);
  const passage: Column = [say.passage, (row) => passageIn(row, detailsOf(row)?.passage)];
  const name = model.number === undefined ? model.id : `${model.number} (${model.id})`;
  const noteOf = (row: JoinedRow): string => {
    const details = detailsOf(row);
    if (details !== null) return noteText(details.notes, language);
    if (row.status === 'sample') return hidden;
    return row.predicted === null ? '' : notStored;
  };
  return [
    ...probabilities,
    ...(isSingleLabel && includesText ? [passage] : []),
    [say.note, noteOf],
    [modelHead, ({ predicted }) => (predicted === null ? '' : name)],
  ];
}
