// Measures the time and memory that training on some texts needs on this computer, by timing a few real steps. It is used during an import,
// before a dataset exists.

import { openCheckpoint, type Checkpoint } from '../../../ml/model/checkpoint.ts';
import { isEncoder } from '../../../ml/model/config.ts';
import { createModelStore } from '../../../ml/model/store/model-store.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { TrainingProbe } from '../../../common/schemas/datasets/import-facts.ts';
import { resolveRunOptions, trainSchema } from '../../../common/options/run-options.ts';
import type { TryTraining } from '../../../data/registry/training-sample.ts';
import { computingFor } from './model-computing.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { chooseReading } from '../plan/choose-reading.ts';
import { timeSteps } from '../plan/round-budget.ts';
import { openPlainEngine } from './run-engine.ts';
import { defineModel, initialParameters, openNamedModel } from '../run-model.ts';
import { specOf } from '../../../common/schemas/tasks/index.ts';
import { encodeExamples } from '../../../ml/tasks/index.ts';
import { embeddedModels } from '../../../ml/model/built-in.ts';
import { withModelTargets } from '../../../ml/recipe/model-targets.ts';

/** The number of steps to time. Each runs twice, because the first run compiles its program. */
const steps = 3;

/** Returns a function that times training with the default options of `cloister train`. */
export function trainingProbe({
  cores,
  storeRoot,
}: {
  readonly cores: number;
  readonly storeRoot: string;
}): TryTraining {
  return async ({ task, labels, examples }, signal): Promise<TrainingProbe> => {
    const options = resolveRunOptions('train', trainSchema.parse({}), {
      cores,
      storeRoot,
      given: [],
      datasetTask: task,
    });
    const { adapter, batch } = options;
    const checkpoint =
      specOf(task).needs === 'decoder'
        ? await smallestGenerativeModel(storeRoot)
        : await openNamedModel(storeRoot, options.model);
    try {
      const { config, name } = checkpoint;
      const definition = defineModel(checkpoint, withModelTargets({ ...options, task }, checkpoint.config.hiddenSize), {
        task,
        classes: labels.length,
      });
      const reading = chooseReading(options, definition);
      const { maxTokens } = reading;
      const { texts, truncated } = encodeExamples(examples, checkpoint.tokenizer(), config, { ...reading, task });
      const engine = await openPlainEngine(checkpoint, {
        ...options,
        computing: await computingFor(checkpoint, options),
      });
      try {
        const session = new ModelSession(definition, engine.executor);
        const initial = initialParameters(definition, options.seed, checkpoint);
        const secondsPerStep = await timeSteps({ session, texts, initial }, { batch, steps, seed: 1 }, signal);
        const memoryBytes = process.memoryUsage.rss();
        const adapterBytes = definition.layout.length * Float32Array.BYTES_PER_ELEMENT;
        const cutShare = truncated / texts.length;
        return { model: name, adapter, steps, batch, secondsPerStep, maxTokens, cutShare, memoryBytes, adapterBytes };
      } finally {
        await engine.dispose();
      }
    } finally {
      checkpoint.close();
    }
  };
}

/** Opens the smallest generative model in the store. None ships with Cloister. @throws Failure model-missing. */
async function smallestGenerativeModel(storeRoot: string): Promise<Checkpoint> {
  const store = createModelStore(storeRoot, { embedded: embeddedModels() });
  const known = (await store.list()).toSorted((a, b) => a.parameters - b.parameters);
  for (const { name } of known) {
    const checkpoint = openCheckpoint(await store.resolve(name));
    if (!isEncoder(checkpoint.config)) return checkpoint;
    checkpoint.close();
  }
  throw failureFor('model-missing', 'cannotTime');
}
