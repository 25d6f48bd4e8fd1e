// Stores the exact sums that a hospital's rows have been part of. None is ever deleted, because the server may keep its total for ever.

import { z } from 'zod';
import { sha256OfJson } from '../../../common/base/digest.ts';
import { exactSumSchema } from '../../../common/schemas/study/exact-sums.ts';
import type { Vault } from '../../../security/storage/vault.ts';

type Store = Pick<Vault, 'database'>;

/** `run` and `termsHash` together identify the hospital's part in one study. `study` is that study's title. */
export const storedSumSchema = exactSumSchema.extend({
  dataset: z.string(),
  run: z.string(),
  termsHash: z.string(),
  study: z.string(),
});
export type StoredSum = z.infer<typeof storedSumSchema>;

export function storeSum({ database }: Store, sum: StoredSum): void {
  database.run('insert or ignore into exact_sum (id, body) values (?, ?)', [sha256OfJson(sum), JSON.stringify(sum)]);
}

export function hasSum({ database }: Store, sum: StoredSum): boolean {
  return database.one('select place from exact_sum where id = ?', [sha256OfJson(sum)], z.object({})) !== null;
}

/** Returns all sums, oldest first. */
export function storedSums({ database }: Store): readonly StoredSum[] {
  return database
    .all('select body from exact_sum order by place', [], z.object({ body: z.string() }))
    .map(({ body }) => storedSumSchema.parse(JSON.parse(body)));
}
