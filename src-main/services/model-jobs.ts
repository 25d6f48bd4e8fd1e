// Runs the background jobs that add a model from a chosen file or from a hub. The main process downloads, because it has network access;
// the enclave checks and copies, because it is the one that opens untrusted files. Partial downloads are kept for the next attempt.

import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import {
  checkHubRequest,
  downloadModel,
  type HubRequest,
} from '../../src-enclave/workflows/host/hub/download-model.ts';
import type { HubFetch } from '../../src-enclave/workflows/host/hub/hub-client.ts';
import { withoutDownload } from '../../src-enclave/workflows/host/hub/hub-cache.ts';
import { withDownloadFolder } from '../../src-enclave/workflows/host/hub/partial-downloads.ts';
import type { Client } from '../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import type { FailureRecord } from '../../src-enclave/common/schemas/results/run-record.ts';
import type { Job } from '../contract/index.ts';
import type { TicketedPath } from './tickets.ts';

const noticeMs = 100;
const maxEndedJobs = 20;

type ModelJobsOptions = {
  readonly enclave: { readonly models: Pick<Client<EnclaveContract>['models'], 'add' | 'cancelAdd' | 'expectUsable'> };
  readonly downloads: string;
  readonly fetch: typeof fetch;
  readonly onJob: (job: Job) => void;
  /** Called when the hub responds for the first time in a job. */
  readonly onHubAnswered: (repo: string) => void;
  readonly describe: (error: unknown) => FailureRecord;
  readonly onEnded: (job: Job) => void;
};

export type HubChoice = {
  readonly repo: string;
  readonly revision: string;
  readonly file: string | null;
  readonly name: string | null;
  readonly mirror: string;
  readonly token: string | null;
};

export class ModelJobs {
  readonly #options: ModelJobsOptions;
  readonly #jobs = new Map<string, Job>();
  readonly #aborts = new Map<string, AbortController>();
  readonly #running = new Set<Promise<void>>();
  /** Maps each download folder's name to the ID of the job that writes to it. */
  readonly #downloading = new Map<string, string>();
  #notifiedAtMs = -Infinity;

  constructor(options: ModelJobsOptions) {
    this.#options = options;
  }

  get isWorking(): boolean {
    return this.#running.size > 0;
  }

  get jobs(): readonly Job[] {
    return [...this.#jobs.values()];
  }

  addFile({ path, isOwned, fileName }: TicketedPath, name: string | null): string {
    return this.#start('add-file', fileName, async (jobId) => {
      try {
        return await this.#options.enclave.models.add({ jobId, path, title: fileName, name, isOwned, hub: null });
      } finally {
        if (isOwned) await rm(path, { recursive: true, force: true });
      }
    });
  }

  /**
   * Starts a download and returns its job ID. A duplicate request returns the existing job, because two jobs would write to the same
   * folder.
   * @throws Failure option-invalid if the request does not name a valid hub model.
   */
  addFromHub({ repo, revision, file, name, mirror, token }: HubChoice): string {
    const request: HubRequest = { model: repo, revision, file, mirror };
    const checked = checkHubRequest(request);
    const { folderName } = checked;
    const known = this.#downloading.get(folderName);
    if (known !== undefined) return known;
    const id = this.#start('add-hub', checked.repo, async (jobId, signal) => {
      const folder = join(this.#options.downloads, folderName);
      const { models } = this.#options.enclave;
      const title = checked.repo;
      const cached = await withoutDownload(process.env, checked);
      if (cached !== null)
        return await models.add({ jobId, path: cached.path, title, name, isOwned: false, hub: cached.origin });
      return await withDownloadFolder({ folder, repo: title }, async () => {
        const { path, origin } = await downloadModel(request, {
          folder,
          fetch: this.#fetchFor(title),
          token,
          signal,
          beforeWeights: async (begun) => await models.expectUsable({ path: begun }),
          onProgress: ({ file: current, doneBytes, totalBytes }) =>
            this.#change(jobId, { state: 'downloading', file: basename(current), doneBytes, totalBytes }),
        });
        return await models.add({ jobId, path, title, name, isOwned: true, hub: origin });
      });
    });
    // Registering the job after `#start` is safe, because the job can only finish in a later turn of the event loop.
    this.#downloading.set(folderName, id);
    return id;
  }

  #fetchFor(repo: string): HubFetch {
    const { fetch, onHubAnswered } = this.#options;
    let hasAnswered = false;
    return async (url, init) => {
      const response = await fetch(url, init);
      if (!hasAnswered) onHubAnswered(repo);
      hasAnswered = true;
      return response;
    };
  }

  onEnclaveJob(job: Job): void {
    const known = this.#jobs.get(job.id);
    // Final states are ignored here. They are reported when the enclave's call returns.
    if (known === undefined || ['done', 'failed', 'cancelled'].includes(job.state)) return;
    this.#change(job.id, { state: job.state, file: job.file, doneBytes: job.doneBytes, totalBytes: job.totalBytes });
  }

  cancel(jobId: string): void {
    const abort = this.#aborts.get(jobId);
    if (abort === undefined) return;
    abort.abort();
    // This is not awaited, because the enclave may still be starting.
    void this.#options.enclave.models.cancelAdd({ jobId }).catch(() => {});
  }

  dismiss(jobId: string): void {
    if (!this.#aborts.has(jobId)) this.#jobs.delete(jobId);
  }

  /** Aborts all jobs. Downloads stop on the signal, and work inside the enclave stops when the enclave exits. */
  stop(): void {
    for (const abort of this.#aborts.values()) abort.abort();
  }

  async settled(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  #start(
    kind: Job['kind'],
    title: string,
    work: (jobId: string, signal: AbortSignal) => Promise<{ readonly name: string }>,
  ): string {
    const id = randomUUID();
    const abort = new AbortController();
    this.#aborts.set(id, abort);
    this.#forgetOldest();
    const job: Job = {
      id,
      kind,
      title,
      state: 'waiting',
      file: null,
      doneBytes: 0,
      totalBytes: null,
      startedAtMs: Date.now(),
      model: null,
      failure: null,
    };
    this.#jobs.set(id, job);
    this.#options.onJob(job);
    const running = this.#run(id, abort.signal, work).finally(() => this.#running.delete(running));
    this.#running.add(running);
    return id;
  }

  async #run(
    id: string,
    signal: AbortSignal,
    work: (jobId: string, signal: AbortSignal) => Promise<{ readonly name: string }>,
  ): Promise<void> {
    let end: Partial<Job>;
    try {
      const { name } = await work(id, signal);
      end = { state: 'done', model: name };
    } catch (error) {
      const failure = this.#options.describe(error);
      end = signal.aborted || failure.code === 'cancelled' ? { state: 'cancelled' } : { state: 'failed', failure };
    }
    this.#aborts.delete(id);
    for (const [folderName, jobId] of this.#downloading) if (jobId === id) this.#downloading.delete(folderName);
    this.#change(id, end);
    const job = this.#jobs.get(id);
    if (job !== undefined) this.#options.onEnded(job);
  }

  /** Updates a job. Progress is reported at most ten times a second, and a change of state immediately. */
  #change(id: string, change: Partial<Job>): void {
    const before = this.#jobs.get(id);
    if (before === undefined) return;
    const job = { ...before, ...change };
    this.#jobs.set(id, job);
    const now = performance.now();
    if (job.state === before.state && now - this.#notifiedAtMs < noticeMs) return;
    this.#notifiedAtMs = now;
    this.#options.onJob(job);
  }

  #forgetOldest(): void {
    const ended = [...this.#jobs.values()].filter(({ id }) => !this.#aborts.has(id));
    for (const { id } of ended.slice(0, Math.max(0, ended.length - maxEndedJobs))) this.#jobs.delete(id);
  }
}
