// The registered datasets: cards in the vault's database, rows in its content store. A version is written once; what was done
// with it (uses, removal) stands beside it. Loading checks every byte against the version's hash.

import { z } from 'zod';
import { Failure } from '../base/failure.ts';
import type { Example, TaskDataset } from '../data/task-data.ts';
import {
  datasetCardSchema,
  datasetStateSchema,
  datasetUseSchema,
  type DatasetCard,
  type DatasetGrant,
  type DatasetRow,
  type DatasetUse,
} from '../protocol/datasets/dataset.ts';
import { retrainingSchema, type Retraining } from '../protocol/datasets/records.ts';
import { countedAs } from '../storage/person-key.ts';
import type { Vault } from '../storage/vault.ts';
import { specOf } from '../protocol/tasks/index.ts';
import { rowsOf } from './card-facts.ts';
import { RowMarks, type MarkElsewhere } from './row-marks.ts';
import { isAmong, rowsOfContent, taskDatasetOf, type LeftOut } from './stored-rows.ts';

const versionRow = z.object({ state: datasetStateSchema, card: z.string() });
const yesOrNo = z.number().transform((answer) => answer === 1);
const useRow = datasetUseSchema.omit({ models: true });
const secretsRow = useRow
  .pick({ run: true, version: true, study: true })
  .extend({ dataset: z.string(), secrets: z.enum(['kept', 'due']) });

export type RegisteredVersion = { readonly card: DatasetCard; readonly state: z.infer<typeof datasetStateSchema> };

const registered = ({ state, card }: z.infer<typeof versionRow>): RegisteredVersion => ({
  state,
  card: datasetCardSchema.parse(JSON.parse(card)),
});

/** Rows that are read to take some of them. */
const mostLookedAt = 5000;

/** The people of a version, each as `countedAs` has the hash. */
export type People = {
  /** How many rows of each are in loads. */
  readonly rows: ReadonlyMap<number, number>;
  /** The hash of a key as a cell shows it, by the key as the cell stores it. */
  readonly byStored: ReadonlyMap<number, string>;
};

type BegunUse = Omit<DatasetUse, 'models' | 'firstRound' | 'lastRound'> & {
  /** Of the run's files. */
  readonly folder: string | null;
  readonly again: Retraining | null;
};

/** Where a use keeps its files, and whether it ended in order: else its program is at work, or was killed. */
const usePlace = z.object({
  run: z.string(),
  study: z.string(),
  kind: datasetUseSchema.shape.kind,
  /** Null for what was used before this was written down. */
  folder: z.string().nullable(),
  hasEnded: yesOrNo,
  /** It began in a release in which no datasets shared a privacy account. */
  hasOwnAccount: yesOrNo,
});
export type UsePlace = z.infer<typeof usePlace>;
const places = `select run, study, kind, folder, ended_at_ms is not null as hasEnded, has_own_account as hasOwnAccount
  from dataset_use`;

export class DatasetRegistry {
  readonly marks: RowMarks;
  readonly #vault: Pick<Vault, 'database' | 'content'>;

  constructor(vault: Pick<Vault, 'database' | 'content'>, markElsewhere?: MarkElsewhere) {
    this.marks = new RowMarks(vault, markElsewhere);
    this.#vault = vault;
  }

  /** The number that the next version of a dataset gets; 1 for a new one. */
  nextVersion(dataset: string): number {
    const row = z.object({ newest: z.number().nullable() });
    const sql = 'select max(version) as newest from dataset_version where dataset = ?';
    return (this.#vault.database.one(sql, [dataset], row)?.newest ?? 0) + 1;
  }

  /** @throws Failure dataset-exists. */
  register(card: DatasetCard, state: 'ready' | 'awaiting-signature'): void {
    if (card.version !== this.nextVersion(card.dataset))
      throw new Failure('dataset-exists', `${card.dataset} has a version ${card.version} already. Import it again.`);
    this.#vault.database.run('insert into dataset_version values (?, ?, ?, ?)', [
      card.dataset,
      card.version,
      state,
      JSON.stringify(datasetCardSchema.parse(card)),
    ]);
  }

  names(): readonly string[] {
    const row = z.object({ dataset: z.string() });
    return this.#vault.database
      .all('select distinct dataset from dataset_version order by dataset', [], row)
      .map(({ dataset }) => dataset);
  }

  /** @param version Null: the newest. @throws Failure dataset-missing. */
  version(dataset: string, version: number | null): RegisteredVersion {
    const found = this.find(dataset, version);
    if (found === null)
      throw new Failure(
        'dataset-missing',
        `There is no dataset ${dataset}${version === null ? '' : ` version ${version}`} on this computer. cloister dataset list shows those that are.`,
      );
    return found;
  }

  find(dataset: string, version: number | null): RegisteredVersion | null {
    const [which, values] = version === null ? ['', [dataset]] : ['and version = ?', [dataset, version]];
    const sql = `select state, card from dataset_version where dataset = ? ${which} order by version desc limit 1`;
    const found = this.#vault.database.one(sql, values, versionRow);
    return found === null ? null : registered(found);
  }

  versionsOf(dataset: string): readonly RegisteredVersion[] {
    const sql = 'select state, card from dataset_version where dataset = ? order by version';
    return this.#vault.database.all(sql, [dataset], versionRow).map(registered);
  }

  setState(dataset: string, version: number, state: RegisteredVersion['state']): void {
    this.#vault.database.run('update dataset_version set state = ? where dataset = ? and version = ?', [
      state,
      dataset,
      version,
    ]);
  }

  /** Whether the stored rows are those of the card; a copy that is not is marked. */
  async verify(dataset: string, version: number | null): Promise<boolean> {
    const { card, state } = this.version(dataset, version);
    if (state === 'removed') return true;
    try {
      for await (const row of this.rows(card)) void row;
      if (state === 'damaged') this.setState(dataset, card.version, 'ready');
      return true;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      this.setState(dataset, card.version, 'damaged');
      return false;
    }
  }

  /**
   * A version as training takes it. Rows of people who are left out are not in it.
   * @throws Failure dataset-missing, dataset-damaged, data-empty when nobody is left.
   */
  async load(dataset: string, version: number | null, leftOut: LeftOut): Promise<TaskDataset> {
    const { card } = this.version(dataset, version);
    return await taskDatasetOf(card, this.rows(card), leftOut);
  }

  /** Rows spread over the beginning of a version, enough to measure them. They stay in this process. */
  async someRows(card: DatasetCard, most: number, leftOut: LeftOut = new Set()): Promise<readonly Example[]> {
    const every = Math.max(1, Math.floor(Math.min(rowsOf(card), mostLookedAt) / most));
    const some: Example[] = [];
    let row = -1;
    for await (const stored of this.rows(card)) {
      if (++row % every !== 0 || isAmong(stored, leftOut)) continue;
      const { first, second, outcome } = stored;
      const target = specOf(card.task).target.numbered(outcome, (label) => card.labels.indexOf(label));
      if (some.push({ row, first, second, ...target }) === most) break;
    }
    return some;
  }

  /** What a process of its own needs to read one version, and nothing else of the store. */
  async grantOf(
    {
      dataset,
      version,
      source,
      title,
      task,
      labels,
      contentSha256,
      identifiers,
      labelled,
      isModelLabelled,
    }: DatasetCard,
    leftOut: ReadonlySet<string>,
  ): Promise<DatasetGrant> {
    const { path, fileKey } = await this.#vault.content.grantOf(contentSha256);
    const card = {
      dataset,
      version,
      source,
      title,
      task,
      labels,
      contentSha256,
      identifiers,
      labelled,
      isModelLabelled,
    };
    return { path, fileKey: Buffer.from(fileKey).toString('base64'), card, leftOut: [...leftOut] };
  }

  /** Returns how many rows and people a version has of the given people. It reads marks, not rows. */
  async countRows(
    card: DatasetCard,
    hashes: ReadonlySet<string>,
  ): Promise<Pick<DatasetCard, 'rows'> & { people: number }> {
    const rows = { train: 0, validation: 0, test: 0 };
    const wanted = new Set([...hashes].map(countedAs));
    const people = new Set<number>();
    for (const { part, person, stored } of wanted.size === 0 ? [] : await this.marks.of(card)) {
      if (person === null || !(wanted.has(person) || (stored !== null && wanted.has(stored)))) continue;
      rows[part]++;
      people.add(person);
    }
    return { rows, people: people.size };
  }

  async peopleOf(card: DatasetCard, leftOut: LeftOut): Promise<People> {
    const [rows, byStored] = [new Map<number, number>(), new Map<number, string>()];
    for await (const row of this.rows(card)) {
      if (row.person === null) continue;
      const person = countedAs(row.person);
      rows.set(person, (rows.get(person) ?? 0) + (isAmong(row, leftOut) ? 0 : 1));
      if (row.stored !== undefined) byStored.set(countedAs(row.stored), row.person);
    }
    return { rows, byStored };
  }

  /** All that are stored, those of people who are left out too. */
  async *rows(card: DatasetCard): AsyncGenerator<DatasetRow, void, undefined> {
    yield* rowsOfContent(card, this.#vault.content.read(card.contentSha256));
  }

  /** Gives up the rows and labels of all versions; the cards stay. `eraseRemoved` erases them, at the next opening at the latest. */
  remove(dataset: string): void {
    const { database } = this.#vault;
    database.transaction(() => {
      database.run(`update dataset_version set state = 'removed' where dataset = ?`, [dataset]);
      database.run('delete from given_label where dataset = ?', [dataset]);
    });
  }

  async eraseRemoved(): Promise<void> {
    const all = this.#vault.database.all('select state, card from dataset_version', [], versionRow);
    const versions = all.map(registered);
    const contentOf = ({ card }: RegisteredVersion): string => card.contentSha256;
    const kept = new Set(versions.filter(({ state }) => state !== 'removed').map(contentOf));
    for (const hash of new Set(versions.map(contentOf))) {
      if (kept.has(hash)) continue;
      await this.#vault.content.remove(hash);
      await this.marks.erase({ contentSha256: hash });
    }
  }

  /** A run begins to use a version, or goes on; then only the rows may be others. */
  recordUse(dataset: string, { run, version, kind, study, startedAtMs, rowsUsed, folder, again }: BegunUse): void {
    const { run: againFor = null, certificate = null } = again ?? {};
    this.#vault.database.run(
      `insert into dataset_use
         (run, dataset, version, kind, study, started_at_ms, rows_used, folder, again_for, again_certificate)
       values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
       on conflict (run, dataset, version) do update set
         rows_used = excluded.rows_used, folder = excluded.folder, ended_at_ms = null, secrets = 'kept'`,
      [run, dataset, version, kind, study, startedAtMs, rowsUsed, folder, againFor, certificate],
    );
  }

  /** Where the files of a run lie, and which command made it. Null: not known. */
  placeOf(run: string): UsePlace | null {
    return this.#vault.database.one(`${places} where run = ? order by hasEnded`, [run], usePlace);
  }

  retrainedBy(run: string): Retraining | null {
    const sql = `select again_for as run, again_certificate as certificate from dataset_use
      where run = ? and again_for is not null`;
    return this.#vault.database.one(sql, [run], z.object(retrainingSchema.shape));
  }

  /** Null: this run has not begun to use it. */
  rowsUsedBy(run: string, dataset: string): number | null {
    const sql = 'select rows_used from dataset_use where run = ? and dataset = ?';
    return this.#vault.database.one(sql, [run, dataset], z.object({ rows_used: z.number() }))?.rows_used ?? null;
  }

  endUse(run: string, atMs: number): void {
    this.#vault.database.run('update dataset_use set ended_at_ms = ? where run = ?', [atMs, run]);
  }

  placesOf(dataset: string): readonly UsePlace[] {
    return this.#vault.database.all(`${places} where dataset = ? order by started_at_ms`, [dataset], usePlace);
  }

  /** Runs that began to use a dataset and did not end in order: those that work, and those that were killed. */
  underWay(dataset: string): readonly UsePlace[] {
    return this.placesOf(dataset).filter(({ hasEnded }) => !hasEnded);
  }

  /** Ends a run before its next round. Null: it may go on. */
  stopRun(run: string, certificate: string | null): void {
    this.#vault.database.run('update dataset_use set stopped_by = ? where run = ?', [certificate, run]);
  }

  stoppedBy(run: string): string | null {
    const sql = 'select stopped_by from dataset_use where run = ? and stopped_by is not null';
    return this.#vault.database.one(sql, [run], z.object({ stopped_by: z.string() }))?.stopped_by ?? null;
  }

  /** Returns false, and changes nothing, if they are deleted already. The folder may belong to another run by now. */
  setSecrets(run: string, secrets: 'due' | 'deleted'): boolean {
    const sql = `update dataset_use set secrets = ? where run = ? and secrets != 'deleted'`;
    return this.#vault.database.run(sql, [secrets, run]) > 0;
  }

  /** Returns the uses whose folder may still hold a noise key. It is `due` if a withdrawal has not been able to delete it yet. */
  usesWithSecrets(): readonly z.infer<typeof secretsRow>[] {
    const sql = `select run, dataset, version, study, secrets from dataset_use where secrets != 'deleted'`;
    return this.#vault.database.all(sql, [], secretsRow);
  }

  /** The rows are in a round from its start, whether or not an adapter comes of it. */
  recordRoundBegun(run: string, round: number): void {
    this.#vault.database.run(
      `update dataset_use set first_round = min(coalesce(first_round, ?), ?), last_round = max(coalesce(last_round, ?), ?)
       where run = ?`,
      [round, round, round, round, run],
    );
  }

  /** A round of a run was trained; `sha256` of the adapter that came of it. */
  recordRound(run: string, round: number, sha256: string): void {
    const { database } = this.#vault;
    database.transaction(() => {
      this.recordRoundBegun(run, round);
      database.run('insert into run_model values (?, ?, ?) on conflict do update set sha256 = excluded.sha256', [
        run,
        round,
        sha256,
      ]);
    });
  }

  roundsOf(run: string): Pick<DatasetUse, 'firstRound' | 'lastRound'> | null {
    const sql = 'select min(first_round) as firstRound, max(last_round) as lastRound from dataset_use where run = ?';
    return this.#vault.database.one(sql, [run], z.object(useRow.pick({ firstRound: true, lastRound: true }).shape));
  }

  modelsOf(run: string): DatasetUse['models'] {
    const sql = 'select round, sha256 from run_model where run = ? order by round';
    return this.#vault.database.all(sql, [run], z.object({ round: z.number(), sha256: z.string() }));
  }

  usesOf(dataset: string): readonly DatasetUse[] {
    const sql = `select run, kind, study, version, started_at_ms as startedAtMs, first_round as firstRound,
      last_round as lastRound, rows_used as rowsUsed from dataset_use where dataset = ? order by started_at_ms`;
    const uses = this.#vault.database.all(sql, [dataset], useRow);
    return uses.map((use) => datasetUseSchema.parse({ ...use, models: this.modelsOf(use.run) }));
  }
}
