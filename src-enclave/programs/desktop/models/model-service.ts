// Lists, adds and removes the models of this data folder for the app. Adding is a cancellable job that reports its progress at most ten
// times a second. It opens no connection, because a model from a hub has already been downloaded.

import { basename } from 'node:path';
import { Failure, failureFromRecord } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelCommands, ModelSummary } from '../../../ml/model/store/model-catalogue.ts';
import type { AddProgress } from '../../../ml/model/store/model-store.ts';
import type { Job, ModelRecord } from '../../../common/ipc/app-records.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { sanitiseFailure } from '../../support/sanitise-errors.ts';
import { expectNoPickle } from './pickled.ts';
import { isGenerativeType } from '../../../ml/model/parse-config.ts';

type AddModelInput = Parameters<Handlers<EnclaveContract>['models']['add']>[0];

export type ModelService = {
  list(): Promise<ModelRecord[]>;
  /** @throws Failure model-pickled, or any failure of `ModelCommands.add`. The job's final notification is sent before that. */
  add(input: AddModelInput): Promise<{ readonly name: string }>;
  cancelAdd(jobId: string): void;
  /** @throws Failure model-in-use, model-missing, option-invalid. */
  remove(name: string): Promise<void>;
  /** @throws Failure model-missing if `name` is not in the list of models. Paths are not accepted. */
  expectKnown(name: string): Promise<ModelRecord>;
  end(): Promise<void>;
};

type ModelServiceOptions = {
  readonly models: ModelCommands;
  readonly onJob: (job: Job) => void;
  readonly modelInUse: () => string | null;
  readonly nowMs: () => number;
  readonly paths: readonly string[];
};

const jobNoticeMs = 105;

export function createModelService(options: ModelServiceOptions): ModelService {
  const { models, onJob, modelInUse, nowMs, paths } = options;
  const running = new Map<string, AbortController>();
  const ends = new Set<Promise<unknown>>();

  const runJob = async (input: AddModelInput, signal: AbortSignal): Promise<{ readonly name: string }> => {
    const { jobId, path, title, name, isOwned, hub } = input;
    let job: Job = {
      id: jobId,
      kind: hub === null ? 'add-file' : 'add-hub',
      title,
      state: 'checking',
      file: basename(path),
      doneBytes: 0,
      totalBytes: null,
      startedAtMs: nowMs(),
      model: null,
      failure: null,
    };
    let toldAtMs = performance.now();
    const tell = (change: Partial<Job>): void => {
      const isNews = change.state !== undefined && change.state !== job.state;
      job = { ...job, ...change };
      const now = performance.now();
      if (!isNews && now - toldAtMs < jobNoticeMs) return;
      toldAtMs = now;
      onJob(job);
    };
    onJob(job);
    const onProgress = ({ phase, doneBytes, totalBytes }: AddProgress): void =>
      tell({ state: phase, doneBytes, totalBytes: phase === 'copying' ? totalBytes : null });
    try {
      expectNoPickle(path);
      const added = await models.add(path, {
        ...(name === null ? {} : { name }),
        ...(hub === null ? {} : { origin: hub, suggestedName: hub.repo.split('/').at(-1) ?? hub.repo }),
        move: isOwned,
        onProgress,
        signal,
      });
      tell({ state: 'done', model: added.name });
      return { name: added.name };
    } catch (error) {
      const failure = sanitiseFailure(error, [path, ...paths]);
      tell(failure.code === 'cancelled' ? { state: 'cancelled' } : { state: 'failed', failure });
      throw error instanceof Failure ? failureFromRecord(failure, { cause: error }) : error;
    }
  };

  return {
    list: async () => (await models.list()).map(recordOf),
    async add(input) {
      const abort = new AbortController();
      running.set(input.jobId, abort);
      const work = runJob(input, abort.signal);
      ends.add(work);
      try {
        return await work;
      } finally {
        running.delete(input.jobId);
        ends.delete(work);
      }
    },
    cancelAdd: (jobId) => running.get(jobId)?.abort(failureFor('cancelled', 'addingCancelled')),
    async remove(name) {
      if (modelInUse() === name) throw failureFor('model-in-use', 'modelInUse', { name });
      await models.remove(name);
    },
    async expectKnown(name) {
      const known = (await models.list()).find((model) => model.name === name);
      if (known !== undefined) return recordOf(known);
      throw failureFor('model-missing', 'modelMissing', { name: JSON.stringify(name) });
    },
    async end() {
      for (const abort of running.values()) abort.abort(failureFor('cancelled', 'enclaveClosing'));
      await Promise.allSettled(ends);
    },
  };
}

function recordOf(model: ModelSummary): ModelRecord {
  const { name, modelType, parameters, layers, weights, sizeBytes, sha256, isEmbedded, origin } = model;
  const kind = isGenerativeType(modelType) && { isGenerative: true as const };
  return { name, modelType, ...kind, parameters, layers, weights, sizeBytes, sha256, isEmbedded, origin };
}
