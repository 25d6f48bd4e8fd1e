// Reads the exclusion list: the keyed hashes of the withdrawn people whose rows are not loaded from a dataset.

import { z } from 'zod';
import type { Vault } from '../../security/storage/vault.ts';

export function leftOutOf(vault: Pick<Vault, 'database'>, dataset: string): ReadonlySet<string> {
  const row = z.object({ person: z.string() });
  const sql = `select person from opt_out where dataset in ('', ?)`;
  return new Set(vault.database.all(sql, [dataset], row).map(({ person }) => person));
}
