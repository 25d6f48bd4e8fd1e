// The only way for a command, the app or a hospital's process to train or evaluate on a registered dataset. It checks that the use is
// permitted, excludes withdrawn people and records who used what. Permission is checked repeatedly, so a run stops when its permission
// ends.

import { Failure, hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { TaskDataset } from '../rows/task-data.ts';
import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import type { Permission, Retraining } from '../../common/schemas/datasets/records.ts';
import { testRunStudy } from '../../common/schemas/results/test-run.ts';
import { grantJson } from '../../security/storage/key-grant.ts';
import { hasUnappliedMerges } from './additions/merged-patients.ts';
import { type StudyModel, expectRoundsMayLeave } from './close-releases.ts';
import type { HospitalData } from './hospital-data.ts';
import { permissionFor, requirePermission } from './permission.ts';
import { rowsOf } from './card-facts.ts';
import { expectBudgetFor, hasBudget, hasSpentPrivacy, spendPrivacy } from './privacy-account.ts';
import { deleteDueSecrets, withdrawSecrets } from './run-secrets.ts';
import { catchUp, removeStates } from './run-traces.ts';
import type { ReadRefusals } from './known-refusals.ts';
import { relatedIn } from './same-people.ts';
import { certifyRetraining } from './withdrawal.ts';
import { confirmedCertificates } from './withdrawal-confirmation.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { begunUse, recordedUses } from './history/changes.ts';
import { lostRuns } from './history/lost-runs.ts';
import { recordChange, recordState } from './history/record-change.ts';
import { isSubset, skippedRows } from './consent/run-rows.ts';
import { consentAtStart } from './consent/run-consent.ts';
import { recordSum } from './record-sum.ts';
import type { ExactSum, SumConflict } from '../../common/schemas/study/exact-sums.ts';
import type { RowOrigins } from './table/row-origins.ts';
import { expectDefined } from '../../common/base/expect.ts';

export type AccessRequest = {
  /** The dataset's name, optionally with a version: `letters` or `letters@2`. */
  readonly dataset: string;
  readonly study: string;
  readonly kind: 'simulate' | 'train' | 'evaluate' | 'join';
  /** When joining a study, the hash of its terms. The consent must be for these terms. */
  readonly termsHash?: string;
};

type BegunRun = {
  readonly run: string;
  /** The run's folder. Null if it has none. */
  readonly folder: string | null;
  readonly isResumed: boolean;
  /**
   * The run that this one replaces after a withdrawal of data. The withdrawal certificate records the retraining once this run has
   * finished.
   */
  readonly again?: Retraining | undefined;
  /** True if the run trains only with differential privacy. */
  readonly isPrivate?: boolean;
  /** Set for a study, whose model leaves without an export. */
  readonly model?: StudyModel;
};

export type UseEnd = 'done' | 'cancelled' | 'failed';

export type OpenDataset = {
  /** The name with its version, such as `letters@2`. A run stores it in order to resume with the same version. */
  readonly name: string;
  readonly card: DatasetCard;
  readonly permission: Extract<Permission, { kind: 'permitted' }>;
  /** Returns the key that seals the folder of a local run on these rows. */
  folderKey(): FolderKey;
  /**
   * Loads the rows, excluding those of withdrawn people.
   * @throws Failure dataset-damaged, data-empty.
   */
  read(): Promise<TaskDataset>;
  /**
   * Records that a run uses the dataset. Call it after `read` and before any training. Returns the name under which the run is recorded: a
   * new run never reuses an earlier run's name, which would give it that run's privacy account.
   * @throws Failure not-permitted or run-invalid if people were withdrawn since the run began; versions-too-close.
   */
  begin(run: BegunRun): Promise<string>;
  /**
   * Lets a hospital resume a study that a withdrawal had stopped, at the user's request and without the withdrawn rows. Does nothing if the
   * run was not stopped.
   * @throws Failure not-permitted, or disk-full if it cannot be logged.
   */
  goOnWithout(run: string): Promise<void>;
  /**
   * Checks that the run may still use the dataset. It is cheap, so call it at every step.
   * @param learning The run's total DP-SGD steps including the next one, which are charged to the privacy account before that step is
   * taken. With zero steps, the budget must cover all planned steps, and nothing is spent. Null means that the rows are about to be used
   * without differential privacy, which any budget forbids. If it is omitted, only the permission is checked.
   * @throws Failure not-permitted or people-withdrawn, with the reason in the message; disk-full if it cannot be logged.
   */
  expectPermitted(learning?: PrivacySpend | null): Promise<void>;
  /**
   * Checks before training that the privacy budget covers the whole run. `planned` is null without differential privacy.
   * @throws Failure not-permitted if the budget is insufficient.
   */
  expectBudget(planned: readonly PrivacySpend[] | null): Promise<void>;
  /** Returns true if this dataset, or one about the same people, has a privacy budget. */
  hasBudget(): Promise<boolean>;
  /** Returns true if people were withdrawn since the rows were last read or granted. A run that continues must then read them again. */
  hasLostPeople(): Promise<boolean>;
  /**
   * Records an exact sum that a study's run is about to add to, unless it returns a conflict with another study's.
   * @throws Failure disk-full, no-permission.
   */
  recordSum(sum: ExactSum, title: string): Promise<SumConflict | null>;
  /** Records that a round of a study has begun. The rows count as used from then on, because what has been sent cannot be recalled. */
  roundBegun(round: number): void;
  /** Records that a round that used the rows has been aggregated. `sha256` is the hash of the resulting adapter. */
  roundTrained(round: number, sha256: string): void;
  /**
   * For a hospital in a federated study, copies the rounds from its event log into the registry and updates the withdrawal certificates. It
   * does nothing for a local run.
   */
  catchUp(): Promise<void>;
  /**
   * Returns where the user can find each row, by its position. Only an export of predictions needs this.
   * @throws Failure not-permitted if the dataset's table could not be exported now; dataset-damaged.
   */
  rowOrigins(): Promise<RowOrigins>;
  /**
   * Records that the predictions for this many rows are exported. Call it after `begin`, just before the file gets its name.
   * @throws Failure not-permitted if the table could not be exported now, or if people were withdrawn since the rows were read; disk-full.
   */
  logPredictionExport(rows: number, format: string): Promise<void>;
  /** Records the end of the use. It is safe to call even if `begin` was never called. */
  end(how: UseEnd): Promise<void>;
  /**
   * Grants access to a process that reads the rows itself. The grant is encrypted to that process's public key (see storage/key-grant.ts).
   */
  grantTo(publicKey: string): Promise<string>;
};

/** @throws Failure not-permitted, dataset-missing, option-invalid. */
export type OpenDatasets = ((request: AccessRequest) => Promise<OpenDataset>) & {
  /** Returns the refusals against which a plain file is checked. */
  readonly refusals?: ReadRefusals;
};

const budgetCheckIntervalMs = 10_000;

type Registry = Pick<HospitalData, 'vault' | 'datasets' | 'records' | 'log'>;

/** @param allowsTestRuns True for the app's own runs. A test run then names `testRunStudy` as its study and needs no study record. */
export function datasetAccess(data: HospitalData, nowMs: () => number, allowsTestRuns = false): OpenDatasets {
  return async (request) => await openDataset(request, data, nowMs, allowsTestRuns && request.study === testRunStudy);
}

/**
 * Returns the card of the version that `name` or `name@version` refers to.
 * @throws Failure dataset-missing.
 */
export function findDataset({ datasets }: Pick<Registry, 'datasets'>, name: string): DatasetCard {
  const [dataset = '', version] = name.split('@');
  return datasets.version(dataset, version === undefined ? null : Number(version)).card;
}

async function openDataset(
  request: AccessRequest,
  data: HospitalData,
  nowMs: () => number,
  isTestRun: boolean,
): Promise<OpenDataset> {
  const { dataset: asked, study, kind, termsHash } = request;
  const { vault, datasets, log } = data;
  await log.catchUp();
  const card = findDataset(data, asked);
  const { dataset, version } = card;
  const question = () => ({ dataset, version, study, atMs: nowMs(), termsHash, isTestRun });
  const ask = () => requirePermission(question(), data);
  const audit = (
    action: AuditEvent['action'],
    outcome: AuditEvent['outcome'],
    run: string,
    { model, isPrivate }: { model?: StudyModel | undefined; isPrivate?: boolean | undefined } = {},
  ): AuditEvent => ({
    action,
    role: 'researcher',
    outcome,
    study,
    object: { kind: 'run', id: run },
    ids: { dataset, kind },
    counts: {
      version,
      ...(isPrivate !== undefined && { isPrivate: Number(isPrivate) }),
      ...(model && { listsWords: Number(model.listsWords) }),
    },
    hashes: { content: card.contentSha256, ...(model && { hospitals: model.hospitals }) },
  });
  let permission: OpenDataset['permission'];
  try {
    if (kind === 'join') expectSameTerms(data, { ...question(), termsHash: termsHash ?? '' });
    permission = ask();
  } catch (error) {
    if (error instanceof Failure && error.code === 'not-permitted')
      await log.append({
        action: 'run.started',
        role: 'researcher',
        outcome: 'refused',
        study,
        ids: { dataset, kind },
      });
    throw error;
  }
  let run: string | null = null;
  let rowsUsed: number | null = null;
  /** The positions of the rows that were left out when the rows were last read or granted. A later consent adds no row to a run. */
  let skipped: ReadonlySet<number> = new Set();
  let checkedRevision: string | null = null;
  const skipExcluded = async (): Promise<ReadonlySet<number>> => {
    skipped = new Set([...skipped, ...(await datasets.excludedRows(card))]);
    return skipped;
  };
  const hasLostPeople = async (): Promise<boolean> => {
    const revision = datasets.revision(dataset);
    if (revision === checkedRevision) return false;
    if (!isSubset(await datasets.excludedRows(card), skipped)) return true;
    checkedRevision = revision;
    return false;
  };
  const isLearnedFrom = kind !== 'evaluate';
  const related = relatedIn(data);
  const learnerOf = (name: string) => ({
    dataset,
    run: name,
    ...(datasets.placeOf(name)?.hasOwnAccount !== true && { related }),
  });
  /** The steps that have been charged to the privacy account since the dataset was opened, by party. */
  const paid = new Map<string, number>();
  const spend = async (name: string, learning: PrivacySpend | null): Promise<void> => {
    // A run without differential privacy has no steps to charge. It counts time intervals instead, so that it checks once per interval
    // whether a privacy budget has been set.
    const [party, steps] =
      learning === null ? ['', Math.floor(nowMs() / budgetCheckIntervalMs)] : [learning.party, learning.steps];
    const before = paid.get(party);
    if (before !== undefined && steps <= before) return;
    const learner = learnerOf(name);
    // Check the budget for the whole study first, because the other hospitals would be left waiting for one that cannot finish.
    if (kind === 'join' && (before ?? 0) === 0 && !(await hasSpentPrivacy(log, name)))
      await expectBudgetFor(log, learner, learning && [{ ...learning, steps: learning.planned ?? steps }]);
    await spendPrivacy(log, learner, learning);
    paid.set(party, steps);
  };
  let lastBegun = 0;
  const isPermitted = (name: string): boolean =>
    datasets.stoppedBy(name) === null && permissionFor(question(), data).kind === 'permitted';
  const heard = async (name: string): Promise<void> => {
    const place = datasets.placeOf(name);
    if (place?.kind !== 'join') return;
    await catchUp(place, datasets);
    await confirmedCertificates(data).catch((error: unknown) => {
      // The confined network process cannot read the folder of a study that began after the process started. The withdrawal certificates
      // are then updated when they are next read.
      if (!hasCode(error, 'EACCES')) throw error;
    });
  };
  // The table's code is loaded only for an export.
  const openTable = async () =>
    new (await import('./table/dataset-table.ts')).DatasetTable(data, dataset, nowMs, version);
  return {
    name: `${dataset}@${version}`,
    card,
    permission,
    folderKey: () => vault.folderKey(),
    read: async () => {
      ask();
      const found = await datasets.load(dataset, version, await skipExcluded());
      rowsUsed = Object.values(found.examples).reduce((sum, part) => sum + part.length, 0);
      return found;
    },
    begin: async ({ run: wanted, folder, isResumed, again = null, model, isPrivate }) => {
      const name = isResumed || !isLearnedFrom ? wanted : await unusedName(wanted, data);
      expectNotStopped(datasets.stoppedBy(name), request);
      // A merge from a restore or a change of the kind of ID has not made a new version yet (additions/apply-merges.ts).
      if (!isResumed && version === findDataset(data, dataset).version && (await hasUnappliedMerges(data, card)))
        throw failureFor('not-permitted', 'mergesUnapplied', { title: card.title });
      const atStart = isResumed ? await skippedRows(data, name, card) : null;
      if (rowsUsed === null) {
        skipped = atStart ?? skipped;
        // Like a local run, a study does not use the rows that are stored without a value.
        const mayLackValues = kind === 'join' && (card.form ?? card.addition ?? card.lettersOf) !== undefined;
        const filled = mayLackValues ? await datasets.filledForms.of(card, datasets.revision(dataset)) : null;
        rowsUsed = rowsOf(card) - (await skipExcluded()).size - (filled?.unfilled ?? 0);
      }
      // A federated study can resume with fewer rows after a withdrawal. A local run cannot, because it must give bit-identical results to
      // an uninterrupted run.
      const before = isResumed && kind !== 'join' ? datasets.rowsUsedBy(name, dataset) : null;
      if (before !== null && (before !== rowsUsed || !isSubset(atStart ?? skipped, skipped))) {
        await withdrawSecrets({ run: name }, datasets);
        throw failureFor('run-invalid', 'resumeWithdrawn', { dataset });
      }
      if (model) await expectRoundsMayLeave({ dataset, version, run: name }, model, data);
      const event = audit(isResumed ? 'run.resumed' : 'run.started', 'done', name, { model, isPrivate });
      if (isLearnedFrom) {
        const use = { run: name, dataset, version, kind, study, startedAtMs: nowMs(), rowsUsed, folder, again };
        const consent = await consentAtStart(data, name, card);
        const change = begunUse({
          ...use,
          ...(consent && { consent }),
          content: card.contentSha256,
          skipped: [...(atStart ?? skipped)],
        });
        await log.use(async (chain) => await recordChange({ vault, log: chain }, event, change));
      } else await log.append(event);
      run = name;
      return name;
    },
    goOnWithout: async (name) => {
      ask();
      const certificate = datasets.stoppedBy(name);
      if (certificate === null) return;
      // Update the withdrawal certificate first, while the run is still marked as stopped.
      await heard(name);
      await log.append({ ...audit('run.resumed', 'done', name), ids: { dataset, kind, certificate } });
      datasets.stopRun(name, null);
    },
    expectPermitted: async (learning) => {
      const hasLostRows = run !== null && isLearnedFrom && kind !== 'join' && (await hasLostPeople());
      // Erasing a dataset also stops its runs, possibly between these two reads. The permission is read last, so that it gives the reason.
      const certificate = run === null ? null : datasets.stoppedBy(run);
      ask();
      if (run === null) return;
      expectNotStopped(certificate, request);
      // No certificate stops a run if a consent expires, or if a refusal came between its reading and its start.
      if (hasLostRows)
        throw failureFor('not-permitted', 'runWithdrawn', { why: sentence('failures.consentEnded', { dataset }) });
      if (learning !== undefined) await spend(run, learning);
    },
    expectBudget: async (planned) => {
      if (run !== null) await expectBudgetFor(log, learnerOf(run), planned);
    },
    hasBudget: async () => await hasBudget(log, learnerOf(run ?? '')),
    hasLostPeople,
    recordSum: async (sum, title) => {
      const part = { dataset, run: expectDefined(run, 'run'), termsHash: expectDefined(termsHash, 'terms') };
      return await recordSum({ ...sum, ...part, study: title }, study, { vault, log, related });
    },
    roundBegun: (round) => {
      if (run !== null && isLearnedFrom && round > lastBegun) datasets.recordRoundBegun(run, round);
      lastBegun = Math.max(lastBegun, round);
    },
    roundTrained: (round, sha256) => {
      if (run !== null && isLearnedFrom) datasets.recordRound(run, round, sha256);
    },
    catchUp: async () => {
      if (run !== null) await heard(run);
    },
    rowOrigins: async () => await (await import('./table/row-origins.ts')).rowOrigins(await openTable(), card),
    logPredictionExport: async (rows, format) => {
      const event = audit('predictions.exported', 'done', expectDefined(run, 'run'));
      ask();
      await openTable();
      if (await hasLostPeople()) throw failureFor('not-permitted', 'datasetChanged', { title: card.title });
      await log.append({ ...event, ids: { dataset, format }, counts: { rows, version } });
    },
    end: async (how) => {
      if (run === null) return;
      const ended = run;
      run = null;
      const place = isLearnedFrom ? datasets.placeOf(ended) : null;
      if (place !== null) {
        await catchUp(place, datasets);
        if (kind !== 'join' && !isPermitted(ended)) await removeStates(place);
        datasets.endUse(ended, nowMs());
        // A run that finishes deletes its own DP noise keys, so the deletion is only recorded here.
        if (how === 'done') datasets.setSecrets(ended, 'deleted');
        await deleteDueSecrets(data, nowMs());
      }
      const event = audit(how === 'done' ? 'run.finished' : 'run.stopped', how, ended);
      await log.use(async (chain) => {
        if (place === null) await chain.append(event);
        else await recordState({ vault, log: chain }, event, { uses: recordedUses(vault, dataset, ended) });
      });
      const again = how === 'done' ? datasets.retrainedBy(ended) : null;
      if (again !== null)
        await log.use(async (chain) => await certifyRetraining(again, ended, { vault, log: chain, nowMs }));
    },
    grantTo: async (publicKey) => {
      ask();
      return grantJson(publicKey, await datasets.grantOf(card, await skipExcluded()));
    },
  };
}

async function unusedName(wanted: string, { vault, datasets, log }: Registry): Promise<string> {
  const lost = new Set(lostRuns({ vault, datasets }).map(({ run }) => run));
  for (let count = 1; ; count++) {
    const name = count === 1 ? wanted : `${wanted}.${count}`;
    if (datasets.placeOf(name) === null && !lost.has(name) && !(await hasSpentPrivacy(log, name))) return name;
  }
}

/** @param certificate The withdrawal that stopped the run, or null. */
function expectNotStopped(certificate: string | null, { dataset, kind }: AccessRequest): void {
  if (certificate === null) return;
  const why = sentence('failures.withdrawn', { dataset, certificate });
  if (kind !== 'join') throw failureFor('not-permitted', 'runWithdrawn', { why }, { withdrawal: certificate });
  throw failureFor('people-withdrawn', 'studyWithdrawn', { why });
}

/** Checks that the consent covers these study terms. Permission to use data locally does not permit sending anything derived from it. */
function expectSameTerms(data: Registry, question: Parameters<typeof permissionFor>[0]): void {
  const forTerms = permissionFor(question, data);
  if (forTerms.kind === 'permitted' || forTerms.reason !== 'consent-missing') return;
  requirePermission({ ...question, termsHash: undefined }, data);
  throw failureFor('not-permitted', 'consentOtherTerms', { dataset: question.dataset, study: question.study });
}
