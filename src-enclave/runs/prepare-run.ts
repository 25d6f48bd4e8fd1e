// From a person's options to everything a run needs: model, data as tokens, adapter, engine and the plan that says it
// all. Whatever cannot work is refused here, before a run folder is made.

import { createHash } from 'node:crypto';
import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import { createRandom } from '../base/random.ts';
import { partitionByHash } from '../data/by-hash.ts';
import { withMaskedSpansNoted } from '../data/masked-spans.ts';
import type { TaskDataset } from '../data/task-data.ts';
import { partitionDirichlet, partitionIid, labelsOfRow, rarestLabels } from '../data/partition.ts';
import type { Computing } from '../engine/choose-engine.ts';
import { computingFor } from './compute/model-computing.ts';
import type { Executor } from '../engine/executor.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import { isPromptMethod, type ModelDefinition } from '../model/model-definition.ts';
import { poolingNote } from './choose-pooling.ts';
import type { DataNote } from '../protocol/words/note-words.ts';
import type { RunPlan } from '../protocol/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../protocol/options/run-options.ts';
import { fingerprintTexts, type EncodedText } from '../training/batching/encode.ts';
import { openSession } from '../training/activations/activation-cache.ts';
import type { ModelSession } from '../training/model-session.ts';
import { maxGradientNorm, warmupFraction } from '../training/recipe.ts';
import { isSelected } from '../protocol/datasets/dataset.ts';
import type { OpenDataset, OpenDatasets } from '../registry/dataset-access.ts';
import { FrozenModel } from '../training/head-first/frozen-model.ts';
import { writes, expectSupport, supports } from '../protocol/tasks/index.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import { evaluatorOf } from '../tasks/index.ts';
import { chooseReading, expectMostlyRead } from './plan/choose-reading.ts';
import { labelsOutsideNoise } from './plan/dp-labels.ts';
import { chooseRecipe } from './plan/choose-recipe.ts';
import { encodeRows } from './encode-rows.ts';
import { startRunFromDescriptions } from './label-descriptions.ts';
import { dataFields, openChosenData, type DataControls } from './run-data.ts';
import { openPlainEngine, type OpenEngine } from './compute/run-engine.ts';
import {
  defineModel,
  expectCut,
  initialParameters,
  openNamedModel,
  sparseOf,
  splitOf,
  startPrefix,
  type SharedOptions,
} from './run-model.ts';
import { textsToAnswer } from './evaluation/written-answers.ts';
import { beginFrom } from './plan/earlier-adapter.ts';
import { expectMemory } from './plan/what-fits.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import { startingClassifier } from './plan/starting-classifier.ts';
import { planOptions } from '../protocol/options/recorded.ts';

export type Parts<T> = { readonly train: T; readonly validation: T; readonly test: T };

export type PreparedRun = {
  readonly plan: RunPlan;
  readonly definition: ModelDefinition;
  readonly session: ModelSession;
  readonly executor: Executor;
  readonly computing: Computing;
  readonly baseModel: string;
  readonly texts: Parts<readonly EncodedText[]>;
  readonly labels: readonly string[];
  readonly evaluator: Evaluator;
  /** The texts of each hospital, by its id; null without a federation. */
  readonly hospitals: ReadonlyMap<string, readonly EncodedText[]> | null;
  /** The same as places in `texts.train`. */
  readonly hospitalRows: ReadonlyMap<string, readonly number[]> | null;
  readonly initial: Float32Array;
  /** Test rows that a model that writes is to answer. */
  readonly toAnswer: readonly EncodedText[];
  readonly tokenizer: TextTokenizer;
  /** Null where the plan has no head fitted first. */
  readonly frozen: FrozenModel | null;
  /** Fingerprint of all tokens and labels, their order and who holds them: a run continues only with the same. */
  readonly inputsSha256: string;
  /** Null for a file and for the sample. */
  readonly registered: OpenDataset | null;
  /** What reading the rows came upon. */
  readonly dataNotes: readonly DataNote[];
  dispose(): Promise<void>;
};

function partitionTrain(options: SimulateOptions, dataset: TaskDataset): readonly (readonly number[])[] {
  const { partition, hospitals, seed } = options;
  const name = partition.kind === 'dirichlet' ? `dirichlet:${partition.alpha}` : partition.kind;
  const fixed = dataset.partitions.get(name);
  if (fixed?.length === hospitals) return fixed;
  const alpha = partition.kind === 'dirichlet' ? partition.alpha : null;
  if (options.splitsByHash) return partitionByHash(dataset.examples.train, { hospitals, alpha, seed });
  const labels = rarestLabels(dataset.examples.train);
  const random = createRandom(seed, 'partition');
  if (partition.kind !== 'dirichlet') return partitionIid(labels, hospitals, random);
  return partitionDirichlet(
    labels,
    hospitals,
    partition.alpha,
    random,
    Math.min(8, Math.max(1, Math.floor(labels.length / (4 * hospitals)))),
  );
}

function planHospitals(parts: readonly (readonly number[])[], dataset: TaskDataset) {
  return parts.map((rows, index) => {
    const labels = rows.flatMap((row) => labelsOfRow(expectDefined(dataset.examples.train[row], 'row')));
    return {
      id: `hospital-${index + 1}`,
      examples: rows.length,
      labelCounts: dataset.labels.map((_, label) => labels.filter((value) => value === label).length),
    };
  });
}

function describeAdapter(options: SharedOptions, definition: ModelDefinition): RunPlan['adapter'] {
  const { adapterConfig: adapter, layout } = definition;
  const isLora = adapter.kind === 'lora';
  return {
    kind: options.adapter,
    rank: isLora ? adapter.rank : null,
    alpha: isLora ? adapter.alpha : null,
    dropout: isLora ? adapter.dropout : 0,
    targets: isLora ? (adapter.targets === 'all-linear' ? ['all-linear'] : [...adapter.targets]) : [],
    ...planOptions('adapter', options),
    virtualTokens: isPromptMethod(adapter) ? options.virtualTokens : null,
    trainableParameters: layout.length,
  };
}

async function inputsSha256(
  texts: Parts<readonly EncodedText[]>,
  hospitals: readonly (readonly number[])[] | null,
  signal: AbortSignal | undefined,
): Promise<string> {
  const hash = createHash('sha256');
  for (const part of [texts.train, texts.validation, texts.test]) await fingerprintTexts(hash, part, signal);
  for (const rows of hospitals ?? []) hash.update(Int32Array.from([rows.length, ...rows]));
  return hash.digest('hex');
}

/**
 * Reads model and data and builds the session.
 * @param datasets Opens registered datasets; null where there are none.
 * @throws Failure for everything a person can put right; nothing has been written then.
 */
export async function prepareRun(
  options: SimulateOptions | TrainOptions,
  datasets: OpenDatasets | null,
  openEngine: OpenEngine = openPlainEngine,
  controls: DataControls = {},
): Promise<PreparedRun> {
  const checkpoint = await openNamedModel(options.storeRoot, options.model, options.weights);
  try {
    return await prepareWith(checkpoint, options, datasets, openEngine, controls);
  } catch (error) {
    checkpoint.close();
    throw error;
  }
}

/** Of letters that are longer together, only the tokens are held. */
const mostCharacters = 16_000_000;

async function prepareWith(
  checkpoint: Checkpoint,
  options: SimulateOptions | TrainOptions,
  datasets: OpenDatasets | null,
  openEngine: OpenEngine,
  controls: DataControls,
): Promise<PreparedRun> {
  const { config } = checkpoint;
  const command = 'hospitals' in options ? 'simulate' : 'train';
  // Refused before any data is read.
  const { split, keptLayers } = 'hospitals' in options ? splitOf(options, config) : {};
  if (split) expectSupport(options.task, 'split');
  const askedCut = ('hospitals' in options ? keptLayers : options.cut) ?? null;
  if (askedCut !== null) expectCut(askedCut, config.layers);
  const { dataset: chosen, registered } = await openChosenData(
    options,
    command,
    datasets,
    {},
    { ...controls, mostCharacters },
  );
  if (chosen.examples.test.length === 0)
    throw new Failure(
      'data-empty',
      'The split leaves no test rows, so nothing could be said about the result. Give a split with test rows, or more data.',
    );
  if (registered !== null && isSelected(registered.card) && 'folds' in options && options.folds !== null)
    throw new Failure(
      'option-invalid',
      `Proposals chose the training rows of ${registered.card.title}, so cross-validation would not test on a random sample. Leave it out, or label all rows.`,
    );
  const ofLabels = await labelsOutsideNoise(options, chosen);
  const isAlone = 'newHead' in options;
  const { dataset, published, note } = startingClassifier(
    checkpoint,
    await withMaskedSpansNoted(chosen),
    !isAlone || options.newHead,
  );
  const classes = dataset.labels.length;
  const defineWith = (cut: number | null): ModelDefinition =>
    defineModel(checkpoint, options, {
      task: dataset.task,
      classes,
      ...sparseOf(options),
      split: cut === null ? split : { cut },
      ...(published && { published }),
    });
  const asked = defineWith(askedCut);
  const reading = chooseReading(options, asked);
  const tokenizer = checkpoint.tokenizer();
  const { train, validation, test } = await encodeRows(dataset, tokenizer, config, reading, controls);
  expectMostlyRead({ ...options, task: dataset.task }, reading, train.truncated, train.texts.length);
  const recipe = chooseRecipe(options, asked, reading, train.texts);
  const cut = recipe.cut ?? askedCut;
  const definition = cut === askedCut ? asked : defineWith(cut);
  const parts = 'hospitals' in options ? partitionTrain(options, dataset) : null;
  const hospitals = parts ? planHospitals(parts, dataset) : null;

  const { shielding } = options;
  // An accelerator multiplies integers of its own kind.
  const computing = await computingFor(
    checkpoint,
    shielding === null ? options : { ...options, arithmetic: 'float32' },
  );
  expectMemory(checkpoint, definition, [...train.texts, ...validation.texts, ...test.texts], computing.arithmetic);
  const toAnswer = await textsToAnswer(
    dataset,
    dataset.examples.test,
    { checkpoint, definition },
    reading,
    options.answers,
  );
  const initial = initialParameters(definition, options.seed, checkpoint);
  const from = options.from && beginFrom(options.from, checkpoint, { definition, labels: dataset.labels }, initial);
  const start = { checkpoint, definition, task: dataset.task, labels: dataset.labels, initial };
  const describedLabels = options.meanings === null ? null : await startRunFromDescriptions(options.meanings, start);

  const plan: RunPlan = {
    schema: 1,
    command,
    seed: options.seed,
    model: {
      name: checkpoint.name,
      sha256: checkpoint.sha256(),
      modelType: config.modelType,
      weights: checkpoint.weightFormat,
      parameters: checkpoint.parameters,
    },
    data: {
      name: dataset.name,
      sha256: dataset.sha256,
      task: dataset.task,
      fields: dataFields({ ...options, dataset: registered?.name ?? null }),
      labels: [...dataset.labels],
      train: train.texts.length,
      validation: validation.texts.length,
      test: test.texts.length,
      truncated: train.truncated + validation.truncated + test.truncated,
      ...reading,
      ...(chosen.masking && { masking: chosen.masking }),
      ...(options.splitsByHash && { splitsByHash: true }),
    },
    adapter: {
      ...describeAdapter(options, definition),
      ...sparseOf(options),
      ...(from && { from }),
      ...(describedLabels && { describedLabels }),
      ...(isAlone && !writes(dataset.task) && { classifier: published ? 'published' : 'new' }),
    },
    training: {
      ...planOptions('training', options),
      epochs: options.epochs,
      batchSize: options.batch,
      learningRate: options.learningRate,
      headLearningRate: options.headLearningRate,
      warmupFraction: options.warmup ?? (command === 'train' ? warmupFraction : 0),
      weightDecay: options.weightDecay,
      maxGradientNorm,
      ...(command === 'train' && options.restarts !== null ? { restarts: options.restarts } : {}),
      ...recipe,
      ...(cut === null ? {} : { cut }),
    },
    ...(computing.arithmetic === 'float32' ? {} : { arithmetic: computing.arithmetic }),
    ...(shielding === null ? {} : { shielding }),
    federation:
      'hospitals' in options && hospitals
        ? {
            hospitals,
            rounds: options.rounds,
            partition:
              options.partition.kind === 'dirichlet' ? `dirichlet:${options.partition.alpha}` : options.partition.kind,
            aggregation: options.aggregate,
            compare: options.compare,
            ...(split && { split }),
          }
        : null,
  };
  const texts = { train: train.texts, validation: validation.texts, test: test.texts };
  const fingerprint = await inputsSha256(texts, parts, controls.signal);
  const engine = await openEngine(checkpoint, { ...options, computing });
  // Without a head to fit, `train` reads its training rows only, and keeps their states on the disk, as a split model's server does.
  const isOnDisk = command === 'train' && recipe.headFirst === undefined && supports(dataset.task, 'split');
  const kept = isOnDisk ? 0 : (cut ?? 0);
  const session = openSession(definition, engine.executor, kept, Object.values(texts));
  try {
    if (from === null) await startPrefix(session, tokenizer, initial);
  } catch (error) {
    await engine.dispose();
    throw error;
  }
  return {
    plan,
    definition,
    session,
    executor: engine.executor,
    computing,
    baseModel: options.model,
    texts,
    labels: dataset.labels,
    evaluator: evaluatorOf(dataset),
    hospitals:
      parts && hospitals
        ? new Map(
            hospitals.map(({ id }, index) => [
              id,
              expectDefined(parts[index], 'rows').map((row) => expectDefined(train.texts[row], 'text')),
            ]),
          )
        : null,
    hospitalRows:
      parts && hospitals ? new Map(hospitals.map(({ id }, index) => [id, expectDefined(parts[index], 'rows')])) : null,
    initial,
    toAnswer,
    tokenizer,
    frozen: recipe.headFirst === undefined ? null : new FrozenModel(session, initial),
    inputsSha256: fingerprint,
    registered,
    dataNotes: [...dataset.notes, note, poolingNote(checkpoint), ofLabels].filter((one) => one !== null),
    dispose: async () => {
      await engine.dispose();
      checkpoint.close();
    },
  };
}
