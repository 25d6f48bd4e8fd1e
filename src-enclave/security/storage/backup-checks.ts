// Checks a copy of the vault by its own contents: the structure of its database, and the rows that the database names. This finds damage
// that the original already had, and is the only check for a backup without a manifest.

import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'zod';
import { hasCode } from '../../common/base/failure.ts';
import { datasetCardSchema, segmentsOf } from '../../common/schemas/datasets/dataset.ts';
import { incompleteBackup } from './backup-files.ts';
import type { ContentStore } from './content-store.ts';
import { openVaultDatabase, type VaultDatabase } from './vault-database.ts';

/** SQLite's default page size. A database file consists of whole pages (sqlite.org/fileformat.html, section 1.2). */
const pageBytes = 4096;

/** @throws Failure dataset-damaged, state-newer. */
export function openWholeDatabase(path: string, key: Uint8Array): VaultDatabase {
  const damaged = incompleteBackup(basename(path));
  // SQLite would take a missing or empty file for a new database.
  const sizeBytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeBytes === 0 || sizeBytes % pageBytes !== 0) throw damaged;
  try {
    const database = openVaultDatabase(path, key);
    try {
      database.all('pragma integrity_check(1)', [], z.object({ integrity_check: z.literal('ok') }));
      return database;
    } catch (error) {
      database.close();
      throw error;
    }
  } catch (error) {
    throw hasCode(error, 'run-invalid') ? damaged : error;
  }
}

/** Returns true if an encrypted file can be read to its end and has this content. */
export async function hasContent(pieces: AsyncIterable<Uint8Array>, sha256: string): Promise<boolean> {
  const hash = createHash('sha256');
  try {
    for await (const piece of pieces) hash.update(piece);
  } catch (error) {
    if (hasCode(error, 'dataset-damaged', 'dataset-missing')) return false;
    throw error;
  }
  return hash.digest('hex') === sha256;
}

/** Returns the versions whose rows cannot be read, as `name@version`. `isKnown` is true if one was already marked as damaged. */
export async function damagedVersions(database: VaultDatabase, content: ContentStore) {
  const sql = `select state, card from dataset_version where state != 'removed' order by dataset, version`;
  const damaged: { name: string; isKnown: boolean }[] = [];
  // The versions of a dataset share most of their files.
  const isIntact = new Map<string, boolean>();
  for (const row of database.all(sql, [], z.object({ state: z.string(), card: z.string() }))) {
    const card = datasetCardSchema.parse(JSON.parse(row.card));
    const hashes = segmentsOf(card).map(({ contentSha256 }) => contentSha256);
    for (const hash of hashes) if (!isIntact.has(hash)) isIntact.set(hash, await hasContent(content.read(hash), hash));
    if (!hashes.every((hash) => isIntact.get(hash)))
      damaged.push({ name: `${card.dataset}@${card.version}`, isKnown: row.state === 'damaged' });
  }
  return damaged;
}
