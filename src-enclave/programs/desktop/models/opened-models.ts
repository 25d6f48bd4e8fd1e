// Caches the trained model, from a run or a study, that the user is trying out. It stays open for the next request until a run needs the
// memory. Requests are handled one at a time.

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { readDecision } from '../../../ml/model/adapters/decision-file.ts';
import type { TriedModel } from '../../../common/schemas/results/tried-models.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { describedSidecar } from '../../../workflows/runs/fields/described-form.ts';
import { askedReading, openPredictor, type Predictor } from '../../../workflows/runs/predict/predictor.ts';
import { readLanguages } from '../../../workflows/runs/predict/model-languages.ts';
import { readProfile } from '../../../workflows/runs/predict/text-profile.ts';
import { initialParameters } from '../../../workflows/runs/run-model.ts';
import { openStoredRun, type StoredRun } from '../../../workflows/runs/folder/stored-run.ts';
import { optionsOf, type ChoiceSurroundings } from '../runs/choice-options.ts';
import type { RunFiles } from '../runs/run-files.ts';
import type { RunManager } from '../runs/run-manager.ts';
import type { StudyAdapter } from '../studies/study-service.ts';

export type OpenedModel = Predictor & {
  /** The adapter's parameters before any training. */
  readonly initial: Float32Array;
  /** The run that trained the model, or null if it comes from a study or is untrained. */
  readonly run: StoredRun | null;
};

/** A published generative model that fills a form from the descriptions of its fields. */
type DescribedModel = { readonly model: string; readonly form: Form };

type OpenedModels = {
  /**
   * Opens the model if necessary, and runs `work` with it.
   * @param work Its signal aborts when the user stops it or a run needs the memory.
   * @throws Failure run-missing, run-busy, run-nothing-to-export, study-invalid, or any failure from opening a model.
   */
  use<T>(tried: TriedModel | DescribedModel, work: (model: OpenedModel, signal: AbortSignal) => Promise<T>): Promise<T>;
  stop(): void;
  /** Aborts the current work, as `stop` does, and also closes the open model. */
  release(): Promise<void>;
};

export type OpenedModelsOptions = {
  readonly files: RunFiles;
  readonly surroundings: ChoiceSurroundings;
  readonly runs: () => RunManager;
  /** @throws Failure run-nothing-to-export. */
  readonly studyAdapter: (id: string) => Promise<StudyAdapter>;
};

async function openSaved(
  chosen: Pick<Parameters<typeof openPredictor>[0], 'adapter' | 'model' | 'maskIdentifiers'>,
  { cores, modelsFolder }: ChoiceSurroundings,
): Promise<OpenedModel> {
  const model = await openPredictor({
    ...chosen,
    weights: 'stored',
    engine: 'auto',
    arithmetic: 'auto',
    storeRoot: modelsFolder,
    threads: cores,
  });
  return { ...model, initial: initialParameters(model.session.definition, 0, model.checkpoint), run: null };
}

/** @throws Failure model-unsupported if the model is not generative. */
async function openDescribed(
  { model: name, form }: DescribedModel,
  surroundings: ChoiceSurroundings,
): Promise<OpenedModel> {
  const model = await openSaved({ adapter: null, model: name }, surroundings);
  try {
    const { definition } = model.session;
    if (!isGenerative(model.task)) throw failureFor('model-unsupported', 'notGenerative', { name });
    const sidecar = describedSidecar(form, model.checkpoint, definition);
    const { task, labels } = sidecar;
    return { ...model, task, labels, ...askedReading(task, { sidecar, published: null, definition }) };
  } catch (error) {
    await model.dispose();
    throw error;
  }
}

/** Returns the modification time of an adapter's weights, which a study rewrites after each round. */
const writtenAtMs = async (adapter: string): Promise<number> =>
  (await stat(join(adapter, 'adapter_model.safetensors'))).mtimeMs;

export function openedModels({ files, surroundings, runs, studyAdapter }: OpenedModelsOptions): OpenedModels {
  let open: { readonly key: string; readonly model: OpenedModel } | null = null;
  let working: AbortController | null = null;
  const inTurn = createSerialQueue();

  const close = async (): Promise<void> => {
    const closing = open;
    open = null;
    await closing?.model.dispose();
  };
  const ofRun = async (id: string): Promise<OpenedModel> => {
    const folder = files.folder(id);
    const profile = await readProfile(join(folder, 'adapter'));
    const languages = await readLanguages(folder);
    const datasetTask = runs().summary(id).task ?? undefined;
    const run = await openStoredRun(folder, optionsOf(runs().expectIdle(id), folder, { ...surroundings, datasetTask }));
    const { task, labels } = run.plan.recipe;
    const { checkpoint, session, initial, parameters } = run;
    return {
      task,
      labels,
      ...askedReading(task, { sidecar: run.plan.recipe, published: null, definition: run.definition }),
      masking: run.plan.data.masking ?? null,
      profile,
      languages,
      decoding: run.decoding,
      checkpoint,
      session,
      initial,
      parameters,
      decision: run.decision,
      run,
      dispose: async () => await run.dispose(),
    };
  };
  const cached = async (key: string, openModel: () => Promise<OpenedModel>): Promise<OpenedModel> => {
    if (open?.key === key) return open.model;
    await close();
    const model = await openModel();
    open = { key, model };
    return model;
  };
  const opened = async (tried: TriedModel | DescribedModel): Promise<OpenedModel> => {
    // An active run takes priority, because two models would both take memory and slow each other down.
    if (runs().isWorking) throw failureFor('run-busy', 'runActive');
    if ('form' in tried)
      return await cached(JSON.stringify(tried), async () => await openDescribed(tried, surroundings));
    const { id, from } = tried;
    const adapter = from === 'study' ? await studyAdapter(id) : null;
    const { roundsDone } = adapter === null ? runs().summary(id) : { roundsDone: await writtenAtMs(adapter.folder) };
    // The decision is part of the cache key, because its threshold may have been moved.
    const decision = readDecision(adapter?.folder ?? join(files.folder(id), 'adapter'));
    return await cached(JSON.stringify([from, id, roundsDone, decision]), async () =>
      adapter === null
        ? await ofRun(id)
        : await openSaved({ adapter: adapter.folder, model: null, maskIdentifiers: adapter.isRedacted }, surroundings),
    );
  };
  return {
    use: async (tried, work) =>
      await inTurn(async () => {
        const controller = new AbortController();
        working = controller;
        try {
          return await work(await opened(tried), controller.signal);
        } finally {
          working = null;
        }
      }),
    stop: () => working?.abort(),
    release: async () => {
      working?.abort();
      await inTurn(close);
    },
  };
}
