// Decides which labels of an earlier import apply to the newest one. A label is copied with its annotator, its correction, its review and
// its second label. Labels are stored as positions in a list, so they are translated by name.

import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { specOf, supports } from '../../../common/schemas/tasks/index.ts';
import { GivenLabels, storedLabelsSchema } from '../given-labels.ts';
import type { HospitalData } from '../hospital-data.ts';
import { currentToLabel } from '../labelling-descriptions.ts';
import { SecondLabels } from '../second-labels.ts';
import { labelNamesOf } from '../table/store-labels.ts';
import { draftedRows } from '../table/value-drafts.ts';
import type { MatchedRow, PlanTransfer, Transfer } from './match-rows.ts';

const recordSchema = z.record(z.string(), z.union([z.string(), z.number(), z.null()]));

const areSame = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((name) => other.includes(name));

/** False if the labels may mean something else now, as "yes" does under another question. */
async function isSameQuestion({ vault }: HospitalData, earlier: DatasetCard, newest: DatasetCard): Promise<boolean> {
  const before = earlier.toLabel;
  const now = newest.toLabel;
  if (earlier.task !== newest.task) return false;
  const columnsOf = ({ columns }: DatasetCard) => columns.flatMap(({ name, use }) => (use === 'answer' ? name : []));
  if (before === undefined)
    return (
      areSame(columnsOf(earlier), columnsOf(newest)) && earlier.labels.every((name) => newest.labels.includes(name))
    );
  if (now === undefined) return true;
  if (!areSame(before.labels, now.labels)) return false;
  if (before.question !== '' && now.question !== '') return before.question === now.question;
  if (before.description === undefined || now.description === undefined) return true;
  return [before, await currentToLabel(vault, earlier)].some((one) => one?.description === now.description);
}

export async function labelTransfers(
  data: HospitalData,
  earlier: DatasetCard,
  newest: DatasetCard,
): Promise<PlanTransfer> {
  if (!(await isSameQuestion(data, earlier, newest))) return () => ({ left: 'redefined' });
  const { vault } = data;
  const given = new GivenLabels(vault, earlier).all();
  const order = new Map([...given.keys()].map((row, place) => [row, place]));
  const own = new GivenLabels(vault, newest).all();
  const namesOf = (labels: readonly number[]): string[] =>
    labels.flatMap((label) => (earlier.toLabel ?? earlier).labels[label] ?? []);
  const translated = (stored: unknown): string => {
    const names = namesOf(storedLabelsSchema.parse(stored));
    return JSON.stringify(
      (newest.toLabel ?? newest).labels.flatMap((name, place) => (names.includes(name) ? place : [])),
    );
  };
  const copy = (table: string, from: MatchedRow, { row, person }: MatchedRow): void => {
    const sql = `select * from ${table} where dataset = ? and version = ? and row = ?`;
    for (const { place: _place, ...found } of vault.database.all(
      sql,
      [earlier.dataset, tableVersionOf(earlier), from.row],
      recordSchema,
    )) {
      const cells = Object.entries({ ...found, version: tableVersionOf(newest), row, person });
      vault.database.run(
        `insert or replace into ${table} (${cells.map(([column]) => column).join()}) values (${cells.map(() => '?').join()})`,
        cells.map(([column, value]) => (column.endsWith('labels') ? translated(value) : value)),
      );
    }
  };
  const unfinishedIn = (card: DatasetCard): Set<number> =>
    new Set(new SecondLabels(vault, card).all().flatMap(({ row, isFinal }) => (isFinal ? [] : row)));
  // A version can have only one unfinished sample of a second annotator.
  const withoutSecond = unfinishedIn(newest).size > 0 ? unfinishedIn(earlier) : new Set();
  const [drafts, ownDrafts] = [draftedRows(vault, earlier), draftedRows(vault, newest)];
  // A draft's labels are not translated, so they need the same positions.
  const fitsDrafts =
    !supports(newest.task, 'labelling') || isDeepStrictEqual(labelNamesOf(earlier), labelNamesOf(newest));
  const draftTransfer = (from: MatchedRow, to: MatchedRow): Transfer => {
    if (!drafts.has(from.row) || ownDrafts.has(to.row)) return {};
    return fitsDrafts ? { write: () => copy('form_draft', from, to) } : { left: 'redefined' };
  };
  return (from, to) => {
    if (own.has(to.row)) return {};
    const label = given.get(from.row);
    const draft = draftTransfer(from, to);
    if (label === undefined) return draft;
    if (earlier.toLabel !== undefined && newest.toLabel === undefined) {
      const isInFile = areSame(namesOf(label.labels), specOf(newest.task).target.labelsIn(to.outcome));
      return isInFile || label.state !== 'given' ? {} : { left: 'conflict' };
    }
    const write = (): void => {
      copy('given_label', from, to);
      copy('reviewed_label', from, to);
      copy('row_history', from, to);
      draft.write?.();
      if (!withoutSecond.has(from.row)) copy('second_label', from, to);
    };
    return { write, order: order.get(from.row) ?? 0 };
  };
}
