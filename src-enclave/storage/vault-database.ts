// The one database of a vault: SQLite, encrypted page by page, its write-ahead log too (SQLite3MultipleCiphers by way of
// libsql). A write is on disk before the call returns. The cipher hides and does not authenticate: a changed page reads as
// damage or as garbage; what must be genuine is in sealed files and in the audit log.

import { copyFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import type Database from 'libsql';
import { z } from 'zod';
import { Failure } from '../base/failure.ts';
import { databaseGuard } from './database-failure.ts';
import { migrations, type Migration } from './migrations.ts';

type Value = string | number | bigint | Uint8Array | null;

export type VaultDatabase = {
  all<Row>(sql: string, parameters: readonly Value[], row: z.ZodType<Row>): Row[];
  /** The first row, or null. */
  one<Row>(sql: string, parameters: readonly Value[], row: z.ZodType<Row>): Row | null;
  run(sql: string, parameters?: readonly Value[]): number;
  /** All of it or nothing. Calls inside another one belong to that one. */
  transaction<Result>(work: () => Result): Result;
  /** As it is now, into a new file under the same key. Nobody writes meanwhile. @throws Failure run-busy. */
  copyTo(path: string): void;
  close(): void;
};

/** At the first opening, so that the enclave starts where a library is missing, and can say so. */
function loadSqlite(): typeof Database {
  const require = createRequire(import.meta.url);
  return require('libsql');
}

/**
 * Opens or makes the database and brings its tables up to date, each step in one transaction.
 * @throws Failure state-newer (nothing is touched), run-invalid, disk-full, no-permission, library-missing.
 */
export function openVaultDatabase(
  path: string,
  key: Uint8Array,
  steps: readonly Migration[] = migrations,
): VaultDatabase {
  const guarded = databaseGuard(words);
  // The library's types do not list the last two.
  const options = { timeout: 5000, encryptionCipher: 'aes256cbc', encryptionKey: Buffer.from(key).toString('base64') };
  const database = guarded(() => new (loadSqlite())(path, options));
  try {
    guarded(() => migrate(database, steps));
  } catch (error) {
    database.close();
    throw error;
  }
  let depth = 0;
  return {
    all: (sql, parameters, row) => guarded(() => z.array(row).parse(database.prepare(sql).all([...parameters]))),
    one: (sql, parameters, row) =>
      guarded(() => {
        const found: unknown = database.prepare(sql).get([...parameters]);
        return found === undefined ? null : row.parse(found);
      }),
    run: (sql, parameters = []) => guarded(() => database.prepare(sql).run([...parameters]).changes),
    transaction: (work) =>
      guarded(() => {
        if (depth > 0) return work();
        depth++;
        database.exec('begin immediate');
        try {
          const result = work();
          database.exec('commit');
          return result;
        } catch (error) {
          // A full disk may have ended it already.
          if (database.inTransaction) database.exec('rollback');
          throw error;
        } finally {
          depth--;
        }
      }),
    copyTo: (to) =>
      guarded(() => {
        for (let attempt = 0; attempt < 20; attempt++) {
          // Everything into the one file; a run may write again before it is held still.
          database.pragma('wal_checkpoint(TRUNCATE)');
          database.exec('begin immediate');
          try {
            if ((statSync(`${path}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 0) continue;
            copyFileSync(path, to);
            return;
          } finally {
            database.exec('rollback');
          }
        }
        throw new Failure('run-busy', 'A run is writing into the stored data. Try again in a moment.');
      }),
    close: () => {
      try {
        database.pragma('wal_checkpoint(TRUNCATE)');
      } finally {
        database.close();
      }
    },
  };
}

const versionRow = z.object({ user_version: z.number() });

function migrate(database: Database.Database, steps: readonly Migration[]): void {
  const newest = steps.at(-1)?.version ?? 0;
  const found = versionRow.parse(database.prepare('pragma user_version').get([])).user_version;
  if (found > newest)
    throw new Failure(
      'state-newer',
      'The stored data was written by a newer version of Cloister. Use that version, or restore a backup of before.',
    );
  database.pragma('journal_mode = WAL');
  database.pragma('synchronous = FULL');
  database.pragma('temp_store = MEMORY');
  database.pragma('foreign_keys = ON');
  for (const { version, sql } of steps) {
    if (version <= found) continue;
    database.exec('begin immediate');
    try {
      database.exec(`${sql} pragma user_version = ${version}; commit;`);
    } catch (error) {
      if (database.inTransaction) database.exec('rollback');
      throw error;
    }
  }
}

const words = {
  full: 'The disk of the data folder is full. Free some space and try again.',
  locked: 'The data folder cannot be written. Change its permissions, or choose another.',
  damaged: 'The stored data is damaged. Restore it from a backup.',
  doing: 'writing the stored data',
  again: 'try again',
};
