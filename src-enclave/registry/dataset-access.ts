// The one door from a registered dataset to whatever learns from it or is measured on it: a command, the app, a hospital's
// process. It asks whether the use is permitted, leaves out who was withdrawn, and writes down what was used by whom. It is
// asked again all along, so that what ends in the meantime ends the run.

import { Failure, hasCode } from '../base/failure.ts';
import type { TaskDataset } from '../data/task-data.ts';
import type { AuditEvent } from '../protocol/datasets/audit-event.ts';
import type { DatasetCard } from '../protocol/datasets/dataset.ts';
import type { Learning } from '../protocol/dp/dp-plan.ts';
import type { Permission, Retraining } from '../protocol/datasets/records.ts';
import { trialStudy } from '../protocol/results/trial.ts';
import { sealGrant } from '../storage/key-grant.ts';
import type { HospitalData } from './hospital-data.ts';
import { permissionFor, requirePermission } from './permission.ts';
import { rowsOf } from './card-facts.ts';
import { expectBudgetFor, hasBudget, hasPaid, spendPrivacy } from './privacy-account.ts';
import { leftOutOf } from './left-out.ts';
import { deleteDueSecrets, withdrawSecrets } from './run-secrets.ts';
import { catchUp, removeStates } from './run-traces.ts';
import { relatedIn } from './same-people.ts';
import { certifyRetraining } from './withdrawal.ts';
import { confirmedCertificates } from './withdrawal-confirmation.ts';

export type AccessRequest = {
  /** `letters`, or `letters@2`. */
  readonly dataset: string;
  readonly study: string;
  readonly kind: 'simulate' | 'train' | 'evaluate' | 'join';
  /** Of the study that is joined: the record must be for these terms. */
  readonly termsHash?: string;
};

type BegunRun = {
  readonly run: string;
  /** Of its files; null where it has none. */
  readonly folder: string | null;
  readonly isResumed: boolean;
  /** The run that it is trained instead of, after a withdrawal: once it has ended, the certificate says so. */
  readonly again?: Retraining | undefined;
};

export type UseEnd = 'done' | 'cancelled' | 'failed';

export type OpenDataset = {
  /** `letters@2`: what a run keeps, so that it goes on with the same version. */
  readonly name: string;
  readonly card: DatasetCard;
  readonly permission: Extract<Permission, { kind: 'permitted' }>;
  /** The rows, without those of people who were withdrawn. @throws Failure dataset-damaged, data-empty. */
  read(): Promise<TaskDataset>;
  /**
   * Writes down that a run uses it. Called after `read`, before anything is learned. Returns what the records call it: a
   * new run never gets the name, and with it the account, of an earlier one.
   * @throws Failure not-permitted or run-invalid when people were withdrawn since it began.
   */
  begin(run: BegunRun): Promise<string>;
  /**
   * Lets a part in a study go on that a withdrawal had stopped: a person says so, and the rows that were taken out are in no load.
   * Nothing to do where none had. @throws Failure not-permitted, disk-full when it cannot be logged.
   */
  goOnWithout(run: string): Promise<void>;
  /**
   * The one question that a use asks while it goes on. It is cheap, so ask it at every step.
   * @param learning The DP-SGD steps that will have been taken after the next one: they are written to the privacy account first. With
   * zero steps, the budget must last for all planned ones, and nothing is spent. Null means that the rows are about to be used without
   * differential privacy, which any budget forbids. If it is left out, only the permission is checked.
   * @throws Failure not-permitted, people-withdrawn, with the reason in words; disk-full when it cannot be logged.
   */
  expectPermitted(learning?: Learning | null): Promise<void>;
  /** Before a run begins to learn; null: without noise. @throws Failure not-permitted when the privacy budget does not last to its end. */
  expectBudget(planned: readonly Learning[] | null): Promise<void>;
  /** Returns true if this dataset, or one about the same people, has a privacy budget. */
  hasBudget(): Promise<boolean>;
  /** People were withdrawn since the rows were last read or granted, and the run goes on: read them again. */
  hasLostPeople(): boolean;
  /** A round of a study begins: it learns from the rows, and cannot be taken back once they are sent. */
  roundBegun(round: number): void;
  /** A round was combined, and the rows are in it. `sha256` of the adapter. */
  roundTrained(round: number, sha256: string): void;
  /** Of a part in a study: writes down the rounds that its folder tells of, and what that confirms of withdrawals. */
  catchUp(): Promise<void>;
  /** Safe when it was not begun. */
  end(how: UseEnd): Promise<void>;
  /** For a process that reads the rows itself: sealed for the key pair that it made. See storage/key-grant. */
  grantTo(publicKey: string): Promise<string>;
};

/** @throws Failure not-permitted, dataset-missing, option-invalid. */
export type OpenDatasets = (request: AccessRequest) => Promise<OpenDataset>;

const budgetLookMs = 10_000;

type Registry = Pick<HospitalData, 'vault' | 'datasets' | 'records' | 'log'>;

/** @param allowsTrials For the app's own runs: a trial names `trialStudy`, which no record is needed for. */
export function datasetAccess(data: Registry, nowMs: () => number, allowsTrials = false): OpenDatasets {
  return async (request) => await openDataset(request, data, nowMs, allowsTrials && request.study === trialStudy);
}

/** The version that a name stands for. @throws Failure dataset-missing. */
export function findDataset({ datasets }: Pick<Registry, 'datasets'>, name: string): DatasetCard {
  const [dataset = '', version] = name.split('@');
  return datasets.version(dataset, version === undefined ? null : Number(version)).card;
}

async function openDataset(
  request: AccessRequest,
  data: Registry,
  nowMs: () => number,
  isTrial: boolean,
): Promise<OpenDataset> {
  const { dataset: asked, study, kind, termsHash } = request;
  const { vault, datasets, log } = data;
  const card = findDataset(data, asked);
  const { dataset, version } = card;
  const question = () => ({ dataset, version, study, atMs: nowMs(), termsHash, isTrial });
  const ask = () => requirePermission(question(), data);
  const audit = (action: AuditEvent['action'], outcome: AuditEvent['outcome'], run: string): AuditEvent => ({
    action,
    role: 'researcher',
    outcome,
    study,
    object: { kind: 'run', id: run },
    ids: { dataset, kind },
    counts: { version },
    hashes: { content: card.contentSha256 },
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
  let peopleLeftOut = 0;
  const leftOut = (): ReadonlySet<string> => {
    const people = leftOutOf(vault, dataset);
    peopleLeftOut = people.size;
    return people;
  };
  const isLearnedFrom = kind !== 'evaluate';
  const related = relatedIn(data);
  const learnerOf = (name: string) => ({
    dataset,
    run: name,
    ...(datasets.placeOf(name)?.hasOwnAccount !== true && { related }),
  });
  /** Steps by party, as far as this opening knows. */
  const paid = new Map<string, number>();
  const spend = async (name: string, learning: Learning | null): Promise<void> => {
    // Without noise, a budget that is set meanwhile is looked for every few seconds.
    const [party, steps] =
      learning === null ? ['', Math.floor(nowMs() / budgetLookMs)] : [learning.party, learning.steps];
    const before = paid.get(party);
    if (before !== undefined && steps <= before) return;
    const learner = learnerOf(name);
    // The others of a study would wait for one that cannot go on to the end.
    if (kind === 'join' && (before ?? 0) === 0 && !(await hasPaid(log, name)))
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
      // A confined relay cannot look into a study that began after it. Whoever reads the certificates next confirms them.
      if (!hasCode(error, 'EACCES')) throw error;
    });
  };
  return {
    name: `${dataset}@${version}`,
    card,
    permission,
    read: async () => {
      ask();
      const found = await datasets.load(dataset, version, leftOut());
      rowsUsed = Object.values(found.examples).reduce((sum, part) => sum + part.length, 0);
      return found;
    },
    begin: async ({ run: wanted, folder, isResumed, again = null }) => {
      const name = isResumed || !isLearnedFrom ? wanted : await unusedName(wanted, data);
      expectNotStopped(data, name, request);
      rowsUsed ??= rowsOf(card) - rowsOf(await datasets.countRows(card, leftOut()));
      // A study of several hospitals goes on with fewer rows; what trains on this computer alone must end with the same bits.
      const before = isResumed && kind !== 'join' ? datasets.rowsUsedBy(name, dataset) : null;
      if (before !== null && before !== rowsUsed) {
        await withdrawSecrets({ run: name }, datasets);
        throw new Failure(
          'run-invalid',
          `People were taken out of ${dataset} since this run began, so it cannot end with the same numbers. Start a new run; it leaves their rows out.`,
        );
      }
      await log.append(audit(isResumed ? 'run.resumed' : 'run.started', 'done', name));
      run = name;
      if (isLearnedFrom)
        datasets.recordUse(dataset, { run, version, kind, study, startedAtMs: nowMs(), rowsUsed, folder, again });
      return name;
    },
    goOnWithout: async (name) => {
      ask();
      const certificate = datasets.stoppedBy(name);
      if (certificate === null) return;
      // That it had stopped, while that can be seen.
      await heard(name);
      await log.append({ ...audit('run.resumed', 'done', name), ids: { dataset, kind, certificate } });
      datasets.stopRun(name, null);
    },
    expectPermitted: async (learning) => {
      ask();
      if (run === null) return;
      expectNotStopped(data, run, request);
      if (learning !== undefined) await spend(run, learning);
    },
    expectBudget: async (planned) => {
      if (run !== null) await expectBudgetFor(log, learnerOf(run), planned);
    },
    hasBudget: async () => await hasBudget(log, learnerOf(run ?? '')),
    hasLostPeople: () => leftOutOf(vault, dataset).size !== peopleLeftOut,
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
    end: async (how) => {
      if (run === null) return;
      const ended = run;
      run = null;
      const place = isLearnedFrom ? datasets.placeOf(ended) : null;
      if (place !== null) {
        await catchUp(place, datasets);
        if (kind !== 'join' && !isPermitted(ended)) await removeStates(place);
        datasets.endUse(ended, nowMs());
        // A run that finishes deletes them itself.
        if (how === 'done') datasets.setSecrets(ended, 'deleted');
        await deleteDueSecrets(data, nowMs());
      }
      await log.append(audit(how === 'done' ? 'run.finished' : 'run.stopped', how, ended));
      const again = how === 'done' ? datasets.retrainedBy(ended) : null;
      if (again !== null)
        await log.use(async (chain) => await certifyRetraining(again, ended, { vault, log: chain, nowMs }));
    },
    grantTo: async (publicKey) => {
      ask();
      const grant = await datasets.grantOf(card, leftOut());
      return sealGrant(publicKey, Buffer.from(JSON.stringify(grant), 'utf8'));
    },
  };
}

async function unusedName(wanted: string, { datasets, log }: Registry): Promise<string> {
  for (let count = 1; ; count++) {
    const name = count === 1 ? wanted : `${wanted}.${count}`;
    if (datasets.placeOf(name) === null && !(await hasPaid(log, name))) return name;
  }
}

function expectNotStopped({ datasets }: Registry, run: string, { dataset, kind }: AccessRequest): void {
  const certificate = datasets.stoppedBy(run);
  if (certificate === null) return;
  const why = `people were taken out of ${dataset} (${certificate})`;
  if (kind !== 'join')
    throw new Failure('not-permitted', `This ended here: ${why}. Start a new one; it leaves their rows out.`, {
      withdrawal: certificate,
    });
  throw new Failure(
    'people-withdrawn',
    `This hospital stopped here: ${why}, and the study says that this stops it. It can go on without their rows: give the same command with --without-withdrawn.`,
  );
}

/** What may be used on this computer may not be sent from it for that. */
function expectSameTerms(data: Registry, question: Parameters<typeof permissionFor>[0]): void {
  const forTerms = permissionFor(question, data);
  if (forTerms.kind === 'permitted' || forTerms.reason !== 'consent-missing') return;
  requirePermission({ ...question, termsHash: undefined }, data);
  throw new Failure(
    'not-permitted',
    `The consent for ${question.dataset} in the study ${question.study} is not for the terms of this invitation. A data steward signs one that is: join with --sign "YOUR NAME".`,
  );
}
