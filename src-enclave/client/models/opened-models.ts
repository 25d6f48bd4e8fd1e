// The trained model that somebody tries: that of a run or of a study, opened once and kept for the next question until a run needs
// the memory. One piece of work at a time.

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { Failure } from '../../base/failure.ts';
import { createInTurn } from '../../base/in-turn.ts';
import { createExecutor } from '../../engine/choose-engine.ts';
import type { Checkpoint } from '../../model/checkpoint.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import type { Decision } from '../../protocol/decision.ts';
import { readingOf } from '../../protocol/reading.ts';
import type { ModelFacts, TriedModel } from '../../protocol/tried-models.ts';
import { computingFor } from '../../runs/model-computing.ts';
import { openAdapter } from '../../runs/open-adapter.ts';
import { initialParameters } from '../../runs/run-model.ts';
import { openStoredRun, type StoredRun } from '../../runs/stored-run.ts';
import { ModelSession } from '../../training/model-session.ts';
import { optionsOf, type ChoiceSurroundings } from '../runs/choice-options.ts';
import type { RunFiles } from '../runs/run-files.ts';
import type { RunManager } from '../runs/run-manager.ts';

export type OpenedModel = ModelFacts & {
  readonly checkpoint: Checkpoint;
  readonly session: ModelSession;
  readonly initial: Float32Array;
  readonly parameters: Float32Array;
  /** Belongs to `parameters`. */
  readonly decision: Decision | null;
  /** Null for a study's. */
  readonly run: StoredRun | null;
  readonly dispose: () => Promise<void>;
};

type OpenedModels = {
  /**
   * @param work Its signal tells that a run needs the memory.
   * @throws Failure run-missing, run-busy, run-nothing-to-export, study-invalid and those of opening a model.
   */
  use<T>(tried: TriedModel, work: (model: OpenedModel, signal: AbortSignal) => Promise<T>): Promise<T>;
  stop(): void;
  /** The same, and lets the open model go. */
  release(): Promise<void>;
};

export type OpenedModelsOptions = {
  readonly files: RunFiles;
  readonly surroundings: ChoiceSurroundings;
  readonly runs: () => RunManager;
  /** The folder of the adapter that a study has combined last. @throws Failure run-nothing-to-export. */
  readonly studyAdapter: (id: string) => Promise<string>;
};

async function openStudyModel(adapter: string, { cores, modelsFolder }: ChoiceSurroundings): Promise<OpenedModel> {
  const { definition, parameters, sidecar, decision, checkpoint } = await openAdapter({
    adapter,
    model: null,
    weights: 'stored',
    storeRoot: modelsFolder,
  });
  if (sidecar === null) {
    checkpoint.close();
    throw new Failure('adapter-invalid', 'This adapter does not say what it was trained for.');
  }
  const computing = await computingFor(checkpoint, {
    engine: 'auto',
    arithmetic: 'auto',
    storeRoot: modelsFolder,
    threads: cores,
  });
  const executor = createExecutor(computing, weightSource(checkpoint.weights), cores);
  const { task, labels } = sidecar;
  return {
    task,
    labels,
    ...readingOf(sidecar),
    checkpoint,
    session: new ModelSession(definition, executor),
    initial: initialParameters(definition, 0, checkpoint),
    parameters: flatParameters(definition.layout, parameters),
    decision,
    run: null,
    dispose: async () => {
      await executor.dispose();
      checkpoint.close();
    },
  };
}

/** A study writes its adapter anew after each round. */
const writtenAtMs = async (adapter: string): Promise<number> =>
  (await stat(join(adapter, 'adapter_model.safetensors'))).mtimeMs;

export function openedModels({ files, surroundings, runs, studyAdapter }: OpenedModelsOptions): OpenedModels {
  let open: { readonly key: string; readonly model: OpenedModel } | null = null;
  let working: AbortController | null = null;
  const inTurn = createInTurn();

  const close = async (): Promise<void> => {
    const closing = open;
    open = null;
    await closing?.model.dispose();
  };
  const ofRun = async (id: string): Promise<OpenedModel> => {
    const folder = files.folder(id);
    const run = await openStoredRun(folder, optionsOf(runs().expectIdle(id), folder, surroundings));
    const { task, labels } = run.plan.data;
    const { checkpoint, session, initial, parameters } = run;
    return {
      task,
      labels,
      ...readingOf(run.plan.data),
      checkpoint,
      session,
      initial,
      parameters,
      decision: run.decision,
      run,
      dispose: async () => await run.dispose(),
    };
  };
  const opened = async ({ id, from }: TriedModel): Promise<OpenedModel> => {
    // Two models in memory, and each slowed by the other: the run goes first.
    if (runs().isAtWork)
      throw new Failure('run-busy', 'A run is under way. Wait until it ends, or pause or stop it, and try again.');
    const adapter = from === 'study' ? await studyAdapter(id) : null;
    const { roundsDone } = adapter === null ? runs().summary(id) : { roundsDone: await writtenAtMs(adapter) };
    const key = `${from} ${id} ${roundsDone}`;
    if (open?.key === key) return open.model;
    await close();
    const model = adapter === null ? await ofRun(id) : await openStudyModel(adapter, surroundings);
    open = { key, model };
    return model;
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
