// Stores registered datasets, with their cards in the vault's database and their rows in its content store. A version is immutable unless
// letters are erased, and its uses and removal are recorded separately. Loading verifies every byte against the hashes on its card.

import { z } from 'zod';
import { Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { Example, TaskDataset } from '../rows/task-data.ts';
import {
  datasetCardSchema,
  datasetStateSchema,
  datasetUseSchema,
  type DatasetCard,
  type DatasetGrant,
  type DatasetRow,
  type DatasetUse,
  type SealedRows,
  datasetGrantSchema,
  segmentsOf,
} from '../../common/schemas/datasets/dataset.ts';
import { retrainingSchema, type Retraining } from '../../common/schemas/datasets/records.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { rowsOf } from './card-facts.ts';
import { FilledForms } from './filled-forms.ts';
import { RowMarks, type MarkElsewhere, sealedRowsOf } from './row-marks.ts';
import { putRowValues } from './row-values.ts';
import { rowsExcept, rowsOfContent, taskDatasetOf, type PooledRow } from './stored-rows.ts';
import { CurrentRegister } from './consent/current-register.ts';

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

/** The maximum number of rows that are scanned for a sample. */
const maxScannedRows = 5000;

type BegunUse = Omit<DatasetUse, 'models' | 'firstRound' | 'lastRound'> & {
  /** The run's folder, or null if it has none. */
  readonly folder: string | null;
  readonly again: Retraining | null;
};

/**
 * Describes a run that used a dataset: where it keeps its files and whether its end was recorded. If it was not, its process is still
 * running or was killed.
 */
const usePlace = z.object({
  run: z.string(),
  study: z.string(),
  kind: datasetUseSchema.shape.kind,
  /** Null if the run has no folder, or began in a release that did not record folders. */
  folder: z.string().nullable(),
  hasEnded: yesOrNo,
  /** True if the run began in a release in which datasets about the same people did not yet share a privacy account. */
  hasOwnAccount: yesOrNo,
});
export type UsePlace = z.infer<typeof usePlace>;
const places = `select run, study, kind, folder, ended_at_ms is not null as hasEnded, has_own_account as hasOwnAccount
  from dataset_use`;

export class DatasetRegistry {
  readonly marks: RowMarks;
  readonly consent: CurrentRegister;
  readonly filledForms = new FilledForms((card) => this.rows(card));
  readonly #vault: Pick<Vault, 'database' | 'content'>;

  constructor(vault: Pick<Vault, 'database' | 'content'>, markElsewhere?: MarkElsewhere, nowMs = Date.now) {
    this.consent = new CurrentRegister(vault, nowMs);
    this.marks = new RowMarks(vault, markElsewhere);
    this.#vault = vault;
  }

  /** Returns the next version number of a dataset, which is 1 for a new one. */
  nextVersion(dataset: string): number {
    const row = z.object({ newest: z.number().nullable() });
    const sql = 'select max(version) as newest from dataset_version where dataset = ?';
    return (this.#vault.database.one(sql, [dataset], row)?.newest ?? 0) + 1;
  }

  /** @param recordIds The batches that `writeContent` returns. @throws Failure dataset-exists. */
  register(card: DatasetCard, state: 'ready' | 'awaiting-signature', recordIds: readonly Buffer[] = []): void {
    if (card.version !== this.nextVersion(card.dataset))
      throw failureFor('dataset-exists', 'versionExists', { version: card.version, dataset: card.dataset });
    this.#vault.database.run('insert into dataset_version values (?, ?, ?, ?)', [
      card.dataset,
      card.version,
      state,
      JSON.stringify(datasetCardSchema.parse(card)),
    ]);
    for (const batch of recordIds) putRowValues(this.#vault, 'row_id', card, batch);
  }

  names(): readonly string[] {
    const row = z.object({ dataset: z.string() });
    return this.#vault.database
      .all('select distinct dataset from dataset_version order by dataset', [], row)
      .map(({ dataset }) => dataset);
  }

  /**
   * @param version Null for the newest version.
   * @throws Failure dataset-missing.
   */
  version(dataset: string, version: number | null): RegisteredVersion {
    const found = this.find(dataset, version);
    if (found === null)
      throw failureFor('dataset-missing', 'datasetMissing', {
        dataset,
        version: version !== null && sentence('failures.inVersion', { version }),
      });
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

  /** Returns the cards of the versions that have not been removed, oldest first. */
  storedCards(dataset: string): DatasetCard[] {
    return this.versionsOf(dataset).flatMap(({ card, state }) => (state === 'removed' ? [] : card));
  }

  setState(dataset: string, version: number, state: RegisteredVersion['state']): void {
    this.#vault.database.run('update dataset_version set state = ? where dataset = ? and version = ?', [
      state,
      dataset,
      version,
    ]);
  }

  /** Returns whether the stored rows match the card's hash, and marks the version as damaged if they do not. */
  async verify(dataset: string, version: number | null): Promise<boolean> {
    const { card, state } = this.version(dataset, version);
    if (state === 'removed') return true;
    try {
      for await (const row of this.allRows(card)) void row;
      if (state === 'damaged') this.setState(dataset, card.version, 'ready');
      return true;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      this.setState(dataset, card.version, 'damaged');
      return false;
    }
  }

  /**
   * Loads a version's usable rows for training.
   * @param skipped Further rows to leave out.
   * @throws Failure dataset-missing, dataset-damaged, or data-empty if no training rows remain.
   */
  async load(dataset: string, version: number | null, skipped: Iterable<number> = []): Promise<TaskDataset> {
    const { card } = this.version(dataset, version);
    return await taskDatasetOf(card, this.#contentOf(card), new Set([...skipped, ...(await this.excludedRows(card))]));
  }

  /** Returns up to `most` rows, spread evenly over the start of a version, for taking measurements. They stay in this process. */
  async someRows(card: DatasetCard, most: number): Promise<readonly Example[]> {
    const every = Math.max(1, Math.floor(Math.min(rowsOf(card), maxScannedRows) / most));
    const some: Example[] = [];
    for await (const { row, first, second, outcome } of this.rows(card)) {
      if (row % every !== 0) continue;
      const target = specOf(card.task).target.numbered(outcome, (label) => card.labels.indexOf(label));
      if (some.push({ row, first, second, ...target }) === most) break;
    }
    return some;
  }

  /** Returns what a separate process needs to load one version as `load` does. It gives no access to the rest of the store. */
  async grantOf(card: DatasetCard, skipped: Iterable<number> = []): Promise<DatasetGrant> {
    const files: SealedRows[] = [];
    for (const segment of segmentsOf(card)) files.push(await sealedRowsOf(this.#vault.content, segment));
    const excludedRows = [...new Set([...skipped, ...(await this.excludedRows(card))])];
    return { files, card: datasetGrantSchema.shape.card.strip().parse(card), excludedRows };
  }

  /**
   * Returns the positions of the rows that must not be used (consent/row-gate.ts). It reads row marks, never any text.
   * @throws Failure dataset-damaged, dataset-missing.
   */
  async excludedRows(card: DatasetCard): Promise<ReadonlySet<number>> {
    if (this.consent.gateOf(card.dataset).isEmpty) return new Set();
    const marks = [...(await this.marks.of(card))];
    return this.consent.gateOf(card.dataset).excludedRows(card, marks);
  }

  /** Returns a value that changes whenever `excludedRows` may have changed for a version of the dataset. */
  revision(dataset: string): string {
    return this.consent.revisionOf(dataset);
  }

  /** Yields the rows that may be used. @throws Failure dataset-damaged, dataset-missing. */
  async *rows(card: DatasetCard): AsyncGenerator<PooledRow, void, undefined> {
    yield* rowsExcept(this.#contentOf(card), await this.excludedRows(card));
  }

  /** Also yields the rows that must not be used. It is only for verifying, matching and rewriting stored rows; a test lists its callers. */
  allRows(card: DatasetCard): AsyncGenerator<PooledRow, void, undefined> {
    return rowsExcept(this.#contentOf(card), new Set());
  }

  async *#contentOf(card: DatasetCard): AsyncGenerator<DatasetRow, void, undefined> {
    for (const segment of segmentsOf(card))
      yield* rowsOfContent(segment, this.#vault.content.read(segment.contentSha256));
  }

  /**
   * Marks all versions as removed and deletes their labels, but keeps the cards. `eraseRemoved` erases the rows, at the latest when the
   * data is next opened.
   */
  remove(dataset: string): void {
    const { database } = this.#vault;
    database.transaction(() => {
      database.run(`update dataset_version set state = 'removed' where dataset = ?`, [dataset]);
      database.run('delete from given_label where dataset = ?', [dataset]);
    });
  }

  /**
   * Erases the files of removed versions, and those that an erasure of letters has replaced, unless another version has them.
   * @param unregistered A version whose rows were written in vain. Its files are erased too.
   */
  async eraseRemoved(unregistered?: DatasetCard): Promise<void> {
    const { database, content } = this.#vault;
    const versions = database.all('select state, card from dataset_version', [], versionRow).map(registered);
    const replaced = database
      .all('select content from replaced_file', [], z.object({ content: z.string() }))
      .map((file) => file.content);
    const hashesOf = (files: readonly { contentSha256: string }[]) => files.map(({ contentSha256 }) => contentSha256);
    const stored = versions.flatMap(({ card, state }) => (state === 'removed' ? [] : card));
    const kept = new Set(hashesOf(stored.flatMap(segmentsOf)));
    // A version's note is stored under the hash on its card.
    const noted = new Set(hashesOf(stored));
    const cards = [
      ...versions.flatMap(({ card, state }) => (state === 'removed' ? card : [])),
      unregistered ?? [],
    ].flat();
    for (const hash of new Set([...hashesOf([...cards, ...cards.flatMap(segmentsOf)]), ...replaced])) {
      if (kept.has(hash)) continue;
      await content.remove(hash, { keepsNote: noted.has(hash) });
      await this.marks.erase({ contentSha256: hash });
    }
    for (const hash of replaced) database.run('delete from replaced_file where content = ?', [hash]);
  }

  /** Records that a run starts or resumes using a version. Resuming updates the row count and folder, and reopens the use. */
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

  /** Returns a run's folder and the command that created it, or null if the run is unknown. */
  placeOf(run: string): UsePlace | null {
    return this.#vault.database.one(`${places} where run = ? order by hasEnded`, [run], usePlace);
  }

  retrainedBy(run: string): Retraining | null {
    const sql = `select again_for as run, again_certificate as certificate from dataset_use
      where run = ? and again_for is not null`;
    return this.#vault.database.one(sql, [run], z.object(retrainingSchema.shape));
  }

  /** Returns the number of rows that a run used, or null if it has not started using the dataset. */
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

  /** Returns the runs that started using a dataset and have not ended normally, whether they are still running or were killed. */
  underWay(dataset: string): readonly UsePlace[] {
    return this.placesOf(dataset).filter(({ hasEnded }) => !hasEnded);
  }

  /** Marks a run as stopped by a withdrawal certificate, which ends it before its next round. Passing null lets it continue. */
  stopRun(run: string, certificate: string | null): void {
    this.#vault.database.run('update dataset_use set stopped_by = ? where run = ?', [certificate, run]);
  }

  stoppedBy(run: string): string | null {
    const sql = 'select stopped_by from dataset_use where run = ? and stopped_by is not null';
    return this.#vault.database.one(sql, [run], z.object({ stopped_by: z.string() }))?.stopped_by ?? null;
  }

  /**
   * Records that a run's DP noise keys are due for deletion or have been deleted. Returns false and changes nothing if they are already
   * deleted, because the folder may belong to another run by now.
   */
  setSecrets(run: string, secrets: 'due' | 'deleted'): boolean {
    const sql = `update dataset_use set secrets = ? where run = ? and secrets != 'deleted'`;
    return this.#vault.database.run(sql, [secrets, run]) > 0;
  }

  /**
   * Returns the runs whose folder may still hold a DP noise key. `secrets` is `due` if a withdrawal requires the key's deletion and this is
   * not yet confirmed.
   */
  usesWithSecrets(): readonly z.infer<typeof secretsRow>[] {
    const sql = `select run, dataset, version, study, secrets from dataset_use where secrets != 'deleted'`;
    return this.#vault.database.all(sql, [], secretsRow);
  }

  /** Records that a round has begun. The rows count as used from its start, whether or not it produces an adapter. */
  recordRoundBegun(run: string, round: number): void {
    this.#vault.database.run(
      `update dataset_use set first_round = min(coalesce(first_round, ?), ?), last_round = max(coalesce(last_round, ?), ?)
       where run = ?`,
      [round, round, round, round, run],
    );
  }

  /** Records a completed round. `sha256` is the hash of the resulting adapter. */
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
