// Reads the studies from their folders, and keeps those up to date that `cloister join` or `offers` changes while the app is open. The main
// process looks only at file sizes, times and locks; the enclave reads the contents.

import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { isFolderTaken } from '../../../src-enclave/common/base/folder-lock.ts';
import type { Client } from '../../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import type { StudyEgress } from '../../../src-enclave/common/schemas/datasets/data-view.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import type { StudyRecord } from '../../../src-enclave/common/schemas/study/study-record.ts';
import { newStudy, type Study } from './study-state.ts';

const watchMs = 5000;

export type StoredStudiesOptions = {
  readonly dataRoot: string;
  readonly enclave: Client<EnclaveContract>['studies'];
  /** Reads from the audit log what studies sent before this launch. */
  readonly sentBefore: Client<EnclaveContract>['audit']['egress'];
  readonly describe: (error: unknown) => FailureRecord;
};

export class StoredStudies {
  readonly all = new Map<string, Study>();
  damaged: readonly string[] = [];
  earlier: readonly StudyEgress[] = [];
  readonly #options: StoredStudiesOptions;
  readonly #onRead: (study: Study, isAtLaunch: boolean) => void;
  readonly #root: string;
  readonly #stamps = new Map<string, string>();
  #loading: Promise<void> | null = null;
  #watch: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: StoredStudiesOptions, onRead: (study: Study, isAtLaunch: boolean) => void) {
    this.#options = options;
    this.#onRead = onRead;
    this.#root = dataFolders(options.dataRoot).studies;
  }

  /** Loads the studies once. If loading fails, the next call retries. */
  async loaded(): Promise<void> {
    this.#loading ??= this.#load().catch((error: unknown) => {
      this.#loading = null;
      throw error;
    });
    await this.#loading;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#watch);
  }

  async #load(): Promise<void> {
    for (const id of await this.#folders()) this.#stamps.set(id, await this.#stamp(id));
    const { studies, damaged } = await this.#options.enclave.list();
    this.earlier = await this.#options.sentBefore();
    this.damaged = damaged;
    for (const record of studies) {
      const study = await this.#read(record);
      this.all.set(record.id, study);
      this.#onRead(study, true);
    }
    this.#watchLater();
  }

  async #read(record: StudyRecord): Promise<Study> {
    const study = newStudy(record, this.earlier);
    // `cloister join` marks its study as paused. Any other lock is that of the app's own last process, which is about to exit.
    study.isElsewhere = record.agreement?.isPaused === true && (await this.#isTaken(record.id));
    try {
      for (const timed of await this.#options.enclave.events({ id: record.id }))
        study.progress = withEvent(study.progress, timed, false);
    } catch (error) {
      study.failure = this.#options.describe(error);
    }
    return study;
  }

  #watchLater(): void {
    // A failed refresh leaves the stamp unchanged, so the next one repeats it.
    const refresh = async (): Promise<void> => {
      for (const id of await this.#folders()) await this.refresh(id).catch(() => {});
      this.#watchLater();
    };
    if (!this.#isClosed) this.#watch = setTimeout(() => void refresh(), watchMs).unref();
  }

  /** Reads a study again if another process has changed its folder. */
  async refresh(id: string): Promise<void> {
    const known = this.all.get(id);
    const [over, before] = [known?.over, known?.record];
    if (known?.process) return;
    const stamp = await this.#stamp(id);
    if (stamp === this.#stamps.get(id)) return;
    const record = (await this.#options.enclave.list()).studies.find((one) => one.id === id);
    // Summing the traffic reads the whole audit log, so it waits until the command has ended.
    const hasEnded = record?.agreement?.isPaused === true && !(await this.#isTaken(id));
    if (hasEnded) this.earlier = await this.#options.sentBefore();
    const read = record && (await this.#read(record));
    // The user may have acted on the study in the meantime.
    if (this.#isClosed || this.all.get(id) !== known || known?.over !== over || known?.record !== before) return;
    this.#stamps.set(id, stamp);
    // Reading the app's own study again would erase its failure, which is not stored.
    if (read === undefined) return;
    const { agreement, leftAtMs, invitedUntil } = read.record;
    const isOfferedAgain = agreement === null && invitedUntil !== before?.invitedUntil;
    if (known && agreement?.isPaused !== true && leftAtMs === before?.leftAtMs && !isOfferedAgain) return;
    const { progress, failure, isElsewhere } = read;
    const study = Object.assign(known ?? read, { record: read.record, progress, failure, isElsewhere });
    if (hasEnded) Object.assign(study, { before: read.before, bytesOut: 0, bytesIn: 0 });
    this.all.set(id, study);
    this.#onRead(study, false);
  }

  /** Returns a text that changes when `cloister join` or `leave` starts, reports an event or ends. Both rewrite the invitation. */
  async #stamp(id: string): Promise<string> {
    const isTaken = await this.#isTaken(id);
    const facts = async (name: string) => await stat(join(this.#root, id, name)).catch(() => null);
    return [(await facts('invitation.cloister-study'))?.mtimeMs, isTaken && (await facts('events.jsonl'))?.size].join();
  }

  readonly #folders = async (): Promise<readonly string[]> => await readdir(this.#root).catch(() => []);
  readonly #isTaken = async (id: string): Promise<boolean> =>
    await isFolderTaken(join(this.#root, id)).catch(() => false);
}
