// The vault's SQLite database. It is encrypted page by page, including its write-ahead log (SQLite3MultipleCiphers, through libsql), and a
// write is on disk before the call returns. The cipher is not authenticated, so a modified page reads as damage or garbage. Data that must
// be tamper-evident is kept in sealed files and the audit log.

import { closeSync, copyFileSync, fsyncSync, openSync, readSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type Database from 'libsql';
import { z } from 'zod';
import { hasCode } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { databaseGuard } from './database-failure.ts';
import { migrations, type Migration } from '../../migrations/vault.ts';

type Value = string | number | bigint | Uint8Array | null;

export type VaultDatabase = {
  all<Row>(sql: string, parameters: readonly Value[], row: z.ZodType<Row>): Row[];
  /** Returns the first row, or null if there is none. */
  one<Row>(sql: string, parameters: readonly Value[], row: z.ZodType<Row>): Row | null;
  run(sql: string, parameters?: readonly Value[]): number;
  /** Runs `work` atomically. A nested call joins the outer transaction. */
  transaction<Result>(work: () => Result): Result;
  /**
   * Copies the database to a new file under the same key, blocking writes in the meantime.
   * @throws Failure run-busy.
   */
  copyTo(path: string): void;
  close(): void;
};

/** Loads libsql on first use, so that the enclave can start and report the problem if the library is missing. */
function loadSqlite(): typeof Database {
  const require = createRequire(import.meta.url);
  return require('libsql');
}

type KeyedFile = { readonly path: string; readonly key: Uint8Array };

const passwordOf = (key: Uint8Array): string => Buffer.from(key).toString('base64');

function connect({ path, key }: KeyedFile): Database.Database {
  // The library's types do not declare the two encryption options.
  const options = { timeout: 5000, encryptionCipher: 'aes256cbc', encryptionKey: passwordOf(key) };
  return new (loadSqlite())(path, options);
}

/** Prepares no statement, so that the connection is really gone afterwards (closed-databases.ts). */
function execute(file: KeyedFile, sql: string): void {
  const database = connect(file);
  try {
    database.exec(sql);
  } finally {
    database.close();
  }
}

/**
 * Copies a database that nobody has open to a file with another key. The original is left whole, without a write-ahead log.
 * @throws Failure run-busy, run-invalid, disk-full, no-permission.
 */
export function copyUnderNewKey(from: KeyedFile, to: KeyedFile): void {
  databaseGuard(words)(() => {
    try {
      // Only the last connection can leave WAL mode (sqlite.org/wal.html). Any other would go on using the replaced file, and miss
      // every later withdrawal.
      execute(from, 'pragma journal_mode = DELETE');
    } catch (error) {
      throw hasCode(error, 'SQLITE_BUSY') ? failureFor('run-busy', 'storedDataBusy') : error;
    }
    copyFileSync(from.path, to.path);
    // An interrupted copy is never used, so it needs no journal. The pragma `rekey` belongs to SQLite3MultipleCiphers.
    const settings = 'pragma journal_mode = OFF; pragma synchronous = FULL; pragma fullfsync = ON;';
    execute({ path: to.path, key: from.key }, `${settings} pragma rekey = '${passwordOf(to.key)}'`);
    execute(to, 'select count(*) from sqlite_schema');
  });
}

/**
 * Opens or creates the database and applies pending migrations, each in its own transaction.
 * @throws Failure state-newer (the database is left unchanged), run-invalid, disk-full, no-permission, library-missing.
 */
export function openVaultDatabase(
  path: string,
  key: Uint8Array,
  steps: readonly Migration[] = migrations,
): VaultDatabase {
  const guarded = databaseGuard(words);
  const database = guarded(() => connect({ path, key }));
  try {
    guarded(() => migrate(database, steps));
  } catch (error) {
    database.close();
    throw error;
  }
  let depth = 0;
  // Closing any descriptor of a file drops all of this process's POSIX locks on it, after which another process could delete the
  // write-ahead log (sqlite.org/howtocorrupt.html, section 2.2). The descriptor for copying therefore stays open as long as the database.
  let original: number | null = null;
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
          // A full disk may have ended the transaction already.
          if (database.inTransaction) database.exec('rollback');
          throw error;
        } finally {
          depth--;
        }
      }),
    copyTo: (to) =>
      guarded(() => {
        for (let attempt = 0; attempt < 20; attempt++) {
          // Move the write-ahead log into the main file. A run may write again before the lock is taken, in which case this is retried.
          database.pragma('wal_checkpoint(TRUNCATE)');
          database.exec('begin immediate');
          try {
            if ((statSync(`${path}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 0) continue;
            original ??= openSync(path, 'r');
            copyOpenFile(original, to);
            return;
          } finally {
            database.exec('rollback');
          }
        }
        throw failureFor('run-busy', 'vaultBusy');
      }),
    close: () => {
      try {
        guarded(() => database.pragma('wal_checkpoint(TRUNCATE)'));
      } catch (error) {
        // Every write is safe in the write-ahead log, and this failure must not replace that of the caller's own work.
        if (!hasCode(error, 'disk-full')) throw error;
      } finally {
        database.close();
        if (original !== null) closeSync(original);
        original = null;
      }
    },
  };
}

function copyOpenFile(original: number, to: string): void {
  const copy = openSync(to, 'w', 0o600);
  try {
    const piece = Buffer.alloc(1_048_576);
    for (let position = 0; ;) {
      const length = readSync(original, piece, { position });
      if (length === 0) break;
      writeFileSync(copy, piece.subarray(0, length));
      position += length;
    }
    fsyncSync(copy);
  } finally {
    closeSync(copy);
  }
}

const versionRow = z.object({ user_version: z.number() });

function migrate(database: Database.Database, steps: readonly Migration[]): void {
  const newest = steps.at(-1)?.version ?? 0;
  const storedVersion = (): number => versionRow.parse(database.prepare('pragma user_version').all([])[0]).user_version;
  const found = storedVersion();
  if (found > newest) throw failureFor('state-newer', 'vaultNewer');
  database.pragma('journal_mode = WAL');
  database.pragma('synchronous = FULL');
  // On macOS, fsync leaves a write in the drive's cache (sqlite.org/pragma.html#pragma_fullfsync).
  database.pragma('fullfsync = ON');
  database.pragma('temp_store = MEMORY');
  database.pragma('foreign_keys = ON');
  // Deleted rows, such as a withdrawn patient's record IDs, are overwritten instead of staying in free pages.
  database.pragma('secure_delete = ON');
  for (const { version, sql } of steps) {
    if (version <= found) continue;
    database.exec('begin immediate');
    try {
      // Another process may have applied the step while this one waited for the transaction.
      if (storedVersion() < version) database.exec(`${sql} pragma user_version = ${version};`);
      database.exec('commit');
    } catch (error) {
      if (database.inTransaction) database.exec('rollback');
      throw error;
    }
  }
}

const words = {
  full: failureMessage('vaultDiskFull'),
  locked: failureMessage('vaultNotWritable'),
  damaged: failureMessage('vaultDamaged'),
  doing: 'writing the stored data',
  again: 'try again',
};
