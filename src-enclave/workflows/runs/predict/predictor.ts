// Opens a trained model for inference, together with the settings that determine how it reads a text.

import { failureFor, terminalOr } from '../../../common/i18n/failure-messages.ts';
import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { isEncoder } from '../../../ml/model/config.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import type { Masking } from '../../../common/schemas/datasets/masking.ts';
import type { TextProfile } from '../../../common/schemas/results/predictions.ts';
import { readingOf, type Reading } from '../../../common/options/reading.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import { arithmeticSchema } from '../../../common/schemas/results/run-plan.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import type { ModelFacts } from '../../../common/schemas/results/tried-models.ts';
import { responseLimit } from '../../../ml/training/generation/response-length.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { chooseReading, readingForInference, withSystem } from '../plan/choose-reading.ts';
import { inferenceComputing } from '../compute/inference-computing.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { openInferenceModel } from '../open-adapter.ts';
import { hasPair, isGenerative } from '../../../common/schemas/tasks/index.ts';
import { classesOf } from '../../../ml/model/model-definition.ts';
import type { TrainedModel } from '../../../ml/tasks/task-kind.ts';
import { readLanguages } from './model-languages.ts';
import { readProfile } from './text-profile.ts';
import { maskingFor } from '../../../common/schemas/tasks/fields/form.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import { chosenDecoding } from '../../../common/options/decoding.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import { maskStyleFor } from '../../../ml/model/adapters/adapter-files.ts';

export type Predictor = TrainedModel & {
  /** How input texts are redacted. Null if they are not, because the model was trained on unredacted texts. */
  readonly masking: Masking | null;
  readonly profile: TextProfile | null;
  /** The languages of the training texts. It is empty if they are unknown. */
  readonly languages: readonly string[];
  /** Opens the model in each other arithmetic that `auto` may have chosen on an earlier day. The caller disposes of the result. */
  readonly alternatives?: readonly (() => Pick<Predictor, 'session' | 'dispose'>)[];
  readonly dispose: () => Promise<void>;
};

type PredictorChoice = Pick<
  EvaluateOptions,
  'adapter' | 'model' | 'weights' | 'storeRoot' | 'engine' | 'arithmetic' | 'threads' | 'hasChosenThreads'
> & {
  /** Determines the task of a classifier that does not record what it was trained for. */
  readonly hasPair?: boolean;
  /** True to redact identifiers even if the adapter does not record that it was trained on redacted texts. */
  readonly maskIdentifiers?: boolean;
  /** A system prompt that replaces the one used in training. */
  readonly system?: string | null;
  readonly maxNewTokens?: number | null;
  readonly decoding?: Decoding | null;
};

/**
 * Returns the text encoding settings used in training, except that a generative model accepts prompts as long as it can hold, as with
 * `generate`.
 */
export function askedReading(task: Task, model: Parameters<typeof readingForInference>[0]): Reading {
  const { sidecar: trained, definition } = model;
  if (!isGenerative(task) || (trained !== null && trained.whole !== true)) return readingForInference(model);
  const { maxTokens } = chooseReading({ task, maxTokens: null }, definition);
  return readingOf({ ...trained, maxTokens: Math.max(maxTokens, trained?.maxTokens ?? 0), whole: true });
}

/** @throws Failure as `openInferenceModel`, and engine-failed. */
export async function openPredictor(choice: PredictorChoice): Promise<Predictor> {
  const { checkpoint, definition, parameters, sidecar, decision, published } = await openInferenceModel(choice);
  try {
    const { head, layout } = definition;
    const classes = classesOf(head);
    const style = maskStyleFor(sidecar);
    const task = sidecar?.task ?? (classes === 0 ? 'generation' : choice.hasPair === true ? 'pair' : 'classification');
    if (choice.maxNewTokens && !isGenerative(task)) throw failureFor('option-invalid', 'responseLimitUnused');
    const profile = choice.adapter === null ? null : await readProfile(adapterFolder(choice.adapter));
    const languages = await readLanguages(choice.adapter);
    const computing = await inferenceComputing(checkpoint, choice);
    const threads = engineThreads(choice, checkpoint.config);
    const executor = createExecutor(computing, weightSource(checkpoint.weights), threads);
    // A generative model gets no alternatives, because a second copy of it may not fit into memory.
    const hasAlternatives = choice.arithmetic === 'auto' && computing.engine === 'onnx' && isEncoder(checkpoint.config);
    const alternatives = arithmeticSchema.options
      .filter((arithmetic) => hasAlternatives && arithmetic !== computing.arithmetic)
      .map((arithmetic) => () => {
        const other = createExecutor({ ...computing, arithmetic }, weightSource(checkpoint.weights), threads);
        return { session: new ModelSession(definition, other), dispose: async () => await other.dispose() };
      });
    return {
      task,
      // Unnamed labels get the same default names as in transformers.
      labels: sidecar?.labels ?? published?.labels ?? Array.from({ length: classes }, (_, row) => `LABEL_${row}`),
      ...withSystem(askedReading(task, { sidecar, published, definition }), task, choice.system),
      masking: sidecar?.masking ?? (choice.maskIdentifiers === true ? maskingFor(sidecar?.form, { style }) : null),
      decision,
      maxNewTokens: choice.maxNewTokens ?? (sidecar?.whole && responseLimit(sidecar)),
      decoding: chosenDecoding(choice.decoding, { ...sidecar, task }),
      profile,
      languages,
      checkpoint,
      session: new ModelSession(definition, executor),
      parameters: flatParameters(layout, parameters),
      alternatives,
      dispose: async () => {
        await executor.dispose();
        checkpoint.close();
      },
    };
  } catch (error) {
    checkpoint.close();
    throw error;
  }
}

/** @throws Failure option-invalid if a second text is missing for a pair task, or is given for any other task. */
export function expectTexts(model: ModelFacts, isGiven: boolean, second: string): void {
  if (isGiven === hasPair(model.task)) return;
  throw failureFor('option-invalid', isGiven ? 'secondTextUnused' : 'secondTextNeeded', { second: terminalOr(second) });
}
