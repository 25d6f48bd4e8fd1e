// Runs the studies that this hospital has joined, each in its own process, with the main process as an untrusted relay. The main process
// sees only encrypted bytes, terms, counts and verdicts. The client enclave stores the agreements.

import { availableParallelism } from 'node:os';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import {
  HospitalKilled,
  startHospital,
  type HospitalProcess,
  type HospitalProcessOptions,
} from '../../../src-enclave/workflows/host/hospital-host.ts';
import { PermittedHospital } from '../../../src-enclave/workflows/host/permitted-hospital.ts';
import type { Client } from '../../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import type {
  HospitalEvent,
  SealedClass,
  ServerAnswer,
} from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { TrainingHours } from '../../../src-enclave/common/schemas/study/training-hours.ts';
import type {
  StudyAccelerator,
  StudyAnswer,
  StudyView,
} from '../../../src-enclave/common/schemas/study/study-record.ts';
import type { ActivityEntry } from '../../contract/app-contract.ts';
import type { Shell } from '../shell.ts';
import { StoredStudies, type StoredStudiesOptions } from './stored-studies.ts';
import { acceleratorOf } from './study-accelerator.ts';
import { unlinked, withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import { askModel, compareWithLocalOnly, type Question } from './study-follow-ups.ts';
import { permitOf } from './study-permit.ts';
import { hasWork, isNewStage, mayRestartAfterCrash, newStudy, stateOf, viewOf, type Study } from './study-state.ts';

const noticeMs = 500;
const firstRestartMs = 1000;

type StudyRunsOptions = StoredStudiesOptions & {
  readonly shell: Pick<Shell, 'fork' | 'hospitalModule' | 'acceleratorModule' | 'proxyOf'>;
  readonly onChanged: (view: StudyView) => void;
  readonly onRemoved: (id: string) => void;
  readonly onActivity: (
    kind: ActivityEntry['kind'],
    object: string,
    outcome?: ActivityEntry['outcome'],
    code?: string,
  ) => void;
  readonly onNeedsAttention: (what: 'run-finished' | 'run-needs-attention') => void;
  /** Reports the encrypted bytes sent and received over the network. */
  readonly onTraffic: (host: string, use: SealedClass | null, up: number, down: number) => void;
  readonly onConnect: (host: string) => void;
  /** Records sent bytes in the audit log. If that fails, the study stops sending. */
  readonly countEgress: Client<EnclaveContract>['audit']['countEgress'];
  readonly onOutput: (line: string) => void;
};

export class StudyRuns {
  readonly #options: StudyRunsOptions;
  readonly #stored: StoredStudies;
  readonly #studies: Map<string, Study>;
  #isOver = false;

  constructor(options: StudyRunsOptions) {
    this.#options = options;
    this.#stored = new StoredStudies(options, (study, isAtLaunch) => {
      if (isAtLaunch && hasWork(study) && !this.#isOver) this.#start(study);
      this.#changed(study);
    });
    this.#studies = this.#stored.all;
    // A load error is reported later, to the callers that ask for the studies.
    this.#stored.loaded().catch(() => {});
  }

  async list(): Promise<StudyView[]> {
    await this.#stored.loaded();
    return [...this.#studies.values()].map(viewOf);
  }

  /** Lists the studies that cannot be read. Reopening a study's invitation repairs it. */
  async damaged(): Promise<string[]> {
    await this.#stored.loaded();
    return [...this.#stored.damaged];
  }

  /** True if quitting would interrupt a study. A study that was left does not count: its server is notified at the next launch. */
  get hasActiveStudy(): boolean {
    return [...this.#studies.values()].some(
      ({ process, errand, record }) => process !== null && errand === null && record.leftAtMs === null,
    );
  }

  async open(path: string): Promise<StudyView> {
    await this.#stored.loaded();
    const record = await this.#options.enclave.open({ path });
    const known = this.#studies.get(record.id);
    const study = known ?? newStudy(record, this.#stored.earlier);
    study.record = record;
    this.#studies.set(record.id, study);
    this.#stored.damaged = this.#stored.damaged.filter((id) => id !== record.id);
    if (known === undefined) this.#options.onActivity('study-opened', record.terms.title);
    // A hospital whose place was reset has been waiting for this invitation.
    const { code } = study.failure ?? study.progress.link.failure ?? {};
    if (code !== 'enrolment-refused') this.#changed(study);
    else if (study.process === null) await this.resume(record.id);
    else this.restart(record.id);
    return viewOf(study);
  }

  /** Lists the studies whose invitations have just arrived as offers. */
  async addOffered(ids: readonly string[]): Promise<void> {
    await this.#stored.loaded();
    for (const id of ids) {
      await this.#stored.refresh(id);
      this.#options.onActivity('study-opened', this.#studies.get(id)?.record.terms.title ?? id);
    }
  }

  async agree(request: Parameters<Client<EnclaveContract>['studies']['agree']>[0]): Promise<StudyView> {
    const study = this.#find(request.id);
    const record = await this.#options.enclave.agree(request);
    // The study may already be running with other rows.
    await this.#stop(study);
    study.record = record;
    this.#options.onActivity('study-agreed', study.record.terms.title);
    this.#start(study);
    return viewOf(study);
  }

  async pause(id: string): Promise<void> {
    const study = this.#find(id);
    study.record = await this.#options.enclave.setPaused({ id, isPaused: true });
    await this.#stop(study);
    this.#options.onActivity('study-paused', study.record.terms.title);
    this.#changed(study);
  }

  async resume(id: string): Promise<void> {
    const study = this.#find(id);
    study.record = await this.#options.enclave.setPaused({ id, isPaused: false });
    study.crashTimesMs = [];
    this.#options.onActivity('study-resumed', study.record.terms.title);
    if (study.process === null && stateOf(study) !== 'finished') this.#start(study);
    else this.#changed(study);
  }

  /** Sets the accelerator from the next step on. A study that failed because of the previous accelerator resumes. */
  async setAccelerator(id: string, accelerator: StudyAccelerator | null): Promise<void> {
    const study = this.#find(id);
    study.record = await this.#options.enclave.setAccelerator({ id, accelerator });
    if (study.failure?.code.startsWith('accelerator-') === true) return await this.resume(id);
    this.restart(id);
  }

  /** Continues with another pad book. A study that failed because of the previous one resumes. */
  async setPadBook(id: string, padBook: string): Promise<StudyView> {
    const study = this.#find(id);
    study.record = await this.#options.enclave.setPadBook({ id, padBook });
    if (study.failure?.code === 'pad-unusable') await this.resume(id);
    else this.restart(id);
    return viewOf(study);
  }

  async setHours(id: string, hours: TrainingHours | null): Promise<void> {
    const study = this.#find(id);
    study.record = await this.#options.enclave.setHours({ id, hours });
    this.restart(id);
  }

  /** Restarts a running study's process, so that it reads the changed agreement. */
  restart(id: string): void {
    const study = this.#find(id);
    if (study.process !== null && stateOf(study) === 'running') {
      study.needsRestart = true;
      study.process.stop();
    }
    this.#changed(study);
  }

  async leave(id: string): Promise<void> {
    const study = this.#find(id);
    await this.#stop(study);
    study.record = await this.#options.enclave.leave({ id });
    this.#options.onActivity('study-left', study.record.terms.title);
    // The process starts only to tell the server that this hospital has left.
    this.#start(study);
  }

  async remove(id: string): Promise<void> {
    const study = this.#find(id);
    if (study.record.leftAtMs !== null) await this.#stop(study);
    await this.#options.enclave.remove({ id });
    this.#studies.delete(id);
    if (study.notice !== null) clearTimeout(study.notice);
    this.#options.onActivity('study-removed', study.record.terms.title);
    this.#options.onRemoved(id);
  }

  /** Requests fresh attestation evidence from the server, or reconnects if the study had failed. */
  async checkServer(id: string): Promise<void> {
    const study = this.#find(id);
    if (study.process !== null) return study.process.checkServer();
    if (stateOf(study) === 'failed') await this.resume(id);
  }

  /** Closes all study connections at once and opens no new ones. Running studies are paused until resumed. */
  async closeGate(): Promise<void> {
    const open = [...this.#studies.values()].filter(({ process, restart }) => process !== null || restart !== null);
    for (const { process } of open) process?.shut();
    // All are stopped before anything is awaited, so that none can restart in the meantime.
    const stopped = open.map(async (study) => await this.#stop(study));
    if (open.length > 0) this.#options.onActivity('gate-closed', String(open.length));
    await Promise.all(
      open.map(async (study) => await (study.errand === null ? this.pause(study.record.id) : undefined)),
    );
    await Promise.all(stopped);
  }

  /** Queries the model that a finished study's server hosts. @throws Failure as for `askModel`. */
  async ask(id: string, asks: Question, onAnswer: (answer: StudyAnswer) => void): Promise<StudyAnswer> {
    const study = this.#find(id);
    return await askModel(study, asks, (onTold) => this.#start(study, onTold), onAnswer);
  }

  /** Compares a finished study with local-only training. @throws Failure as for `compareWithLocalOnly`. */
  async compare(id: string): Promise<void> {
    const study = this.#find(id);
    try {
      await compareWithLocalOnly(study, () => this.#start(study));
    } finally {
      this.#changed(study);
    }
  }

  async stopFollowUp(id: string): Promise<void> {
    const study = this.#find(id);
    if (study.errand !== null) await this.#stop(study);
  }

  /** Restarts the studies that were waiting for the vault to be unlocked. */
  vaultOpened(): void {
    for (const study of this.#studies.values())
      if (study.process === null && study.failure?.code === 'vault-locked') this.#start(study);
  }

  /** Stops every study's process at its next step. The studies resume at the next launch. */
  async dispose(): Promise<void> {
    this.#isOver = true;
    this.#stored.close();
    await Promise.all([...this.#studies.values()].map(async (study) => await this.#stop(study)));
    for (const { notice } of this.#studies.values()) if (notice !== null) clearTimeout(notice);
  }

  /** Reloads a study's evaluation after its model's decision threshold was changed. */
  async rereadResult(id: string): Promise<void> {
    const last = (await this.#options.enclave.events({ id })).at(-1);
    const study = this.#studies.get(id);
    if (study !== undefined && last?.event.kind === 'evaluation')
      this.#handleEvent(study, last.event, last.atMs, false);
  }

  #find(id: string): Study {
    const study = this.#studies.get(id);
    if (study?.isElsewhere === true) throw failureFor('data-folder-in-use', 'studyRunByCommandLine');
    if (study !== undefined) return study;
    throw failureFor('study-invalid', 'studyGone');
  }

  #start(study: Study, onAnswer: (answer: ServerAnswer) => void = () => {}): HospitalProcess {
    const { shell, dataRoot, enclave, onTraffic, onConnect, onOutput } = this.#options;
    const { record, errand } = study;
    const { id } = record;
    const { host } = new URL(record.server);
    study.failure = null;
    study.progress = unlinked({ ...study.progress, refusal: null }, Date.now(), 'preparing');
    const optionsFor = (isTakingBack: boolean): HospitalProcessOptions => ({
      job: {
        dataRoot,
        study: id,
        threads: availableParallelism(),
        ...errand,
        ...(isTakingBack && { takesBack: true }),
      },
      onAnswer,
      grantKey: async (publicKey) => (await enclave.grantKey({ id, publicKey })).sealed,
      member: async (question) => await enclave.askMember({ id, question }),
      fork: shell.fork,
      modulePath: shell.hospitalModule,
      ...(errand === null ? acceleratorOf(record, shell, enclave) : {}),
      ...(shell.proxyOf === null ? {} : { proxyOf: shell.proxyOf }),
      onOutput,
      onConnect: () => onConnect(host),
      onCounted: async (counted) => {
        const of = { study: study.record.terms.id, process: running.processId ?? 0 };
        await this.#options.countEgress({ ...of, ...counted }).catch((error: unknown) => {
          if (study.process === running) {
            study.failure = this.#options.describe(error);
            running.stop();
          }
          throw error;
        });
      },
      onBytes: (up, down, use) => {
        study.bytesOut += up;
        study.bytesIn += down;
        onTraffic(host, use, up, down);
        this.#changedSoon(study);
      },
      onEvent: (event, atMs, isReplayed) => this.#handleEvent(study, event, atMs, !isReplayed),
    });
    const permit = permitOf(study, enclave);
    const running = permit === null ? startHospital(optionsFor(false)) : new PermittedHospital({ permit, optionsFor });
    study.process = running;
    study.over = running.ended
      .then(
        () => null,
        (error: unknown) => error,
      )
      // A follow-up task's error goes to its caller and does not fail the study.
      .then((error) => this.#ended(study, running, errand === null ? error : null));
    this.#changed(study);
    return running;
  }

  async #stop(study: Study): Promise<void> {
    if (study.restart !== null) clearTimeout(study.restart);
    study.restart = null;
    study.needsRestart = false;
    study.process?.stop();
    await study.over;
  }

  #handleEvent(study: Study, event: HospitalEvent, atMs: number, isLive: boolean): void {
    const before = study.progress;
    study.progress = withEvent(before, { event, atMs }, isLive);
    if (isLive) {
      const { title } = study.record.terms;
      if (event.kind === 'verified' && !event.isAgain) this.#options.onActivity('server-verified', title);
      if (event.kind === 'refused') this.#options.onActivity('server-refused', title, 'failed', 'attestation-refused');
      if (event.kind === 'members' && event.state === 'asked') this.#options.onNeedsAttention('run-needs-attention');
      if (event.kind === 'finished') {
        this.#options.onActivity('study-finished', title);
        this.#options.onNeedsAttention('run-finished');
      }
    }
    if (isLive && isNewStage(before, study.progress)) this.#changed(study);
    else this.#changedSoon(study);
  }

  #ended(study: Study, process: HospitalProcess, error: unknown): void {
    if (study.process !== process) return;
    study.process = null;
    const nowMs = Date.now();
    study.progress = unlinked(study.progress, nowMs, 'idle');
    if (study.needsRestart && !this.#isOver) {
      study.needsRestart = false;
      this.#start(study);
      return;
    }
    if (error !== null && !isCancelled(error) && !this.#isOver) this.#failed(study, error, nowMs);
    this.#changed(study);
  }

  #failed(study: Study, error: unknown, nowMs: number): void {
    if (error instanceof HospitalKilled && mayRestartAfterCrash(study, nowMs)) {
      this.#options.onActivity('study-interrupted', study.record.terms.title, 'failed', error.code);
      const delayMs = firstRestartMs * 2 ** (study.crashTimesMs.length - 1);
      study.restart = setTimeout(() => {
        study.restart = null;
        if (!this.#isOver && study.process === null && hasWork(study)) this.#start(study);
      }, delayMs);
      return;
    }
    study.failure = this.#options.describe(error);
    if (study.failure.code === 'accelerator-wrong')
      void this.#options.enclave.noteAccelerator({ id: study.record.id, isWrong: true }).catch(() => {});
    if (study.failure.code === 'software-not-approved') void this.#reread(study).catch(() => {});
    // The study resumes automatically when the user unlocks the vault.
    if (study.failure.code === 'vault-locked') return;
    this.#options.onActivity('study-failed', study.record.terms.title, 'failed', study.failure.code);
    this.#options.onNeedsAttention('run-needs-attention');
  }

  /** Reloads a study's record after its process has fetched a new attestation policy. */
  async #reread(study: Study): Promise<void> {
    const { studies } = await this.#options.enclave.list();
    study.record = studies.find(({ id }) => id === study.record.id) ?? study.record;
    this.#changed(study);
  }

  #changed(study: Study): void {
    if (study.notice !== null) clearTimeout(study.notice);
    study.notice = null;
    this.#options.onChanged(viewOf(study));
  }

  #changedSoon(study: Study): void {
    study.notice ??= setTimeout(() => this.#changed(study), noticeMs);
  }
}

const isCancelled = (error: unknown): boolean => error instanceof Failure && error.code === 'cancelled';
