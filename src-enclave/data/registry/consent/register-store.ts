// Keeps the register's content in the vault's encrypted database.

import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { sha256Hex } from '../../../common/base/digest.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import {
  byDate,
  isKeepList,
  packHashes,
  positionOf,
  registerItemSchema,
  unpackHashes,
  type Entry,
  type RegisterItem,
} from './register-content.ts';

type Store = Pick<Vault, 'database'>;

const storedSchema = z.object({
  id: z.string(),
  body: z.string().transform((text) => registerItemSchema.parse(JSON.parse(text))),
});

const textOf = (item: RegisterItem): string => JSON.stringify(registerItemSchema.parse(item));

/** An item's ID follows from its content, so storing it twice has no effect. */
export const itemId = (item: RegisterItem): string => sha256Hex(textOf(item)).slice(0, 24);

/** Returns a number that grows with every stored item, and is 0 for an empty register. */
export function storedRevision({ database }: Store): number {
  const sql = 'select coalesce(max(place), 0) as place from register_item';
  return database.one(sql, [], z.object({ place: z.number() }))?.place ?? 0;
}

const storedRows = ({ database }: Store) =>
  database.all('select id, body from register_item order by place', [], storedSchema);

export const storedItems = (vault: Store): RegisterItem[] => storedRows(vault).map(({ body }) => body);

/** Call it inside a transaction. @throws Failure disk-full. */
export function storeItems(vault: Store, items: readonly RegisterItem[]): void {
  for (const item of items) {
    const sql = 'insert or ignore into register_item (id, body) values (?, ?)';
    const isNew = vault.database.run(sql, [itemId(item), textOf(item)]) > 0;
    if (isNew && item.kind === 'entry' && (item.isRepetition || isKeepList(item))) dropSuperseded(vault, item);
  }
}

/** Deletes what can no longer affect any patient's status, so that a list that is applied every month does not pile up. */
function dropSuperseded(vault: Store, entry: Entry): void {
  const patients = unpackHashes(entry.patients);
  for (const { id, body: older } of storedRows(vault)) {
    if (older.kind !== 'entry' || byDate(older, entry) >= 0) continue;
    const isAlike = older.source.kind === entry.source.kind && isDeepStrictEqual(older.scope, entry.scope);
    if (!isAlike || !(entry.isRepetition ? older.isRepetition : isKeepList(older))) continue;
    const rest = isKeepList(older) ? [] : unpackHashes(older.patients).filter((hash) => positionOf(patients, hash) < 0);
    const body = textOf({ ...older, patients: packHashes(rest) });
    if (rest.length === 0) vault.database.run('delete from register_item where id = ?', [id]);
    else vault.database.run('update register_item set body = ? where id = ?', [body, id]);
  }
}
