// Turns the user's options into everything that a run needs: the model, the tokenised data, the adapter, the engine, and the plan that
// describes them. Anything that cannot work is refused here, before a run folder is created.

import { workerPool } from '../../common/base/parallel/worker-pool.ts';
import { createHash } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor, failureWith, phrase } from '../../common/i18n/failure-messages.ts';
import { createRandom } from '../../common/base/random.ts';
import { partitionByHash } from '../../data/rows/by-hash.ts';
import { summariseLabels, suppressed } from '../../data/rows/label-summary.ts';
import { expectPlausible } from '../../data/rows/plausibility.ts';
import { withMaskedSpansNoted } from '../../data/rows/redacted-spans.ts';
import type { TaskDataset } from '../../data/rows/task-data.ts';
import { partitionDirichlet, partitionIid, labelsOfRow, rarestLabels } from '../../data/rows/partition.ts';
import type { Computing } from '../../ml/engine/choose-engine.ts';
import { trainingComputing } from './compute/model-computing.ts';
import type { Executor } from '../../ml/engine/executor.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { isPromptMethod, type ModelDefinition } from '../../ml/model/model-definition.ts';
import { poolingNote, withPooling } from './choose-pooling.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';
import type { RunPlan } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../common/options/run-options.ts';
import { fingerprintTexts, type EncodedText } from '../../ml/training/batching/encode.ts';
import { openSession } from '../../ml/training/activations/activation-cache.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { isActivelySampled } from '../../common/schemas/datasets/dataset.ts';
import type { OpenDataset, OpenDatasets } from '../../data/registry/dataset-access.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { supports } from '../../common/schemas/tasks/index.ts';
import type { Evaluator } from '../../ml/training/evaluation/evaluation.ts';
import { expectRowSpace, sizesOf } from './plan/row-space.ts';
import { promptNotes, reasoningLeftOut } from '../../ml/tasks/generation/prompt-notes.ts';
import { evaluatorOf } from '../../ml/tasks/index.ts';
import { chooseReading, expectMostlyUntruncated } from './plan/choose-reading.ts';
import { unprotectedLabelsNote } from './plan/dp-labels.ts';
import { encodeRows } from './encode-rows.ts';
import { startRunFromDescriptions } from './label-descriptions.ts';
import { dataFields, openChosenData, type DataControls } from './run-data.ts';
import { openPlainEngine, type OpenEngine } from './compute/run-engine.ts';
import { initialParameters, openNamedModel, startPrefix } from './run-model.ts';
import { textsToAnswer, type TextToAnswer } from './evaluation/score-generation.ts';
import { beginFrom } from './plan/earlier-adapter.ts';
import { withDefaultCut } from './plan/choose-cut.ts';
import { expectMemory } from './plan/memory-check.ts';
import type { TextTokenizer } from '../../ml/model/tokenizer/text-tokenizer.ts';
import { startingClassifier } from './plan/starting-classifier.ts';
import { planOptions } from '../../common/options/recorded.ts';
import type { Recipe } from '../../ml/recipe/recipe.ts';
import { dataFactsOf, type FederationOptions } from '../../ml/recipe/facts.ts';
import { usesServerEvaluation } from '../../ml/recipe/split.ts';
import { resolveRecipe } from '../../ml/recipe/resolve.ts';
import { plannedFederation, plannedTraining, recipeOfRun } from '../../ml/recipe/stored.ts';
import { defineAskedModel, defineRecipeModel, modelFactsOf, expectAskedLayers } from './plan/model-facts.ts';
import { earlierPlan } from './plan/chosen-options.ts';
import { planPrivacy } from './plan/plan-dp-sgd.ts';
import type { Proposal } from '../../ml/training/federated/recommend-mode.ts';
import { formNotes } from './fields/form-notes.ts';
import { expectLabelMemory } from './plan/label-memory.ts';
import { DatasetLeakage } from '../../data/rows/leakage/dataset-leakage.ts';
import { splitSha256 } from '../../data/rows/split.ts';
import { patientLevelSuggestion } from '../../data/rows/patient-examples.ts';
import { expectDeltaRoom, expectSendable } from './plan/sent-adapter.ts';
import { holdingOfRun } from './plan/memory-need.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';
import { engineThreads } from '../../ml/engine/engine-threads.ts';
import { itemNotes } from '../../ml/tasks/spans/item-notes.ts';
import { withModelTargets } from '../../ml/recipe/model-targets.ts';
import type { Decoding } from '../../common/schemas/results/generation-metrics.ts';
import { trainedDecoding } from '../../common/options/decoding.ts';

export type Parts<T> = { readonly train: T; readonly validation: T; readonly test: T };

export type PreparedRun = {
  readonly plan: RunPlan;
  readonly recipe: Recipe;
  /** Explains the choice between synchronous training and training in rounds, if the user left it open. */
  readonly proposal: Proposal | null;
  /** See `usesServerEvaluation`. */
  readonly usesServerEvaluation: boolean;
  readonly definition: ModelDefinition;
  readonly session: ModelSession;
  readonly executor: Executor;
  readonly computing: Computing;
  readonly baseModel: string;
  readonly texts: Parts<readonly EncodedText[]>;
  readonly labels: readonly string[];
  readonly evaluator: Evaluator;
  /** The training texts of each hospital, by hospital id. Null for centralised training. */
  readonly hospitals: ReadonlyMap<string, readonly EncodedText[]> | null;
  /** The same assignment as `hospitals`, as indices into `texts.train`. */
  readonly hospitalRows: ReadonlyMap<string, readonly number[]> | null;
  readonly initial: Float32Array;
  /** The test rows for which a generative model will generate responses. */
  readonly toAnswer: readonly TextToAnswer[];
  readonly decoding: Decoding;
  readonly tokenizer: TextTokenizer;
  /** The frozen model for the linear stage. Null if the plan has no linear stage. */
  readonly frozen: FrozenModel | null;
  /** A fingerprint of all tokens and labels, their order and their assignment to hospitals. A run can resume only if it is unchanged. */
  readonly inputsSha256: string;
  /** The fingerprint by which `evaluate` verifies that it has reproduced the run's split. */
  readonly splitSha256: string;
  readonly plainFile: TaskDataset['plainFile'];
  readonly sampleConsent: TaskDataset['sampleConsent'];
  readonly leakage: DatasetLeakage;
  /** The registered dataset. Null if the data is a file or a sample. */
  readonly registered: OpenDataset | null;
  /** Notes about anything unusual that was found while the data and the model were read. */
  readonly dataNotes: readonly DataNote[];
  /** Frees the session's programs and, unless something else uses the engine, its weights. They are loaded again when needed. */
  releaseEngine(): Promise<void>;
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

function describeAdapter(recipe: Recipe, definition: ModelDefinition): RunPlan['adapter'] {
  const { adapterConfig: adapter, layout } = definition;
  const isLora = adapter.kind === 'lora';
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
 * Reads the model and the data, and builds the session.
 * @param datasets Opens registered datasets. Null if none are available.
 * @throws Failure for any problem that the user can fix. Nothing has been written in that case.
 */
export async function prepareRun(
  options: SimulateOptions | TrainOptions,
  datasets: OpenDatasets | null,
  openEngine: OpenEngine = openPlainEngine,
  controls: DataControls = {},
): Promise<PreparedRun> {
  workerPool.threads = options.threads;
  const checkpoint = forQuestion(await openNamedModel(options.storeRoot, options.model, options.weights), options);
  let engine: Awaited<ReturnType<OpenEngine>> | undefined;
  const dispose = async (): Promise<void> => {
    await engine?.dispose();
    checkpoint.close();
  };
  const openExecutor = async (computing: Computing): Promise<Executor> => {
    engine = await openEngine(checkpoint, { ...options, computing });
    return engine.executor;
  };
  try {
    const prepared = await prepareWith(checkpoint, options, datasets, openExecutor, controls);
    const releaseEngine = async (): Promise<void> => {
      await prepared.session.dispose();
      await engine?.releaseIfIdle?.();
    };
    return { ...prepared, releaseEngine, dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}

/** Without `--cut`, the lowest one stands in until the task is known. */
function federationOf(options: SimulateOptions): FederationOptions {
  const { rounds, aggregate: aggregation, together, line, method, cut, states: format, noise } = options;
  const split = method === 'split' ? { cut: cut ?? 1, format, noise } : null;
  return { rounds, aggregation, together, line, split };
}

/** @throws Failure option-invalid if cross-validation was asked for and no head is fitted first. */
function expectFolds({ headFirst }: Recipe): void {
  if (headFirst !== null) return;
  throw failureFor('option-invalid', 'foldsRefused');
}

/** If the texts have more characters than this in total, they are read again from their file to be tokenised. */
const maxCharactersInMemory = 16_000_000;

async function prepareWith(
  checkpoint: Checkpoint,
  options: SimulateOptions | TrainOptions,
  datasets: OpenDatasets | null,
  openExecutor: (computing: Computing) => Promise<Executor>,
  controls: DataControls,
): Promise<Omit<PreparedRun, 'releaseEngine' | 'dispose'>> {
  const { config } = checkpoint;
  const command = 'hospitals' in options ? 'simulate' : 'train';
  // Invalid options are refused before any data is read.
  const federation = 'hospitals' in options ? federationOf(options) : null;
  expectAskedLayers({ ...options, federation }, config.layers);
  const { dataset: chosen, registered } = await openChosenData(
    options,
    command,
    datasets,
    {},
    options.hashesTexts ? controls : { ...controls, maxCharacters: maxCharactersInMemory },
  );
  if (options.resume.kind === 'no') {
    const summary = summariseLabels(chosen.labels, Object.values(chosen.examples).flat());
    controls.onReading?.('understood', registered === null ? summary : suppressed(summary));
    if (registered === null) expectPlausible(chosen, options.confirmReading);
  }
  if (chosen.examples.test.length === 0)
    throw failureWith(
      'data-empty',
      chosen.form && chosen.rowsDropped.withoutLabel > 0 ? phrase('noTestForms') : phrase('noTestRows'),
    );
  const folds = 'folds' in options ? options.folds : null;
  if (registered !== null && isActivelySampled(registered.card) && folds !== null)
    throw failureFor('option-invalid', 'foldsNotRandom', { title: registered.card.title });
  const ofLabels = await unprotectedLabelsNote(options, chosen);
  const isAlone = 'newHead' in options;
  const { dataset, published, note } = startingClassifier(
    checkpoint,
    await withMaskedSpansNoted(chosen),
    !isAlone || options.newHead || options.question !== null,
  );
  const given = withModelTargets(
    { ...withPooling(checkpoint, options), task: dataset.task, classes: dataset.labels, federation },
    config.hiddenSize,
  );
  const stated = 'hospitals' in options && options.cut === null ? withDefaultCut(given, checkpoint) : given;
  const asked = defineAskedModel(checkpoint, stated, published ?? undefined);
  const tokenizer = checkpoint.tokenizer();
  const saved = await earlierPlan(options);
  const truncatesEnd = saved !== null && saved.data.truncation === undefined;
  const hasPlainTagger = saved !== null && saved.data.tagger === undefined;
  let reading = chooseReading(
    { ...options, truncatesEnd, hasPlainTagger, classes: dataset.labels, form: dataset.form },
    asked,
  );
  const leakage = new DatasetLeakage(dataset);
  let encoded = await encodeRows(dataset, tokenizer, config, reading, controls, leakage.add);
  // With differential privacy the rows must not choose the prompt, because the model would reveal that choice.
  const mayReason = reading.thinking !== true && options.epsilon === null && reasoningLeftOut(encoded.train.texts) > 0;
  if (mayReason && tokenizer.chat().reasoning.isNative) {
    reading = { ...reading, thinking: true };
    encoded = await encodeRows(dataset, tokenizer, config, reading, controls);
  }
  const { train, validation, test } = encoded;
  expectMostlyUntruncated({ ...options, task: dataset.task }, reading, train.truncated, train.texts.length);
  const parts = 'hospitals' in options ? partitionTrain(options, dataset) : null;
  const hospitals = planHospitals(parts ?? [], dataset);
  const sites = hospitals.map((hospital, index) => {
    const rows = expectDefined(parts?.[index], 'rows');
    return { ...hospital, rows, texts: rows.map((row) => expectDefined(train.texts[row], 'text')) };
  });
  const textsByHospital = parts && new Map(sites.map(({ id, texts }) => [id, texts]));

  const { shielding } = options;
  // An accelerator uses its own integer arithmetic, so a shielded run does not choose one here.
  const computing = await trainingComputing(
    checkpoint,
    shielding === null ? options : { ...options, arithmetic: 'float32' },
    options.resume.kind === 'again' ? null : saved,
  );
  const data = dataFactsOf(train.texts, sites);
  const open = { ...stated, reading };
  const { recipe: resolved, proposal } = saved
    ? { recipe: recipeOfRun(saved, options), proposal: null }
    : resolveRecipe(open, await modelFactsOf(checkpoint, open, asked, computing.engine), data);
  if (folds !== null) expectFolds(resolved);
  const labelled = { ...resolved, labels: [...dataset.labels] };
  const definition = defineRecipeModel(checkpoint, labelled, published ?? undefined);
  if (federation) expectSendable(definition, federation);
  if (federation && saved === null && options.out !== null) await expectDeltaRoom(definition, federation, options.out);
  const initial = initialParameters(definition, options.seed, checkpoint);
  const from = options.from && beginFrom(options.from, checkpoint, { definition, labels: dataset.labels }, initial);
  expectLabelMemory(definition, [validation.texts, test.texts], resolved.headFirst);
  const start = { checkpoint, definition, recipe: labelled, initial };
  const described = await startRunFromDescriptions(options, saved, start);
  const recipe = described?.recipe ?? resolved;
  const splitsByHash = options.splitsByHash === true;
  const privacy = planPrivacy(recipe, definition, { train: train.texts, hospitals: textsByHospital, splitsByHash });
  const ownNoise = isAlone ? privacy?.parties['train'] : undefined;
  const all = [...train.texts, ...validation.texts, ...test.texts];
  const space = await expectRowSpace(
    sizesOf(all),
    recipe.headFirst && { ...recipe.headFirst, width: config.hiddenSize },
  );
  const isEvaluatedByServer = usesServerEvaluation(recipe, validation.texts.length);
  const needs = {
    rowBytes: space.memoryBytes,
    holding: holdingOfRun(checkpoint, options, recipe.split, isEvaluatedByServer),
    threads: engineThreads(options, config),
  };
  expectMemory(checkpoint, definition, all, computing.arithmetic, { ...needs, hasEngineFlags: shielding === null });
  const toAnswer = await textsToAnswer(
    dataset,
    dataset.examples.test,
    { checkpoint, definition },
    reading,
    options.answers,
  );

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
      fields: dataFields({ ...options, person: chosen.plainFile?.person, dataset: registered?.name ?? null }),
      labels: [...dataset.labels],
      train: train.texts.length,
      validation: validation.texts.length,
      test: test.texts.length,
      truncated: train.truncated + validation.truncated + test.truncated,
      ...reading,
      ...(chosen.masking && { masking: chosen.masking }),
      ...(options.splitsByHash && { splitsByHash: true }),
      ...(chosen.leftOut && { leftOut: chosen.leftOut }),
    },
    adapter: {
      ...describeAdapter(recipe, definition),
      ...(from && { from }),
      ...(described && { describedLabels: described.labels }),
      ...(!privacy && described?.planned),
      ...(isAlone && definition.head.kind !== 'languageModel' && { classifier: published ? 'published' : 'new' }),
    },
    training: {
      ...plannedTraining(recipe),
      ...(folds !== null && { folds }),
      // DP-SGD samples its batches at random, so the plan records their expected size.
      ...(ownNoise && { batchSize: Math.max(1, Math.round(ownNoise.sampleRate * ownNoise.people)) }),
    },
    ...(computing.arithmetic === 'float32' ? {} : { arithmetic: computing.arithmetic }),
    ...(computing.inferenceArithmetic && { inferenceArithmetic: computing.inferenceArithmetic }),
    ...(shielding === null ? {} : { shielding }),
    ...(privacy && { privacy: { ...privacy, ...described?.planned } }),
    federation:
      'hospitals' in options
        ? {
            hospitals,
            ...plannedFederation(recipe),
            partition:
              options.partition.kind === 'dirichlet' ? `dirichlet:${options.partition.alpha}` : options.partition.kind,
            compare: options.compare,
          }
        : null,
  };
  const decoding = trainedDecoding(recipe);
  const texts = { train: train.texts, validation: validation.texts, test: test.texts };
  const fingerprint = await inputsSha256(texts, parts, controls.signal);
  // Without a linear stage, `train` computes hidden states only for its training rows and keeps them on disk, as the server does in split
  // training.
  const isOnDisk = command === 'train' && recipe.headFirst === null && supports(dataset.task, 'split');
  const executor = await openExecutor(computing);
  const session = openSession(definition, executor, isOnDisk ? 0 : recipe.frozenLayers, Object.values(texts));
  if (from === null) await startPrefix(session, tokenizer, initial);
  return {
    plan,
    recipe,
    proposal,
    usesServerEvaluation: isEvaluatedByServer,
    definition,
    session,
    executor,
    computing,
    baseModel: options.model,
    texts,
    labels: dataset.labels,
    evaluator: evaluatorOf(dataset),
    hospitals: textsByHospital,
    hospitalRows: parts && new Map(sites.map(({ id, rows }) => [id, rows])),
    initial,
    toAnswer,
    decoding,
    tokenizer,
    frozen: recipe.headFirst === null ? null : new FrozenModel(session, initial),
    inputsSha256: fingerprint,
    splitSha256: dataset.drawnSplitSha256 ?? splitSha256(dataset.examples),
    plainFile: chosen.plainFile,
    sampleConsent: chosen.sampleConsent,
    leakage,
    registered,
    dataNotes: [
      ...dataset.notes,
      note,
      poolingNote(checkpoint),
      ofLabels,
      patientLevelSuggestion(dataset),
      ...space.notes,
      ...promptNotes(train.texts, reading),
      ...itemNotes(train.texts),
      ...formNotes(train.texts, reading),
    ].filter((one) => one !== null),
  };
}
