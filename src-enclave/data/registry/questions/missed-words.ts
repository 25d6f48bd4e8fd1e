// Keeps the identifiers that reviewers have redacted in a dataset, so that no later file or import brings them back. They are stored only in
// the vault's encrypted database, and are erased with the dataset.

import { z } from 'zod';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { supports } from '../../../common/schemas/tasks/index.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { FindingDecisions } from '../../import/finding-decisions.ts';
import { MissedIdentifiers } from '../../import/missed-identifiers.ts';

type Store = Pick<Vault, 'database'>;

const storedSchema = z.object({ words: z.string(), pending: z.string().nullable() });

const storedWords = ({ database }: Store, dataset: string) =>
  database.all('select words, pending_rows as pending from missed_words where dataset = ?', [dataset], storedSchema);

export const missedWords = (store: Store, dataset: string): string[] =>
  storedWords(store, dataset).map(({ words }) => words);

/** Returns null if all words have left the stored rows. Otherwise it returns the rows that an interrupted redaction may have taken out. */
export function pendingRows(store: Store, dataset: string): number[] | null {
  const lists = storedWords(store, dataset).flatMap(({ pending }) => pending ?? []);
  return lists.length === 0 ? null : lists.flatMap((list) => z.array(z.int()).parse(JSON.parse(list)));
}

/** Adds words whose redaction is pending. */
export function keepMissedWords({ database }: Store, dataset: string, words: string): void {
  const sql = `insert into missed_words values (?, ?, '[]') on conflict do update set pending_rows = coalesce(pending_rows, '[]')`;
  database.run(sql, [dataset, words]);
}

/** @param rows Null once the redaction is complete. */
export function setPendingRows({ database }: Store, dataset: string, rows: readonly number[] | null): void {
  const sql = 'update missed_words set pending_rows = ? where dataset = ? and pending_rows is not null';
  database.run(sql, [rows && JSON.stringify(rows), dataset]);
}

/** Returns the same object if the row has none of the words. */
export type Redactor = <Row extends Omit<DatasetRow, 'part'>>(row: Row) => Row;

export function redactorOf({ task }: Pick<DatasetCard, 'task'>, words: readonly string[]): Redactor {
  // The secret is needed only for findings that were decided one by one.
  const decisions = new FindingDecisions(undefined, new Uint8Array(), new MissedIdentifiers(words));
  return (row) => {
    if (words.length === 0) return row;
    const { first, second, outcome: masked } = decisions.masked({ ...row, row: 0, findings: [[], [], []] }, task);
    // A label is a name from a list, and does not quote the letter.
    const outcome = supports(task, 'labelling') ? row.outcome : masked;
    const isSame = first === row.first && second === row.second && outcome === row.outcome;
    return isSame ? row : { ...row, first, second, outcome };
  };
}
