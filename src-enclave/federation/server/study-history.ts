// Stores the history of a study for its office: each round's adapter, the number of examples from each hospital, refused messages with
// their reasons, and the newest policy. The tables are in the study's database (study-database.ts).

import type Database from 'libsql';
import { z } from 'zod';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { officeRoundSchema, type OfficeRefusal, type OfficeRound } from '../../common/schemas/study/office.ts';
import { storedTensors, tensorsToStore } from './stored-tensors.ts';

/** These tables were added in version 5 of the database. */
export const historyTables = `
  create table round (round integer primary key, adapter_hash text not null, hospitals integer not null, examples integer not null,
    loss real not null, completed_at text not null, adapter blob);
  create table contribution (round integer not null, hospital text not null, examples integer not null, loss real not null,
    primary key (round, hospital)) without rowid;
  create table refusal (id integer primary key, at text not null, hospital text, round integer not null, code text not null,
    reason text not null);
  create table policy (version integer primary key, renewal text not null);
`;

/** The maximum number of refusals to keep. Older ones are deleted. */
const maxRefusals = 1000;
const shownRefusals = 100;

const roundRow = officeRoundSchema
  .omit({ contributions: true })
  .extend({ hasAdapter: z.number().transform((answer) => answer === 1) });
const contributionRow = z.object({ round: z.number(), hospital: z.string(), examples: z.number(), loss: z.number() });
const refusalRow = z.object({
  at: z.string(),
  hospital: z.string().nullable(),
  round: z.number(),
  code: z.string(),
  reason: z.string(),
});
const adapterRow = z.object({ adapter: z.union([z.instanceof(Uint8Array), z.instanceof(ArrayBuffer)]).nullable() });
const policyRow = z.object({ renewal: z.string() });

type KeptTable = 'counts' | 'member_keys' | 'queries';

export type NewRound = Omit<OfficeRound, 'hasAdapter'> & {
  /** The round's adapter. Null if the model stays on the server and is not released. */
  readonly adapter: NamedTensors | null;
};

export class StudyHistory {
  readonly #database: Database.Database;
  readonly #file: string;

  constructor(database: Database.Database, file: string) {
    this.#file = file;
    this.#database = database;
  }

  /** Records a completed round. Call it inside the transaction that makes the round durable. */
  addRound({ round, adapterHash, hospitals, examples, loss, completedAt, adapter, contributions }: NewRound): void {
    const bytes = adapter === null ? null : tensorsToStore(this.#file, adapter);
    this.#database
      .prepare('insert into round values (?, ?, ?, ?, ?, ?, ?) on conflict (round) do nothing')
      .run([round, adapterHash, hospitals, examples, loss, completedAt, bytes]);
    const insert = this.#database.prepare(
      'insert into contribution values (?, ?, ?, ?) on conflict (round, hospital) do nothing',
    );
    for (const one of contributions) insert.run([round, one.hospital, one.examples, one.loss]);
  }

  has(round: number): boolean {
    return this.#database.prepare('select 1 from round where round = ?').get([round]) !== undefined;
  }

  rounds(): readonly OfficeRound[] {
    const rows = this.#database.prepare(
      `select round, adapter_hash as adapterHash, hospitals, examples, loss, completed_at as completedAt,
       adapter is not null as hasAdapter from round order by round`,
    );
    const contributions = z
      .array(contributionRow)
      .parse(this.#database.prepare('select * from contribution order by round, hospital').all([]));
    return z
      .array(roundRow)
      .parse(rows.all([]))
      .map((row) => ({ ...row, contributions: contributions.filter(({ round }) => round === row.round) }));
  }

  /** Returns the adapter of a round, or null if none is stored. */
  adapterOf(round: number): NamedTensors | null {
    const found: unknown = this.#database.prepare('select adapter from round where round = ?').get([round]);
    const bytes = found === undefined ? null : adapterRow.parse(found).adapter;
    return bytes === null ? null : storedTensors(this.#file, bytes);
  }

  /** Records a refusal on a best-effort basis. It is also in the log, and a failure here must not stop the study. */
  addRefusal({ at, hospital, round, code, reason }: OfficeRefusal): void {
    try {
      const added = this.#database
        .prepare('insert into refusal (at, hospital, round, code, reason) values (?, ?, ?, ?, ?)')
        .run([at, hospital, round, code, reason]);
      this.#database.prepare('delete from refusal where id <= ?').run([Number(added.lastInsertRowid) - maxRefusals]);
    } catch {
      // The disk is probably full, which is reported elsewhere.
    }
  }

  /** Returns the most recent refusals, newest first. */
  refusals(): readonly OfficeRefusal[] {
    const rows = this.#database.prepare(
      'select at, hospital, round, code, reason from refusal order by id desc limit ?',
    );
    return z.array(refusalRow).parse(rows.all([shownRefusals]));
  }

  /**
   * Returns the saved state of study-counts.ts, key-relay.ts or query-budget.ts, or null if there is none. A table is created only for the
   * studies that need it.
   */
  kept(table: KeptTable): string | null {
    this.#database.exec(
      `create table if not exists ${table} (id integer primary key check (id = 1), kept text not null)`,
    );
    const found: unknown = this.#database.prepare(`select kept from ${table}`).get([]);
    return found === undefined ? null : z.object({ kept: z.string() }).parse(found).kept;
  }

  keep(table: KeptTable, kept: string): void {
    this.#database.prepare(`insert or replace into ${table} values (1, ?)`).run([kept]);
  }

  keepPolicy(version: number, renewal: string): void {
    this.#database.prepare('insert into policy values (?, ?) on conflict (version) do nothing').run([version, renewal]);
  }

  /** Returns the newest policy that the office has sent, or null if it has sent none. */
  policyRenewal(): string | null {
    const found: unknown = this.#database.prepare('select renewal from policy order by version desc limit 1').get([]);
    return found === undefined ? null : policyRow.parse(found).renewal;
  }
}
