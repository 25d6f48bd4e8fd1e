// Writes down what the stages of preparing a run have decided, as plan.json stores it.

import { productVersion } from '../../../common/base/assets.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { Computing } from '../../../ml/engine/choose-engine.ts';
import { maxGradientNorm } from '../../../ml/training/scale-to-dataset.ts';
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
  const { texts, truncated } = encoded;
  return {
    name: dataset.name,
    sha256: dataset.sha256,
    fields: dataFields({ ...options, person: dataset.plainFile?.person, dataset: registered?.name ?? null }),
    train: texts.train.length,
    validation: texts.validation.length,
    test: texts.test.length,
    truncated,
    ...(dataset.masking && { masking: dataset.masking }),
    ...(options.splitsByHash && { splitsByHash: true }),
    ...(dataset.leftOut && { leftOut: dataset.leftOut }),
  };
}

function describeAdapter({ options, data, model }: Decided): RunPlan['adapter'] {
  const { definition, from, described, privacy } = model;
  const { adapterConfig: adapter, layout, head } = definition;
  const targets = adapter.kind === 'lora' ? adapter.targets : [];
  const choosesHead = options.command === 'train' && head.kind !== 'languageModel';
  return {
    modules: [targets].flat(),
    trainableParameters: layout.length,
    ...(from && { from }),
    ...(!privacy && described?.planned),
    ...(choosesHead && { classifier: data.published ? 'published' : 'new' }),
  };
}

function describeFederation({ options, encoded: { hospitals } }: Decided): RunPlan['federation'] {
  if (options.command === 'train' || hospitals === null) return null;
  return {
    hospitals: hospitals.map(({ id, rows, labelCounts }) => ({ id, examples: rows.length, labelCounts })),
    partition: partitionName(options),
    compare: options.compare,
  };
}

export function describePlan(decided: Decided): RunPlan {
  const { options, checkpoint, saved, computing } = decided;
  const { recipe, privacy, described } = decided.model;
  const folds = foldsOf(options);
  const release = saved === null || options.resume.kind === 'again' ? productVersion() : saved.release;
  return {
    schema: 2,
    ...(release !== undefined && { release }),
    command: options.command,
    model: {
      name: checkpoint.name,
      sha256: checkpoint.sha256(),
      modelType: checkpoint.config.modelType,
      weights: checkpoint.weightFormat,
      parameters: checkpoint.parameters,
    },
    data: describeData(decided),
    recipe,
    adapter: describeAdapter(decided),
    maxGradientNorm,
    ...(folds !== null && { folds }),
    ...(computing.arithmetic !== 'float32' && { arithmetic: computing.arithmetic }),
    ...(computing.inferenceArithmetic && { inferenceArithmetic: computing.inferenceArithmetic }),
    ...(options.shielding !== null && { shielding: options.shielding }),
    ...(privacy && { privacy: { ...privacy, ...described?.planned } }),
    federation: describeFederation(decided),
  };
}
