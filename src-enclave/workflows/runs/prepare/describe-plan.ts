// Writes down what the stages of preparing a run have decided, as plan.json stores it.

import { productVersion } from '../../../common/base/assets.ts';
import { planOptions } from '../../../common/options/recorded.ts';
import type { RunPlan } from '../../../common/schemas/results/run-events.ts';
import type { Computing } from '../../../ml/engine/choose-engine.ts';
import { isPromptMethod } from '../../../ml/model/model-definition.ts';
import { plannedFederation, plannedTraining } from '../../../ml/recipe/stored.ts';
import { dataFields } from '../run-data.ts';
import type { BuiltModel } from './build-model.ts';
import { partitionName, type EncodedData } from './encode-data.ts';
import type { RunData } from './read-data.ts';
import { foldsOf, type RunRequest } from './run-request.ts';

type Decided = RunRequest & {
  readonly data: RunData;
  readonly encoded: EncodedData;
  readonly model: BuiltModel;
  readonly computing: Computing;
};

function describeData({ options, data: { dataset, registered }, encoded }: Decided): RunPlan['data'] {
  const { texts, truncated, reading } = encoded;
  return {
    name: dataset.name,
    sha256: dataset.sha256,
    task: dataset.task,
    fields: dataFields({ ...options, person: dataset.plainFile?.person, dataset: registered?.name ?? null }),
    labels: [...dataset.labels],
    train: texts.train.length,
    validation: texts.validation.length,
    test: texts.test.length,
    truncated,
    ...reading,
    ...(dataset.masking && { masking: dataset.masking }),
    ...(options.splitsByHash && { splitsByHash: true }),
    ...(dataset.leftOut && { leftOut: dataset.leftOut }),
  };
}

function describeAdapter({ options, data, model }: Decided): RunPlan['adapter'] {
  const { recipe, definition, from, described, privacy } = model;
  const { adapterConfig: adapter, layout, head } = definition;
  const isLora = adapter.kind === 'lora';
  const choosesHead = options.command === 'train' && head.kind !== 'languageModel';
  return {
    kind: recipe.adapter,
    rank: isLora ? adapter.rank : null,
    alpha: isLora ? adapter.alpha : null,
    dropout: isLora ? adapter.dropout : 0,
    targets: isLora ? (adapter.targets === 'all-linear' ? ['all-linear'] : [...adapter.targets]) : [],
    ...planOptions('adapter', recipe),
    virtualTokens: isPromptMethod(adapter) ? recipe.virtualTokens : null,
    trainableParameters: layout.length,
    ...(recipe.sparse && { sparse: recipe.sparse }),
    ...(from && { from }),
    ...(described && { describedLabels: described.labels }),
    ...(!privacy && described?.planned),
    ...(choosesHead && { classifier: data.published ? 'published' : 'new' }),
  };
}

function describeTraining({ options, model: { recipe, privacy } }: Decided): RunPlan['training'] {
  const folds = foldsOf(options);
  const noise = options.command === 'train' ? privacy?.parties['train'] : undefined;
  return {
    ...plannedTraining(recipe),
    ...(folds !== null && { folds }),
    // DP-SGD samples its batches at random, so the plan records their expected size.
    ...(noise && { batchSize: Math.max(1, Math.round(noise.sampleRate * noise.people)) }),
  };
}

function describeFederation({ options, encoded: { hospitals }, model }: Decided): RunPlan['federation'] {
  if (options.command === 'train' || hospitals === null) return null;
  return {
    hospitals: hospitals.map(({ id, rows, labelCounts }) => ({ id, examples: rows.length, labelCounts })),
    ...plannedFederation(model.recipe),
    partition: partitionName(options),
    compare: options.compare,
  };
}

export function describePlan(decided: Decided): RunPlan {
  const { options, checkpoint, saved, computing } = decided;
  const { privacy, described } = decided.model;
  const release = saved === null || options.resume.kind === 'again' ? productVersion() : saved.release;
  return {
    schema: 1,
    ...(release !== undefined && { release }),
    command: options.command,
    seed: options.seed,
    model: {
      name: checkpoint.name,
      sha256: checkpoint.sha256(),
      modelType: checkpoint.config.modelType,
      weights: checkpoint.weightFormat,
      parameters: checkpoint.parameters,
    },
    data: describeData(decided),
    adapter: describeAdapter(decided),
    training: describeTraining(decided),
    ...(computing.arithmetic !== 'float32' && { arithmetic: computing.arithmetic }),
    ...(computing.inferenceArithmetic && { inferenceArithmetic: computing.inferenceArithmetic }),
    ...(options.shielding !== null && { shielding: options.shielding }),
    ...(privacy && { privacy: { ...privacy, ...described?.planned } }),
    federation: describeFederation(decided),
  };
}
