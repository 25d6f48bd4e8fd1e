// Redacts an identifier that a reviewer has found, in every letter of every question that shares those letters. Stored rows never change, so
// the letters leave the earlier versions, as misfiled ones do, and enter a new version without the identifier.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { TextPlace } from '../../../common/schemas/datasets/dataset-table.ts';
import type { DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { Redaction } from '../../../common/schemas/datasets/questions.ts';
import { MissedIdentifiers } from '../../import/missed-identifiers.ts';
import { MergedPatients } from '../additions/merged-patients.ts';
import { type EditPlan, storeEdit } from '../additions/store-edit.ts';
import { completeEdit } from '../additions/table-edit.ts';
import { lineageOf, removalsOf, removedRowsOf } from '../additions/table-lineage.ts';
import { planChange } from '../consent/plan-change.ts';
import { changeMark, tableVersions } from '../versions/earlier-imports.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { keepMissedWords, missedWords, pendingRows, redactorOf, setPendingRows } from './missed-words.ts';
import { isUsable, otherQuestions } from './other-questions.ts';

const maxWordsLength = 100;

/** @throws Failure option-invalid if the selection cannot be searched for. */
export function wordsAt(row: DatasetRow, { field, start, end }: TextPlace): string {
  const text = row[field] ?? '';
  const words = text.slice(start, end).trim();
  if (words.length > maxWordsLength) throw failureFor('option-invalid', 'redactTooLong', { limit: maxWordsLength });
  const missed = new MissedIdentifiers([words]);
  // Words that a placeholder contains would be redacted again and again.
  const placeholders = ['[NAME]', ...(text.match(/\[[A-Z][A-Z\d +]*\]/g) ?? [])];
  if (/[\][]/.test(words) || placeholders.some((placeholder) => missed.in(placeholder, []).length > 0))
    throw failureFor('option-invalid', 'redactPlaceholder');
  if (missed.in(text, []).length === 0) throw failureFor('option-invalid', 'redactPart');
  return words;
}

/** @param more Words that are not stored yet. */
async function planEdit(data: HospitalData, dataset: string, more: readonly string[], atMs: number): Promise<EditPlan> {
  const card = cardToReview(data, dataset, atMs);
  const mark = changeMark(data, dataset);
  const words = [...missedWords(data.vault, dataset), ...more];
  const interrupted = new Set(pendingRows(data.vault, dataset));
  const removed = new Set([...(await removedRowsOf(data, card))].filter((row) => !interrupted.has(row)));
  const changes = { edits: new Map(), appended: [], removed, labels: card.labels, words };
  const edit = await completeEdit(data, card, changes, new MergedPatients(data, dataset));
  const rows = edit.redacted.map(({ row }) => row);
  const removals = [...(await removalsOf(data, card, rows, 'dataset'))];
  const ownVersions = new Set(lineageOf(data, card).map(({ version }) => version));
  for (const earlier of tableVersions(data, dataset).filter(({ version }) => !ownVersions.has(version))) {
    const redact = redactorOf(earlier, words);
    const found: number[] = [];
    for await (const stored of data.datasets.allRows(earlier)) if (redact(stored) !== stored) found.push(stored.row);
    removals.push(...(await removalsOf(data, earlier, found, 'dataset')));
  }
  return { ...edit, card, mark, request: { dataset, removals }, lasting: {}, returning: rows };
}

const questionsOf = (data: HospitalData, dataset: string): string[] => [
  dataset,
  ...otherQuestions(data, dataset).map((card) => card.dataset),
];

/** Stores nothing. @throws Failure not-permitted, dataset-damaged. */
export async function planRedaction(
  data: HospitalData,
  dataset: string,
  words: string,
  atMs: number,
): Promise<Redaction> {
  const summary: Redaction = { questions: [], runs: [], runsStopped: [] };
  for (const name of questionsOf(data, dataset).filter((one) => one === dataset || isUsable(data, one, atMs))) {
    const { card, request, redacted } = await planEdit(data, name, [words], atMs);
    const { effect } = await planChange(data, request, atMs);
    const gate = data.datasets.consent.gateOf(name);
    summary.questions.push({ title: card.title, rows: redacted.filter((row) => gate.permits(row)).length });
    summary.runs.push(...effect.notUndone.map(({ run }) => run));
    summary.runsStopped.push(...effect.runsStopped);
  }
  return summary;
}

/**
 * Completes the redactions that an interruption or an ended permission has left pending. Returns false if there are none.
 * @throws Failure not-permitted, dataset-damaged, disk-full.
 */
export async function finishRedactions(data: HospitalData, dataset: string, atMs: number): Promise<boolean> {
  if (pendingRows(data.vault, dataset) === null) return false;
  const plan = await planEdit(data, dataset, [], atMs);
  setPendingRows(data.vault, dataset, plan.returning);
  await storeEdit(data, plan, {
    action: 'identifiers.redacted',
    role: 'steward',
    fileName: '',
    atMs,
    onStored: () => setPendingRows(data.vault, dataset, null),
  });
  return true;
}

/** @throws As `finishRedactions`. */
export async function redactEverywhere(
  data: HospitalData,
  dataset: string,
  words: string,
  atMs: number,
): Promise<void> {
  const questions = questionsOf(data, dataset);
  data.vault.database.transaction(() => {
    for (const name of questions) keepMissedWords(data.vault, name, words);
  });
  for (const name of questions)
    if (name === dataset || isUsable(data, name, atMs)) await finishRedactions(data, name, atMs);
}
