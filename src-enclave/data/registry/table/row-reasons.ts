// Collects what a reviewer sees of a row's prediction apart from its value: the passages, the probabilities and the warnings.

import { isBlind, type Reasons } from '../../../common/schemas/datasets/dataset-table.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import type { DatasetTable, JoinedRow } from './dataset-table.ts';
import { predictedSpans } from '../../../migrations/predictions.ts';
import { predictionDetails, tableModelOf } from './stored-predictions.ts';

/** A model can have thousands of labels. */
const maxProbabilities = 40;

export function reasonsFor({ card, data: { vault } }: DatasetTable, row: JoinedRow): Reasons {
  const { source, predicted } = row;
  const details = isBlind(row) ? null : predictionDetails(vault, card, row.row);
  // The details of a model that is no longer in use stay stored, but its values are not shown.
  if (isBlind(row) || predicted === null)
    return { notes: details?.notes.filter((note) => note === 'empty' || note === 'too-long') ?? [] };
  const { notes = [], passage, passages = [], form, checked, spans, probabilities } = details ?? {};
  const own = passage ? [{ ...passage, label: String(predicted[0]?.value) }] : [];
  const labels = tableModelOf(vault, card.dataset)?.labels ?? [];
  return {
    notes,
    checked,
    probabilities: probabilities
      ?.map((probability, at) => ({ label: labels[at] ?? '', probability }))
      .sort((a, b) => b.probability - a.probability)
      .slice(0, maxProbabilities),
    // Offsets no longer apply after a steward has redacted the text further, and marking a whole text explains nothing.
    passages: [...passages, ...own].filter(
      ({ field, start, end, textLength }) =>
        source[field]?.length === textLength && end - start < source[field].trim().length,
    ),
    fields: form?.fields.map((one) => (form.textLength === source.first.length ? one : { ...one, quote: null })),
    spans: hasOffsets(card.task) ? predictedSpans(card, source.first, String(predicted[0]?.value), spans) : undefined,
  };
}
