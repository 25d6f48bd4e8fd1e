// Reads the labels of a new question from a column of a file that has the stored letters. It stores nothing.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { ValueColumn } from '../../../common/schemas/datasets/questions.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { hasLabelSets, specOf, type Task } from '../../../common/schemas/tasks/index.ts';
import { findColumn } from '../../readers/column-names.ts';
import { isIdentifierColumn } from '../../readers/own-identifiers.ts';
import { choicesFor, type ImportChoices } from '../additions/import-choices.ts';
import { LetterVersions } from '../additions/letter-versions.ts';
import { matchAddition, sameTextTest } from '../additions/match-addition.ts';
import { MergedPatients } from '../additions/merged-patients.ts';
import { type AdditionControls, readAddition } from '../additions/read-addition.ts';
import { removedRowsOf } from '../additions/table-lineage.ts';
import { keptConsent } from '../consent-sources/kept-consent.ts';
import { namesIn } from '../consent-sources/plan-consent.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { sourceFacts } from '../source-facts.ts';

/** A column with more labels than this share of its rows holds IDs, measurements or free text. */
const maxLabelShare = 0.5;

/** @throws Failure not-permitted, and those of `sourceFacts`. */
export async function valueColumnsOf(
  data: HospitalData,
  dataset: string,
  path: string,
  atMs: number,
): Promise<ValueColumn[]> {
  const card = cardToReview(data, dataset, atMs);
  const { source, fields } = choicesFor(data.vault, card);
  const used = [
    ...Object.entries(fields.columns).flatMap(([name, use]) => (use === 'leave-out' ? [] : name)),
    ...namesIn(keptConsent(data.vault, dataset).reading),
    fields.recordId ?? '',
  ];
  const { columns } = await sourceFacts(path, source);
  return columns.flatMap(({ name, filled, distinct, listed, identifier }): ValueColumn[] => {
    if (findColumn(used, name) !== undefined || isIdentifierColumn(name) || identifier !== null) return [];
    if (listed !== undefined) return [{ name, task: 'multi-label', labels: listed }];
    return distinct >= 2 && distinct <= maxLabelShare * filled
      ? [{ name, task: 'classification', labels: distinct }]
      : [];
  });
}

type ColumnRequest = AdditionControls & {
  readonly path: string;
  readonly task: Task;
  readonly column: string;
  readonly choices: ImportChoices;
};

/**
 * Returns the outcomes by the positions of the stored rows, and counts the file's letters that are not stored with this text.
 * @throws Failure data-invalid, and those of `readAddition` and `matchAddition`.
 */
export async function columnValues(data: HospitalData, card: DatasetCard, request: ColumnRequest, atMs: number) {
  const { path, task, column, choices } = request;
  const { dataset, title } = card;
  const asked = { ...card, task, labels: [], form: undefined, declaredForm: undefined, toLabel: undefined };
  const { rows, columns, consent } = await readAddition(data, asked, path, request, atMs, choices);
  if (columns.absentColumns.length > 0) throw failureFor('data-invalid', 'addColumnMissing', { column, title });
  // Only adding the file records its decisions, which must not be ignored.
  if (consent.hasEffect || consent.findingsFor([], 0)?.state === 'required')
    throw failureFor('data-invalid', 'askAfterAdding');
  const context = {
    data,
    card,
    patients: new MergedPatients(data, dataset),
    versions: new LetterVersions(data, dataset, ''),
    removed: await removedRowsOf(data, card),
  };
  const isSame = sameTextTest(card);
  const outcomes = new Map<number, string>();
  let notStored = 0;
  for (const [incoming, stored] of (await matchAddition(context, rows, () => {})).rows) {
    if (stored === undefined || !isSame(stored, incoming)) notStored++;
    else if (incoming.row.outcome !== unfilled) outcomes.set(stored.row, incoming.row.outcome);
  }
  if (outcomes.size === 0) throw failureFor('data-invalid', 'askNoMatch', { column, title });
  const { size } = new Set([...outcomes.values()].flatMap((outcome) => specOf(task).target.labelsIn(outcome)));
  if (!hasLabelSets(task) && (size < 2 || size > Math.max(2, maxLabelShare * outcomes.size)))
    throw failureFor('data-invalid', 'askColumnLabels', { column, labels: size, rows: outcomes.size });
  return { outcomes, notStored };
}
