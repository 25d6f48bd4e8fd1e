// Stores a study server's durable state in SQLite: the state of its rounds, the contributors, and the device key enrolled for each
// hospital. A write is on disk before it returns. The contributions themselves are stored as separate files (contribution-files.ts).

import { closeSync, openSync } from 'node:fs';
import Database from 'libsql';
import { z } from 'zod';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { coordinatorStateSchema, type CoordinatorState, type Receipt } from '../coordinators/coordinator-snapshot.ts';
import { databaseGuard } from '../../security/storage/database-failure.ts';
import { historyTables, StudyHistory, type NewRound } from './study-history.ts';
import { storedTensors, tensorsToStore } from './stored-tensors.ts';
import { migrateCoordinatorState } from '../../migrations/coordinator.ts';

/** The name of the database file in the server's state folder. */
export const studyDatabaseFile = 'study.sqlite';

/** The schema version. Increase it with every change to the tables. */
const version = 5;

const tables = `
  create table study (id integer primary key check (id = 1), terms text not null, policy_version integer not null,
    state text not null, adapter_hash text not null, adapter blob not null);
  create table receipt (round integer not null, participant text not null, examples integer not null, loss real not null,
    digest text not null, primary key (round, participant)) without rowid;
  create table device (hospital text primary key, key text not null, enrolled_at text not null) without rowid;
`;

/** Added in version 2. It records when a hospital's enrolment was reset, which voids the invitations issued before that. */
const placeTable = 'create table place (hospital text primary key, closed_at text not null) without rowid;';

/** Added in version 3. It lists all hospitals of the study and whether each has withdrawn. */
const hospitalTable =
  'create table hospital (name text primary key, has_withdrawn integer not null default 0) without rowid;';

/** Added in version 4 (version 5 added `historyTables`). It holds the tensors that aggregation keeps besides the adapter. */
const memoryTable = 'create table memory (id integer primary key check (id = 1), tensors blob not null);';

const blob = z.union([z.instanceof(Uint8Array), z.instanceof(ArrayBuffer)]);
const studyRow = z.object({
  terms: z.string(),
  policy_version: z.number(),
  state: z.string(),
  adapter: blob,
});
const memoryRow = z.object({ tensors: blob });
const receiptRow = z.object({ participant: z.string(), examples: z.number(), loss: z.number(), digest: z.string() });
const deviceRow = z.object({ hospital: z.string(), key: z.string() });
const placeRow = z.object({ hospital: z.string(), closed_at: z.string() });
const hospitalRow = z.object({ name: z.string(), has_withdrawn: z.number() });
const versionRow = z.object({ user_version: z.number() });

/** The coordinator's state without `receipts`, the records of the current round's accepted contributions, which have their own table. */
const storedStateSchema = coordinatorStateSchema.omit({ receipts: true });

const guarded = databaseGuard({
  full: 'The disk that holds the state folder is full. Free some space and restart the server.',
  locked: 'The state folder is not writable. Change its permissions, or choose another folder with --state.',
  damaged: 'The study’s saved state is damaged. Restore the state folder from a backup.',
  doing: 'saving the study’s state',
  again: 'restart the server',
});

type SavedStudy = {
  /** The hash of the terms that this state belongs to, as 64 hexadecimal digits. */
  readonly termsHash: string;
  readonly policyVersion: number;
  readonly state: CoordinatorState;
  readonly adapter: NamedTensors;
  readonly memory?: NamedTensors | undefined;
};

export class StudyDatabase {
  readonly history: StudyHistory;
  readonly #database: Database.Database;
  readonly #file: string;
  /** The adapter hash and the receipts that are already saved, so that they are not written again. */
  #adapterHash: string | null = null;
  #savedReceipts = new Set<string>();

  private constructor(database: Database.Database, file: string) {
    this.#file = file;
    this.#database = database;
    this.history = new StudyHistory(database, file);
  }

  /** @throws Failure state-newer, run-invalid, disk-full, no-permission. */
  static open(file: string): StudyDatabase {
    return guarded(() => {
      // Create the file for its owner only, even if the folder is more permissive. SQLite gives its other files the same permissions.
      closeSync(openSync(file, 'a', 0o600));
      const database = new Database(file);
      database.pragma('journal_mode = WAL');
      database.pragma('synchronous = FULL');
      database.pragma('fullfsync = ON');
      // An adapter takes hundreds of pages. With the default of 1000, the write-ahead log would use more disk space than the stored data.
      database.pragma('wal_autocheckpoint = 64');
      const found = versionRow.parse(database.prepare('pragma user_version').get([])).user_version;
      if (found > version)
        throw new Failure(
          'state-newer',
          'The state folder was written by a newer version of Cloister. Use that version, or restore a backup from before the update.',
        );
      if (found < version)
        database.exec(
          `begin; ${[tables, placeTable, hospitalTable, memoryTable, historyTables].slice(found).join(' ')} pragma user_version = ${version}; commit;`,
        );
      return new StudyDatabase(database, file);
    });
  }

  /** Returns the saved state, or null if the database is new. @throws Failure run-invalid. */
  load(): SavedStudy | null {
    return guarded(() => {
      const found: unknown = this.#database.prepare('select * from study').get([]);
      if (found === undefined) return null;
      const row = studyRow.parse(found);
      const stored = storedStateSchema.parse(migrateCoordinatorState(JSON.parse(row.state)));
      const state: CoordinatorState = { ...stored, receipts: this.#receiptsOf(stored.round) };
      const adapter = tensorsOf(this.#file, row.adapter);
      this.#adapterHash = state.adapterHash;
      this.#savedReceipts = new Set(state.receipts.map(({ participant }) => receiptName(state.round, participant)));
      const kept: unknown = this.#database.prepare('select tensors from memory').get([]);
      const memory = kept === undefined ? undefined : tensorsOf(this.#file, memoryRow.parse(kept).tensors);
      return { termsHash: row.terms, policyVersion: row.policy_version, state, adapter, memory };
    });
  }

  #receiptsOf(round: number): Receipt[] {
    const rows = this.#database.prepare('select participant, examples, loss, digest from receipt where round = ?');
    return z.array(receiptRow).parse(rows.all([round]));
  }

  /** Saves the state atomically. It is on disk when this returns. @throws Failure disk-full, no-permission. */
  save({ termsHash, policyVersion, state, adapter, memory }: SavedStudy, completed: NewRound | null = null): void {
    const { receipts, ...rest } = state;
    const stored = JSON.stringify(rest);
    const fresh = receipts.filter(({ participant }) => !this.#savedReceipts.has(receiptName(state.round, participant)));
    // Find the receipts to delete. A hospital that leaves loses its contribution to the open round, and ending the study early discards
    // them all.
    const counted = new Set(receipts.map(({ participant }) => participant));
    const gone = state.participants.filter(
      (participant) => !counted.has(participant) && this.#savedReceipts.has(receiptName(state.round, participant)),
    );
    guarded(() => {
      this.#database.transaction(() => {
        if (this.#adapterHash === state.adapterHash)
          this.#run('update study set state = ?, policy_version = ? where id = 1', [stored, policyVersion]);
        else
          this.#run(
            `insert into study values (1, ?, ?, ?, ?, ?) on conflict (id) do update set
             policy_version = excluded.policy_version, state = excluded.state, adapter_hash = excluded.adapter_hash, adapter = excluded.adapter`,
            [termsHash, policyVersion, stored, state.adapterHash, tensorsToStore(this.#file, adapter)],
          );
        if (memory === undefined) this.#run('delete from memory', []);
        else
          this.#run('insert into memory values (1, ?) on conflict (id) do update set tensors = excluded.tensors', [
            tensorsToStore(this.#file, memory),
          ]);
        const remove = this.#database.prepare('delete from receipt where round = ? and participant = ?');
        for (const participant of gone) remove.run([state.round, participant]);
        const insert = this.#database.prepare('insert into receipt values (?, ?, ?, ?, ?)');
        for (const { participant, examples, loss, digest } of fresh)
          insert.run([state.round, participant, examples, loss, digest]);
        if (completed !== null) this.history.addRound(completed);
      })();
    });
    this.#adapterHash = state.adapterHash;
    for (const { participant } of fresh) this.#savedReceipts.add(receiptName(state.round, participant));
    for (const participant of gone) this.#savedReceipts.delete(receiptName(state.round, participant));
  }

  devices(): ReadonlyMap<string, string> {
    const rows = z.array(deviceRow).parse(this.#database.prepare('select hospital, key from device').all([]));
    return new Map(rows.map(({ hospital, key }) => [hospital, key]));
  }

  /** Stores a hospital's device key. An existing key is never overwritten. */
  enrol(hospital: string, key: string, at: Date): void {
    const sql = 'insert into device values (?, ?, ?) on conflict (hospital) do nothing';
    this.#run(sql, [hospital, key, at.toISOString()]);
  }

  nameHospitals(names: readonly string[]): void {
    const insert = this.#database.prepare('insert into hospital (name) values (?) on conflict (name) do nothing');
    guarded(() => this.#database.transaction(() => names.forEach((name) => insert.run([name])))());
  }

  /** Returns all hospitals of the study, sorted by name. */
  hospitals(): readonly { readonly hospital: string; readonly hasWithdrawn: boolean }[] {
    const rows = z.array(hospitalRow).parse(this.#database.prepare('select * from hospital order by name').all([]));
    return rows.map(({ name, has_withdrawn }) => ({ hospital: name, hasWithdrawn: has_withdrawn === 1 }));
  }

  withdraw(hospital: string, hasWithdrawn: boolean): void {
    this.#run('update hospital set has_withdrawn = ? where name = ?', [hasWithdrawn ? 1 : 0, hospital]);
  }

  /** Returns when each hospital's enrolment was last reset, in ISO 8601 UTC. */
  closedPlaces(): ReadonlyMap<string, string> {
    const rows = z.array(placeRow).parse(this.#database.prepare('select hospital, closed_at from place').all([]));
    return new Map(rows.map(({ hospital, closed_at }) => [hospital, closed_at]));
  }

  /** Removes the device that is enrolled for a hospital, and voids the hospital's earlier invitations. */
  freePlace(hospital: string, at: Date): void {
    guarded(() => {
      this.#database.transaction(() => {
        this.#run('delete from device where hospital = ?', [hospital]);
        this.#run(
          'insert into place values (?, ?) on conflict (hospital) do update set closed_at = excluded.closed_at',
          [hospital, at.toISOString()],
        );
      })();
    });
  }

  #run(sql: string, values: readonly unknown[]): void {
    guarded(() => this.#database.prepare(sql).run([...values]));
  }

  close(): void {
    this.#database.pragma('wal_checkpoint(TRUNCATE)');
    this.#database.close();
  }
}

const tensorsOf = (file: string, bytes: z.infer<typeof blob>): NamedTensors => storedTensors(file, bytes) ?? new Map();

const receiptName = (round: number, participant: string): string => `${round} ${participant}`;
