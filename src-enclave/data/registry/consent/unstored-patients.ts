// Remembers the patients of a dataset's files whose letters were not stored for want of consent, so that they are still counted and found.

import { z } from 'zod';
import { type DatasetCard, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { ownHashes, type Patient } from './row-gate.ts';

export function noteUnstored(
  { database }: Pick<Vault, 'database'>,
  card: DatasetCard,
  patients: Iterable<Patient>,
): void {
  const pairs = Array.from(patients, ownHashes).filter(({ length }) => length > 0);
  database.run('insert or ignore into unstored_patient select ?, ?, value ->> 0, value ->> 1 from json_each(?)', [
    card.dataset,
    importedVersionOf(card),
    JSON.stringify(pairs),
  ]);
}

export function unstoredPatients({ database }: Pick<Vault, 'database'>, card: DatasetCard) {
  const sql = 'select person, stored from unstored_patient where dataset = ? and version = ?';
  const patient = z.object({ person: z.number(), stored: z.number().nullable() });
  return database.all(sql, [card.dataset, importedVersionOf(card)], patient);
}
