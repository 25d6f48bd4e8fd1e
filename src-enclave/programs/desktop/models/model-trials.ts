// Handles the app's calls for using a trained model: on a typed text, on a file or on the rest of its dataset. It also moves the model's
// threshold and keeps the model of a test run.

import { join, parse } from 'node:path';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import type { Emit, Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { formReviewCalls } from '../../../common/ipc/form-review-calls.ts';
import { isActivelySampled } from '../../../common/schemas/datasets/dataset.ts';
import { OpenQuestion } from '../../../common/schemas/datasets/file-questions.ts';
import type { PredictionProgress, PredictionSummary } from '../../../common/schemas/results/predictions.ts';
import type { TriedModel, tryingCalls } from '../../../common/schemas/results/tried-models.ts';
import { hasTarget } from '../../../common/schemas/tasks/index.ts';
import { findDataset, type OpenDatasets } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { DatasetTable } from '../../../data/registry/table/dataset-table.ts';
import { moveThreshold } from '../../../workflows/runs/evaluation/move-threshold.ts';
import { planPrediction, predictFile } from '../../../workflows/runs/predict/predict-file.ts';
import type { Predictor } from '../../../workflows/runs/predict/predictor.ts';
import { predictTable } from '../../../workflows/runs/table/predict-table.ts';
import { rowPredictor } from '../../../workflows/runs/table/row-predictor.ts';
import { expectSameRows, keepTestRun, permittedStudy } from '../../../workflows/runs/provenance/keep-test-run.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';
import { chat } from './chat.ts';
import { fileColumns } from './file-columns.ts';
import { formHandlers } from './form-handlers.ts';
import { mistakesOf, testRowsOfRun } from './mistakes.ts';
import { openedModels, type OpenedModelsOptions } from './opened-models.ts';
import { tryCase, wordsOfCase } from './try-it.ts';
import type { TestRows } from '../studies/study-rows.ts';
import { compareRows, rightRows } from '../../../workflows/runs/table/compare-models.ts';
import { scoringOf, scorableModel, unseenByModel } from '../../../workflows/runs/table/table-models.ts';
import { modelUse } from '../../../data/registry/table/model-in-use.ts';
import { expectUsable } from '../../../ml/model/adapters/unusable-mark.ts';

type TestRunCalls = keyof typeof tryingCalls | keyof typeof formReviewCalls | 'fileColumns' | 'predict' | 'predictRest';

export type ModelTrials = {
  readonly handlers: Pick<Handlers<EnclaveContract>['models'], TestRunCalls | 'chat'>;
  readonly release: () => Promise<void>;
};

type ModelTrialsOptions = OpenedModelsOptions & {
  readonly dataRoot: string;
  readonly openDataset: OpenDatasets;
  /** Returns this hospital's test rows in a study. @throws Failure study-invalid, not-approved, or any failure from reading the rows. */
  readonly studyRows: (id: string) => Promise<TestRows>;
  /** Returns the registered dataset that this hospital uses in a study, or null if it uses none. @throws Failure study-invalid. */
  readonly studyDataset: (id: string) => Promise<string | null>;
  /** @throws Failure vault-locked. */
  readonly storedData: () => Promise<HospitalData>;
  readonly nowMs: () => number;
  readonly log: AuditLog;
  readonly emit: Emit<EnclaveContract>;
};

export function createModelTrials(options: ModelTrialsOptions): ModelTrials {
  const { files, runs, studyAdapter, openDataset, studyRows, studyDataset, storedData, nowMs, log, emit } = options;
  const { dataRoot } = options;
  const models = openedModels(options);
  let isPredicting = false;
  /** Refuses other calls while a file is being predicted instead of queueing them, because a file may take hours. */
  const expectFree = (): void => {
    if (isPredicting) throw failureFor('run-busy', 'predicting');
  };
  const use: typeof models.use = async (tried, work) => {
    expectFree();
    return await models.use(tried, work);
  };
  const onProgress = (progress: PredictionProgress): void => emit('models.predicting', progress);
  const restOf = async ({ id, from }: TriedModel) => {
    const dataset = from === 'run' ? runs().expectIdle(id).dataset : await studyDataset(id);
    if (dataset === null) return null;
    const data = await storedData();
    const name = findDataset(data, dataset).dataset;
    const model = scorableModel(data, dataRoot, name, { id, from });
    const card = model && data.datasets.version(name, model.version).card;
    return card && hasTarget(card.task) ? { card, model } : null;
  };
  const predicting = async <T>(
    { id, from }: TriedModel,
    work: (model: Predictor, isTestRun: boolean, signal: AbortSignal) => Promise<T>,
  ) =>
    await use({ id, from }, async (model, signal) => {
      expectUsable(from === 'run' ? join(files.folder(id), 'adapter') : (await studyAdapter(id)).folder);
      isPredicting = true;
      try {
        return await work(model, from === 'run' && runs().summary(id).trial !== null, signal);
      } finally {
        isPredicting = false;
      }
    });
  return {
    release: async () => await models.release(),
    handlers: {
      chat: async (asked) => await use(asked, async (model, signal) => await chat(model, asked, emit, signal)),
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
      ...formHandlers({ use, storedData, nowMs }),
      moveThreshold: async ({ id, from, find, threshold }) => {
        expectFree();
        if (from === 'run') runs().expectIdle(id);
        const adapter = from === 'run' ? join(files.folder(id), 'adapter') : (await studyAdapter(id)).folder;
        const { decision } = await moveThreshold(adapter, threshold === undefined ? find : { threshold });
        await models.release();
        if (from === 'run') await runs().reread(id);
        return { threshold: decision.finding.threshold };
      },
      stopTrying: () => models.stop(),
      fileColumns: async ({ path, reading, ...tried }) =>
        await use(tried, async (model) => await fileColumns(path, reading, model)),
      predict: async ({ path, request, folder, ...tried }) =>
        await predicting(tried, async (model, isTestRun, signal) => {
          const job = await planPrediction(
            model,
            { ...request, path, isTestRun },
            { signal, refusals: openDataset.refusals },
          );
          let summary: PredictionSummary | undefined;
          // Uses the first free file name, or resumes a file that the same job left unfinished.
          const saved = await underFreeName(folder, [`answers-${parse(path).name}`, `.${job.format}`], async (out) => {
            summary = await predictFile(job, { path: out, resumes: true, overwrites: false }, { signal, onProgress });
          });
          return { summary: expectDefined(summary, 'summary'), saved };
        }).catch((error: unknown) => {
          // No answer can make a model's redaction cover another language.
          if (!(error instanceof OpenQuestion) || error.question.kind === 'language') throw error;
          return { question: error.question };
        }),
      rest: async (tried) => {
        const card = (await restOf(tried))?.card;
        return card ? { dataset: card.dataset, title: card.title, isActivelySampled: isActivelySampled(card) } : null;
      },
      predictRest: async ({ dataset, ...tried }) =>
        await predicting(tried, async (model, isTestRun, signal) => {
          const rest = await restOf(tried);
          if (rest?.card.dataset !== dataset) throw failureFor('option-invalid', 'otherTexts');
          const table = new DatasetTable(await storedData(), dataset, nowMs);
          const isUnseen = await unseenByModel(table.data, dataRoot, rest.model);
          const predictor = rowPredictor(model, table.card.form);
          await predictTable(
            table,
            predictor,
            { ...tried, number: rest.model.number, isTestRun },
            { signal, onProgress, isUnseen },
          ).finally(() => emit('datasets.changed', { atMs: nowMs() }));
        }),

      compare: async ({ dataset, ...other }) => {
        const table = new DatasetTable(await storedData(), dataset, nowMs);
        const inUse = modelUse(table.data, table.card).modelInUse ?? other;
        const score = async ({ id, from }: TriedModel) => {
          const { isUnseen } = await scoringOf(table.data, dataRoot, dataset, { id, from });
          return await use(
            { id, from },
            async (model, signal) => await rightRows(table, rowPredictor(model, table.card.form), isUnseen, signal),
          );
        };
        return compareRows(await score(inUse), await score(other));
      },

      keepTestRun: async ({ id }) => {
        const { trial, state } = runs().summary(id);
        if (trial?.dataset === undefined || state !== 'finished') throw failureFor('option-invalid', 'cannotKeep');
        const data = await storedData();
        const { study, permission } = permittedStudy(data, trial.dataset, nowMs());
        const run = { folder: files.folder(id), dataset: trial.dataset };
        await expectSameRows(data, run);
        if (study === null) return permission;
        await keepTestRun(data, { ...run, study }, nowMs);
        await runs().keep(id, study);
        // The open model still has the test run's options.
        if (!isPredicting) await models.release();
        emit('datasets.changed', { atMs: nowMs() });
        return permission;
      },
    },
  };
}
