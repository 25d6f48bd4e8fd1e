// Opens the model of a run that is not currently running, from its journal. It has the adapter of the last completed round, or the final
// adapter of a centralised run. No training data is read, and the run's folder is not modified.

import { trainingComputing } from '../compute/model-computing.ts';
import { join } from 'node:path';
import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { openJournal } from '../../../common/base/journal.ts';
import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import type { Executor } from '../../../ml/engine/executor.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { loadAdapter, readSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { readDecision } from '../../../ml/model/adapters/decision-file.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { trainedDecoding } from '../../../common/options/decoding.ts';
import { maskingOfRunOptions } from '../../../migrations/adapter.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { responds } from '../../../common/schemas/tasks/index.ts';
import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import { unpackModel } from '../../../ml/training/linear/published-model.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { chosenOptions } from '../plan/chosen-options.ts';
import type { AdapterOrigin } from './run-adapter.ts';
import { withPooling } from '../choose-pooling.ts';
import { defineModel, initialParameters, openNamedModel, startPrefix } from '../run-model.ts';
import { decodeRunState } from './run-state.ts';
import { deltasOfRun } from './server-files.ts';
import { sparseOf } from '../../../ml/recipe/recipe.ts';
import { wordColumns } from '../../../ml/model/adapters/word-file.ts';
import { forQuestion } from '../../../ml/model/asked-model.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import { readRunPlan } from './read-plan.ts';
import { privateKeywords } from '../../../ml/training/head-first/description-start.ts';

export type StoredRun = Omit<AdapterOrigin, 'lineage'> & {
  readonly checkpoint: Checkpoint;
  readonly options: SimulateOptions | TrainOptions;
  /** The parameters before any training, from which round 1 started. */
  readonly initial: Float32Array;
  readonly parameters: Float32Array;
  /** The decision rule that was saved with the run's adapter or published with the shared model. Null if there is none yet. */
  readonly decision: Decision | null;
  /** The number of completed rounds. It is 0 for a centralised run. */
  readonly round: number;
  dispose(): Promise<void>;
};

function nothingToExport(given: SimulateOptions | TrainOptions): Failure {
  return failureFor(
    'run-nothing-to-export',
    given.command === 'simulate' ? 'noAdapterBeforeRound' : 'noAdapterBeforeEnd',
  );
}

/**
 * @param given Options that would resume the run in `folder`.
 * @throws Failure run-nothing-to-export if the run has no adapter yet; run-invalid, model-missing, adapter-mismatch.
 */
export async function openStoredRun(folder: string, given: SimulateOptions | TrainOptions): Promise<StoredRun> {
  if (given.resume.kind !== 'folder') throw nothingToExport(given);
  const entry = await (await openJournal(folder, 'state')).read();
  const state = entry === null ? null : decodeRunState(entry.bytes, deltasOfRun(folder));
  const round = state?.shared?.round ?? 0;
  if (state === null || (round === 0 && !state.isFinished)) throw nothingToExport(given);
  const saved = await readRunPlan(folder);
  const { options } = await chosenOptions(given);
  const masking = saved.data.masking ?? maskingOfRunOptions(options);
  const plan = masking === null ? saved : { ...saved, data: { ...saved.data, masking } };
  const checkpoint = forQuestion(await openNamedModel(options.storeRoot, options.model, options.weights), options);
  let executor: Executor | null = null;
  const dispose = async (): Promise<void> => {
    await executor?.dispose();
    checkpoint.close();
  };
  try {
    if (checkpoint.sha256() !== plan.model.sha256)
      throw failureFor('adapter-mismatch', 'otherBaseModel', { name: plan.model.name });
    const { task, labels, tagger, split, frozenLayers } = plan.recipe;
    const base = { ...sparseOf(options), split, frozenLayers };
    const shared = state.shared && unpackModel(state.shared.adapter, wordColumns(plan.recipe));
    const { definition, parameters: adapter } =
      shared === null
        ? loadAdapter(join(folder, 'adapter'), checkpoint.config, checkpoint.weights)
        : {
            definition: defineModel(
              checkpoint,
              { ...withPooling(checkpoint, options), tagger },
              {
                task,
                classes: labels.length,
                ...base,
              },
            ).withWords(shared.words ?? privateKeywords(plan.recipe)),
            parameters: shared.adapter,
          };
    executor = createExecutor(
      await trainingComputing(checkpoint, options, plan),
      weightSource(checkpoint.weights),
      engineThreads(options, checkpoint.config),
    );
    const session = new ModelSession(definition, executor);
    const initial = initialParameters(definition, plan.recipe.seed, checkpoint);
    await startPrefix(session, checkpoint.tokenizer(), initial);
    const parameters = flatParameters(definition.layout, adapter);
    return {
      plan,
      definition,
      session,
      baseModel: options.model,
      checkpoint,
      options,
      initial,
      parameters,
      decision: readDecision(join(folder, 'adapter'), labels.length) ?? shared?.decision ?? null,
      decoding: responds(task) ? storedDecoding(folder, plan) : undefined,
      round: shared === null ? (plan.recipe.federation?.rounds ?? 0) : round,
      dispose,
    };
  } catch (error) {
    await dispose();
    throw error;
  }
}

/** An unfinished simulation has no adapter yet, so its plan decides. */
function storedDecoding(folder: string, { recipe }: RunPlan): StoredRun['decoding'] {
  const sidecar = readSidecar(join(folder, 'adapter'));
  return sidecar === null ? trainedDecoding(recipe) : sidecar.decoding;
}
