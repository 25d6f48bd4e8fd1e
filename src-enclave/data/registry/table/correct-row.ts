// Stores a person's value for a row of the table, in every task. The audit log records it first.

import { isDeepStrictEqual } from 'node:util';
import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { DatasetTable, JoinedRow } from './dataset-table.ts';
import { isBlind, type Correction } from '../../../common/schemas/datasets/dataset-table.ts';
import { checkedSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { hasOffsets, responds, supports } from '../../../common/schemas/tasks/index.ts';
import { maskedAs } from '../../identifiers/default-redaction.ts';
import { maskingOfReport } from '../../../common/schemas/datasets/masking.ts';
import type { Span } from '../../../common/schemas/tasks/spans/offsets.ts';
import { cellsSchema, insertCells } from '../row-values.ts';
import { saveForm } from '../reviewed-forms.ts';
import { keepEarlierValue, putOutcome } from './row-history.ts';
import { storeLabels, validLabels } from './store-labels.ts';
import { removeDraft } from './value-drafts.ts';
import { logOnVersion } from '../dataset-log.ts';

/** @throws Failure option-invalid. */
function outcomeFor(card: DatasetCard, text: string, value: string | readonly Span[]): string {
  if (typeof value === 'string' && responds(card.task)) return maskedAs(maskingOfReport(card.identifiers), value);
  const isKnown =
    typeof value !== 'string' && hasOffsets(card.task) && value.every(({ label }) => card.labels.includes(label));
  const quoted = isKnown ? value.map((span) => ({ ...span, text: text.slice(span.start, span.end) })) : null;
  const checked = checkedSpans(JSON.stringify(quoted ?? ''), text);
  if (quoted === null || 'wrong' in checked) throw failureFor('option-invalid', 'labelsInvalid', { title: card.title });
  return JSON.stringify(checked.spans);
}

async function logCorrection(table: DatasetTable): Promise<void> {
  await logOnVersion(table.data.log, table.card, 'label.corrected');
  table.expectCurrent();
}

/** Keeps the prediction that the row showed in its history, if the person has saved another value. */
async function keepOverruled(table: DatasetTable, before: JoinedRow, untilMs: number): Promise<void> {
  if (before.human !== null || before.predicted === null || isBlind(before)) return;
  const values = before.predicted.map(({ value }) => value);
  if (isDeepStrictEqual((await table.joined(before.row)).human, values) || !table.isCurrent()) return;
  keepEarlierValue(table.data.vault, table.card, before.source, { values, by: null, untilMs, isPrediction: true });
}

/** A typed response is redacted like an imported one. @throws Failure option-invalid, form-incomplete, not-permitted, disk-full. */
export async function correctRow(table: DatasetTable, { row, value, by }: Correction, atMs: number): Promise<void> {
  const { card, data } = table;
  const joined = await table.joined(row);
  const { source, human, labels: before } = joined;
  if (typeof value === 'string' || Array.isArray(value)) {
    const outcome = outcomeFor(card, source.first, value);
    await logCorrection(table);
    putOutcome(data.vault, card, source, { outcome, by, atMs });
  } else if ('entries' in value) {
    await saveForm(data, { dataset: card.dataset, version: card.version, row, by, ...value }, atMs, source);
  } else {
    if (!supports(card.task, 'labelling')) throw failureFor('option-invalid', 'labelsInvalid', { title: card.title });
    const labels = validLabels(card, value.labels);
    await logCorrection(table);
    storeLabels(data.vault, card, { ...source, labels: human && before }, { row, labels, by }, atMs);
  }
  removeDraft(data.vault, card, row);
  await keepOverruled(table, joined, atMs);
}

/** The tables that `correctRow` writes to. */
const enteredTables = ['given_label', 'reviewed_label', 'form_draft', 'row_history'] as const;

/** Returns a function that puts back what people have entered in a row at this moment, and logs that as a correction. */
export function restorerOf(table: DatasetTable, row: number): () => Promise<void> {
  const { database } = table.data.vault;
  const where = 'where dataset = ? and version = ? and row = ?';
  const keys = [table.card.dataset, tableVersionOf(table.card), row];
  const kept = enteredTables.map((name) => ({
    name,
    records: database.all(`select * from ${name} ${where}`, keys, cellsSchema),
  }));
  return async () => {
    await logCorrection(table);
    database.transaction(() => {
      for (const { name, records } of kept) {
        database.run(`delete from ${name} ${where}`, keys);
        for (const cells of records) insertCells({ database }, name, cells);
      }
    });
  };
}
