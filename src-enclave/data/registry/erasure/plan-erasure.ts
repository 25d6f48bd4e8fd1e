// Finds the rows to erase in every version of every dataset concerned. It reads row marks, and stores nothing.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { ErasureRequest, ErasureSummary } from '../../../common/schemas/datasets/erasure.ts';
import { noRevisions } from '../additions/export-revisions.ts';
import { lettersAt, removalsElsewhere } from '../additions/other-datasets.ts';
import { type Removals, ancestorsOf, removalsOf } from '../additions/table-lineage.ts';
import { knownPatients, readableMarks } from '../consent/known-patients.ts';
import { planChange } from '../consent/plan-change.ts';
import { type ErasedLetter, type Removal, layoutOf } from '../consent/register-content.ts';
import type { RegisterRequest } from '../consent/register-request.ts';
import { ownHashes } from '../consent/row-gate.ts';
import { tableVersions } from '../versions/earlier-imports.ts';
import { PeopleSearch } from '../find-people.ts';
import { otherQuestions } from '../questions/other-questions.ts';
import type { RowMark } from '../row-marks.ts';
import type { Stores } from '../stores.ts';
import { recordMarks } from './erased-letters.ts';

export type ErasurePlan = {
  readonly summary: ErasureSummary;
  readonly items: readonly Removal[];
  /** The withdrawal that precedes the erasure of a letter that is still in use. */
  readonly withdrawal: RegisterRequest | null;
};

const tableKey = (card: DatasetCard): string => `${card.dataset} ${layoutOf(card)} ${tableVersionOf(card)}`;

/** Returns the register's items for these rows, with every text and patient that they have had in the versions of their table. */
async function itemsOf(data: Stores, removals: Removals): Promise<Removal[]> {
  const items: Removal[] = [];
  for (const [key, own] of Map.groupBy(removals, ({ card }) => tableKey(card))) {
    const positions = new Set(own.flatMap(({ rows }) => rows));
    const card = own[0]?.card;
    if (card === undefined || positions.size === 0) continue;
    const records = card.labelled ? undefined : recordMarks(data, card);
    const letters = new Map<string, ErasedLetter>();
    for (const version of data.datasets.storedCards(card.dataset).filter((one) => tableKey(one) === key)) {
      const marks = (await readableMarks(data, version)) ?? [];
      for (const row of positions) {
        const { text, person = null, isErased } = marks[row] ?? {};
        if (text !== undefined && !isErased)
          letters.set(`${row} ${text} ${person}`, { row, text, person, record: records?.get(row) });
      }
    }
    if (letters.size > 0)
      items.push({
        kind: 'removal',
        dataset: card.dataset,
        layout: layoutOf(card),
        rows: [],
        erased: [...letters.values()],
      });
  }
  return items;
}

/** Finds a letter in another question, which may have missed a correction while its permission had ended. */
async function rowsInQuestion(data: Stores, card: DatasetCard, row: number, other: DatasetCard): Promise<number[]> {
  const letterOf = (mark: RowMark | undefined): string => `${mark?.person} ${mark?.text}`;
  const letters = new Set<string>();
  for (const { card: earlier, positionOf } of await ancestorsOf(data, card))
    letters.add(letterOf((await readableMarks(data, earlier))?.[positionOf(row) ?? -1]));
  const id = recordMarks(data, card).get(row);
  const ids = recordMarks(data, other);
  return ((await readableMarks(data, other)) ?? []).flatMap((mark, at) =>
    letters.has(letterOf(mark)) && !mark.isErased && (id === undefined || (ids.get(at) ?? id) === id) ? at : [],
  );
}

async function planForLetter(data: Stores, dataset: string, row: number, atMs: number): Promise<ErasurePlan> {
  const [card] = tableVersions(data, dataset);
  const [letter] = card ? await lettersAt(data, card, [row]) : [];
  if (card === undefined || letter === undefined || letter.erased) throw failureFor('option-invalid', 'letterUnknown');
  const removals = [...(await removalsOf(data, card, [row], 'dataset'))];
  const erased = [{ dataset, title: card.title, rows: 1 }];
  const questions = otherQuestions(data, dataset).flatMap((one) => tableVersions(data, one.dataset).slice(0, 1));
  for (const other of questions) {
    const rows = await rowsInQuestion(data, card, row, other);
    removals.push(...(await removalsOf(data, other, rows, 'dataset')));
    if (rows.length > 0) erased.push({ dataset: other.dataset, title: other.title, rows: rows.length });
  }
  const served = questions.map((other) => other.dataset);
  const source = { dataset, fileId: '', revisions: noRevisions(), leaving: [letter], served };
  const { reached: kept } = await removalsElsewhere(data, source, atMs);
  const items = await itemsOf(data, removals);
  const withdrawal = { dataset, erasures: items };
  const { notUndone, runsStopped } = (await planChange(data, withdrawal, atMs)).effect;
  const runs = [...new Set(notUndone.map(({ run }) => run))];
  return { summary: { erased, kept, runs, runsStopped: [...runsStopped] }, items, withdrawal };
}

/** Returns the test for whether a row of a dataset belongs to one of these patients, under any spelling, identifier or merged ID. */
async function patientTest(data: Stores, keys: readonly string[]) {
  const search = new PeopleSearch(data.vault, keys);
  if (search.positions.length === 0) throw failureFor('option-invalid', 'noIds');
  const known = await knownPatients(data);
  const typed = search.positions.flatMap((at) => search.hashesAt(at));
  return (dataset: string) => {
    const spellings = known.flatMap((one) => (one.dataset === dataset ? search.findIn(one).pairs.flat() : []));
    const hashes = new Set(data.datasets.consent.gateOf(dataset).meantBy([...typed, ...spellings]));
    return (mark: RowMark): boolean => ownHashes(mark).some((hash) => hashes.has(hash));
  };
}

async function planForWithdrawn(
  data: Stores,
  keys: readonly string[] | null,
  only: string | null,
): Promise<ErasurePlan> {
  if (only !== null) data.datasets.version(only, null);
  const names = only === null ? data.datasets.names() : [only, ...otherQuestions(data, only).map((one) => one.dataset)];
  const testFor = keys && (await patientTest(data, keys));
  const summary: ErasureSummary = { erased: [], kept: [], runs: [], runsStopped: [] };
  const removals: Removals[number][] = [];
  for (const dataset of names) {
    const gate = data.datasets.consent.gateOf(dataset);
    const isMeant = testFor?.(dataset);
    const versions = data.datasets.storedCards(dataset);
    const tables = new Set(tableVersions(data, dataset).map(({ version }) => version));
    const counts = { erased: 0, kept: 0 };
    // The newest version of a table says whose letter a row is, because a misfiled one may have moved.
    for (const card of new Map(versions.map((one) => [tableKey(one), one])).values()) {
      const own = [...((await readableMarks(data, card)) ?? []).entries()].filter(
        ([, mark]) => !mark.isErased && (isMeant?.(mark) ?? true),
      );
      const rows = own.flatMap(([row, mark]) => (gate.statusOf(mark) === 'refused' ? row : []));
      removals.push({ card, rows }, ...(tables.has(card.version) ? await removalsOf(data, card, rows, 'dataset') : []));
      counts.erased = Math.max(counts.erased, rows.length);
      if (isMeant) counts.kept = Math.max(counts.kept, own.length - rows.length);
    }
    const title = versions.at(-1)?.title ?? dataset;
    for (const kind of ['erased', 'kept'] as const)
      if (counts[kind] > 0) summary[kind].push({ dataset, title, rows: counts[kind] });
  }
  return { summary, items: await itemsOf(data, removals), withdrawal: null };
}

/** It needs no permission to use the dataset. @throws Failure option-invalid, dataset-missing, dataset-damaged. */
export async function planErasure(data: Stores, request: ErasureRequest, atMs: number): Promise<ErasurePlan> {
  return request.kind === 'letter'
    ? await planForLetter(data, request.dataset, request.row, atMs)
    : await planForWithdrawn(data, request.keys, request.dataset);
}
