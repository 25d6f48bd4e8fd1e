// Opens a saved adapter together with its base model, for the commands that use a trained model.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { orFail } from '../../common/base/failure.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { splitParameters } from '../../ml/engine/parameter-layout.ts';
import { foldedModelOf, loadAdapter, readSidecar, type LoadedAdapter } from '../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { isEncoder } from '../../ml/model/config.ts';
import type { LoraConfig } from '../../ml/model/adapters/lora.ts';
import { publishedClassifier, type PublishedClassifier } from '../../ml/model/heads/published-classifier.ts';
import { ModelDefinition } from '../../ml/model/model-definition.ts';
import { withChangedTensors } from '../../ml/model/weights/changed-store.ts';
import type { EvaluateOptions } from '../../common/options/run-options.ts';
import { hasFields, isGenerative, supports } from '../../common/schemas/tasks/index.ts';
import { initialParameters, openNamedModel } from './run-model.ts';
import { describedSidecar } from './fields/described-form.ts';
import { generalModel, isBuiltInModel } from '../../common/options/built-in-models.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';

type ModelChoice = Pick<EvaluateOptions, 'adapter' | 'model' | 'weights' | 'storeRoot'>;
type EvaluateChoice = ModelChoice & Partial<Pick<EvaluateOptions, 'task' | 'schema' | 'label'>>;

/** A placeholder adapter. An untrained LoRA changes nothing, so the model generates text exactly as it was published. */
export const untrained: LoraConfig = {
  kind: 'lora',
  rank: 1,
  alpha: 1,
  dropout: 0,
  isRankStabilized: false,
  targets: 'all-linear',
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: [0],
};

const baseModelSchema = z.looseObject({
  base_model_name_or_path: z.string().nullish(),
  baseModel: z.string().optional(),
});

/** Returns the base model that the adapter names. A Cloister adapter that names none uses the general encoder. */
function namedBaseModel(folder: string): string {
  const file = ['adapter_config.json', 'cloister.json'].find((name) => existsSync(join(folder, name)));
  if (file === undefined) return generalModel;
  const named = orFail('adapter-invalid', failureMessage('adapterFileDamaged', { file, folder }), () =>
    baseModelSchema.parse(JSON.parse(readFileSync(join(folder, file), 'utf8'))),
  );
  const name = named.base_model_name_or_path ?? named.baseModel;
  if (name !== null && name !== undefined) return name;
  if (existsSync(join(folder, 'cloister.json'))) return generalModel;
  throw failureFor('adapter-invalid', 'baseModelUnnamed');
}

/**
 * Returns the name or path of the model on which to load an adapter. A folded adapter runs on its distilled encoder, even if the user chose
 * the general encoder that its files name, or a copy of it.
 * @throws Failure adapter-invalid, and the failures of opening a model.
 */
export async function baseModelOf(folder: string, chosen: string | null, storeRoot: string): Promise<string> {
  const distilled = foldedModelOf(folder);
  if (distilled === null) return chosen ?? namedBaseModel(folder);
  if (chosen === null || isBuiltInModel(chosen)) return distilled;
  const checkpoint = await openNamedModel(storeRoot, chosen);
  try {
    return checkpoint.sha256() === readSidecar(folder)?.baseModelSha256 ? distilled : chosen;
  } finally {
    checkpoint.close();
  }
}

/** A model that is ready for inference: an adapter with its base model, a published classifier, or a published generative model. */
export type InferenceModel = Pick<LoadedAdapter, 'definition' | 'parameters' | 'sidecar' | 'decision'> & {
  readonly checkpoint: Checkpoint;
  readonly published: PublishedClassifier | null;
};

/**
 * Opens the adapter, or the published model if no adapter is given.
 * @throws Failure model-unsupported if a model without an adapter can neither classify nor generate, and as `openAdapter` does.
 */
export async function openInferenceModel(options: EvaluateChoice): Promise<InferenceModel> {
  const { adapter, model, task, schema = null } = options;
  if (schema !== null && (adapter !== null || (task !== undefined && !hasFields(task))))
    throw failureFor('option-invalid', 'schemaWithAdapter');
  const choice = { schema: schema ?? undefined, label: options.label ?? undefined, isUntrained: true };
  const form =
    schema === null ? null : (await (await import('../../data/forms/read-form.ts')).readForm(choice, null)).form;
  if (adapter !== null) return { ...(await openAdapter({ ...options, adapter })), published: null };
  const checkpoint = await openNamedModel(
    options.storeRoot,
    expectDefined(model ?? undefined, 'model'),
    options.weights,
  );
  const answering = (definition: ModelDefinition): Pick<InferenceModel, 'definition' | 'parameters'> => ({
    definition,
    parameters: splitParameters(definition.layout, initialParameters(definition, 0, checkpoint)),
  });
  if (form !== null && !isEncoder(checkpoint.config)) {
    const writing = new ModelDefinition(checkpoint.config, untrained, { kind: 'languageModel' });
    const sidecar = describedSidecar(form, checkpoint, writing);
    return { ...answering(writing), sidecar, decision: null, checkpoint, published: null };
  }
  if (form !== null || (task !== undefined && hasFields(task))) {
    checkpoint.close();
    throw failureFor('model-unsupported', 'extractionNeedsForm');
  }
  const published =
    task === undefined || supports(task, 'published-classifier') ? publishedClassifier(checkpoint) : null;
  if (published === null && (task === undefined || isGenerative(task)) && !isEncoder(checkpoint.config)) {
    const writing = new ModelDefinition(checkpoint.config, untrained, { kind: 'languageModel' });
    return { ...answering(writing), sidecar: null, decision: null, checkpoint, published };
  }
  if (published === null) {
    checkpoint.close();
    throw failureFor('model-unsupported', 'modelWithoutHead', { name: checkpoint.name });
  }
  const classifying = new ModelDefinition(checkpoint.config, { kind: 'head' }, published.head);
  return { ...answering(classifying), sidecar: null, decision: null, checkpoint, published };
}

/**
 * @param options `adapter` is the folder of a run or of an adapter. If `model` is null, the base model that the adapter names is used.
 * @throws Failure adapter-invalid, adapter-mismatch, and the failures of opening a model.
 */
export async function openAdapter(
  options: Omit<ModelChoice, 'adapter'> & { readonly adapter: string },
): Promise<LoadedAdapter & { readonly checkpoint: Checkpoint }> {
  const folder = adapterFolder(options.adapter);
  if (!existsSync(folder)) throw failureFor('adapter-invalid', 'adapterNotFound', { path: options.adapter });
  if (existsSync(join(folder, 'study.json')))
    throw failureFor('adapter-invalid', 'studyFolderWithoutAdapter', { path: options.adapter });
  const model = await baseModelOf(folder, options.model, options.storeRoot);
  const checkpoint = forQuestion(await openNamedModel(options.storeRoot, model, options.weights), readSidecar(folder));
  const loaded = loadAdapter(folder, checkpoint.config, checkpoint.weights);
  if (loaded.sidecar && loaded.sidecar.baseModelSha256 !== checkpoint.sha256()) {
    throw failureFor('adapter-mismatch', 'otherBaseWeights', { name: checkpoint.name });
  }
  return { ...loaded, checkpoint: { ...checkpoint, weights: withChangedTensors(checkpoint.weights, loaded.changed) } };
}
