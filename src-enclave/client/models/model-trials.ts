// Handles the app's calls for trying out a trained model and for running it on a file.

import { join, parse } from 'node:path';
import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import type { AuditLog } from '../../ledger/audit-log.ts';
import type { Emit, Handlers } from '../../protocol/contracts/contract.ts';
import type { EnclaveContract } from '../../protocol/contracts/enclave-contract.ts';
import type { PredictionProgress, PredictionSummary } from '../../protocol/results/predictions.ts';
import type { OpenDatasets } from '../../registry/dataset-access.ts';
import { moveThreshold } from '../../runs/evaluation/move-threshold.ts';
import { planPrediction, predictFile } from '../../runs/predict/predict-file.ts';
import { underFreeName } from '../../host/save-place.ts';
import { fileColumns } from './file-columns.ts';
import { mistakesOf, testRowsOfRun } from './mistakes.ts';
import { openedModels, type OpenedModelsOptions } from './opened-models.ts';
import { tryCase, wordsOfCase } from './try-it.ts';
import type { TestRows } from '../studies/study-rows.ts';

type TrialCalls = 'tryIt' | 'decidingWords' | 'mistakes' | 'moveThreshold' | 'stopTrying' | 'fileColumns' | 'predict';

export type ModelTrials = {
  readonly handlers: Pick<Handlers<EnclaveContract>['models'], TrialCalls>;
  readonly release: () => Promise<void>;
};

type ModelTrialsOptions = OpenedModelsOptions & {
  readonly openDataset: OpenDatasets;
  /** Returns this hospital's test rows in a study. @throws Failure study-invalid, not-approved, or any failure from reading the rows. */
  readonly studyRows: (id: string) => Promise<TestRows>;
  readonly log: AuditLog;
  readonly emit: Emit<EnclaveContract>;
};

export function createModelTrials({ openDataset, studyRows, log, emit, ...options }: ModelTrialsOptions): ModelTrials {
  const models = openedModels(options);
  let isPredicting = false;
  /** Refuses other calls while a file is being predicted instead of queueing them, because a file may take hours. */
  const use: typeof models.use = async (tried, work) => {
    if (isPredicting)
      throw new Failure('run-busy', 'The model is making predictions for a file. Wait until it finishes, or stop it.');
    return await models.use(tried, work);
  };
  const onProgress = (progress: PredictionProgress): void => emit('models.predicting', progress);
  return {
    release: async () => await models.release(),
    handlers: {
      tryIt: async ({ text, pair, ...tried }) =>
        await use(tried, async (model) => await tryCase(model, { text, pair })),
      decidingWords: async ({ text, pair, ...tried }) =>
        await use(tried, async (model) => await wordsOfCase(model, { text, pair })),
      mistakes: async (tried) =>
        await use(tried, async (model, signal) => {
          const readRows = async () =>
            await (tried.from === 'run' ? testRowsOfRun(model, openDataset) : studyRows(tried.id));
          return await mistakesOf(model, tried, { readRows, log }, signal);
        }),
      moveThreshold: async ({ id, from, find }) => {
        const { files, runs, studyAdapter } = options;
        if (isPredicting)
          throw new Failure(
            'run-busy',
            'The model is making predictions for a file. Wait until it finishes, or stop it.',
          );
        if (from === 'run') runs().expectIdle(id);
        const adapter = from === 'run' ? join(files.folder(id), 'adapter') : (await studyAdapter(id)).folder;
        const { decision } = await moveThreshold(adapter, find);
        await models.release();
        if (from === 'run') await runs().reread(id);
        return { threshold: decision.finding.threshold };
      },
      stopTrying: () => models.stop(),
      fileColumns: async ({ path, reading, ...tried }) =>
        await use(tried, async (model) => await fileColumns(path, reading, model)),
      predict: async ({ path, folder, request, ...tried }) =>
        await use(tried, async (model, signal) => {
          isPredicting = true;
          try {
            const job = await planPrediction(model, { ...request, path }, { signal });
            let summary: PredictionSummary | undefined;
            // Uses the first free file name, or resumes a file that the same job left unfinished.
            const saved = await underFreeName(
              folder,
              [`answers-${parse(path).name}`, `.${job.format}`],
              async (out) => {
                summary = await predictFile(
                  job,
                  { path: out, resumes: true, overwrites: false },
                  { signal, onProgress },
                );
              },
            );
            return { summary: expectDefined(summary, 'summary'), saved };
          } finally {
            isPredicting = false;
          }
        }),
    },
  };
}
