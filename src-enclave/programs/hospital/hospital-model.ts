// Opens the model that a study's terms name, together with this hospital's own rows, and checks both against the terms. This happens only
// after the terms have been approved.

import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { createExecutor, resolveComputing } from '../../ml/engine/choose-engine.ts';
import type { Executor, WeightSource } from '../../ml/engine/executor.ts';
import { RemoteExecutor, type AskLender } from '../../ml/engine/remote/remote-executor.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import type { ExpectedShapes } from '../../federation/shared/tensor-checks.ts';
import type { ModelDefinition } from '../../ml/model/model-definition.ts';
import { weightSource } from '../../ml/model/weights/weight-source.ts';
import { describeLabelCounts, summariseLabels, suppressed } from '../../data/rows/label-summary.ts';
import { expectPlausible } from '../../data/rows/plausibility.ts';
import type { TaskDataset } from '../../data/rows/task-data.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { decodeTerms, summedStageOf, type InvitationBody, type StudyTerms } from '../../common/schemas/study/study.ts';
import { expectRoom } from '../../workflows/runs/plan/choose-reading.ts';
import { loadChosenData, withLabels } from '../../workflows/runs/run-data.ts';
import { defineModel, initialParameters, openNamedModel, startPrefix } from '../../workflows/runs/run-model.ts';
import { usualAnswers, type Decoding } from '../../common/schemas/results/generation-metrics.ts';
import { textsToAnswer, type TextToAnswer } from '../../workflows/runs/evaluation/score-generation.ts';
import { expectRowSpace, sizesOf } from '../../workflows/runs/plan/row-space.ts';
import { encodeRows } from '../../workflows/runs/encode-rows.ts';
import { studyPasses } from '../../workflows/runs/plan/study-work.ts';
import { truncatedTextsMessage, earlierAdapterPrivacyWarning } from '../../workflows/runs/plan/run-warnings.ts';
import { longRunMessage } from '../../workflows/runs/plan/long-run.ts';
import { textsSha256, type EncodedText } from '../../ml/training/batching/encode.ts';
import { openSession } from '../../ml/training/activations/activation-cache.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { promptNotes } from '../../ml/tasks/generation/prompt-notes.ts';
import { studyEvaluatorOf } from '../../ml/tasks/index.ts';
import type { Evaluator } from '../../ml/training/evaluation/evaluation.ts';
import { validationShare } from '../../federation/local/linear-sums.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import type { DataQuestions, GrantedDataset } from './data-questions.ts';
import type { KeptRows } from './persistent-split.ts';
import { rowCounts } from '../../federation/counts/row-counts.ts';
import { formNotes } from '../../workflows/runs/fields/form-notes.ts';
import { inForm } from '../../data/forms/in-form.ts';
import { linearForm } from '../../common/options/reading.ts';
import { expectLabelMemory } from '../../workflows/runs/plan/label-memory.ts';
import { leakageOf, noLeakedRows, type LeakedRows } from '../../data/rows/leakage/dataset-leakage.ts';
import { joinPatientExamples } from '../../data/rows/patient-examples.ts';
import { expectMemory } from '../../workflows/runs/plan/memory-check.ts';
import { holdingOfHospital } from '../../workflows/runs/plan/memory-need.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';
import { engineThreads } from '../../ml/engine/engine-threads.ts';
import { itemNotes } from '../../ml/tasks/spans/item-notes.ts';
import { trainedDecoding } from '../../common/options/decoding.ts';
import { maskingOfStudy } from '../../common/schemas/study/model-inputs.ts';
import { otherRedactionNotes } from './other-redaction.ts';
import { sketchRows, type RowSketches } from '../../data/rows/row-sketch.ts';

export type HospitalModel = {
  /** Returns the name of the engine in use, which is empty while none is open. */
  readonly engineName: () => string;
  readonly definition: ModelDefinition;
  readonly train: readonly EncodedText[];
  readonly validation: readonly EncodedText[];
  /** The validation rows that contribute to the sums by which the study's model is selected. */
  readonly heldOut: readonly EncodedText[];
  readonly test: readonly EncodedText[];
  /** The test rows that overlap with this hospital's own training rows. */
  readonly leaked: LeakedRows;
  /** The test rows for which a generative model generates text during evaluation. */
  readonly toAnswer: readonly TextToAnswer[];
  readonly decoding: Decoding;
  /** The fields of JSON responses whose F1 the study pools. */
  readonly jsonFields: readonly string[];
  readonly checkpoint: Checkpoint;
  readonly labels: readonly string[];
  /** The main languages of this hospital's training texts, which are never sent. A virtual hospital leaves them to its run. */
  readonly languages: readonly string[];
  readonly evaluator: Evaluator;
  readonly inputsSha256: string;
  readonly rowsKey?: GrantedDataset['rowsKey'];
  /** Present if the rows are a plain file's. A virtual hospital leaves the check for withdrawals to its run. */
  readonly plainFile?: GrantedDataset['plainFile'];
  /** Present if the rows are a registered dataset's, whose exact sums are recorded. A virtual hospital has none. */
  readonly sketches?: RowSketches | undefined;
  /** This hospital's contribution to the feasibility count. */
  readonly rowCounts: Uint32Array;
  /** How this hospital's copy of the model redacts new texts: as the terms say, or else as its own texts were redacted. */
  readonly masking: TaskDataset['masking'];
  /** Notes from reading the rows, as sentences. They contain counts, never values from the data. */
  readonly notes: readonly string[];
  /** Returns the initial parameters of the study's adapter. In a split study, the frozen front layers use their part of them. */
  readonly initial: () => Promise<Float32Array>;
  readonly session: () => ModelSession;
  /** Returns the executor behind `session`. */
  readonly executor: () => Executor;
  /** Returns the untrained model with its cache of computed vectors. Only available for a model with a linear head. */
  readonly frozen: () => Promise<FrozenModel>;
  readonly releaseEngine: () => Promise<void>;
  readonly close: () => Promise<void>;
};

async function rowsOf(
  { data: own }: HospitalJob,
  kept: KeptRows | null,
  { task, labels, form, patientLevel }: StudyTerms['recipe'],
  { openData, refusals }: Pick<DataQuestions, 'openData' | 'refusals'>,
): Promise<GrantedDataset & Pick<HospitalModel, 'sketches'>> {
  const labelOf = new Map(Object.entries(own.labelMap ?? {}));
  if (own.dataset === null) {
    const choices = { ...own, task, form, patientLevel, labels: labels.length > 0 ? labels : null };
    const rows = await loadChosenData(choices, kept === null ? {} : { study: { labelOf, divide: kept.divide } }, {
      refusals,
    });
    // A virtual hospital's rows have been checked by its simulation.
    expectPlausible(rows, own.confirmReading === true || own.rows !== null);
    return rows;
  }
  const dataset = await openData();
  if (dataset.task !== task)
    throw failureFor('option-invalid', 'datasetForOtherTask', {
      name: dataset.name,
      task: dataset.task,
      studyTask: task,
    });
  const labelled = withLabels(inForm(dataset, form), labels.length > 0 ? labels : undefined, labelOf);
  // The sketches are of the stored rows, so that no setting in the terms can make the same rows look different.
  const sketches = own.rows === null ? sketchRows(dataset) : undefined;
  return { ...(patientLevel ? joinPatientExamples(labelled) : labelled), rowsKey: dataset.rowsKey, sketches };
}

/** Where models are stored on this computer, and which engine runs them. */
type ModelPlace = Pick<
  HospitalJob,
  | 'storeRoot'
  | 'weights'
  | 'threads'
  | 'hasChosenThreads'
  | 'engine'
  | 'arithmetic'
  | 'inferenceArithmetic'
  | 'accelerators'
> & {
  /** If given, the parent process computes instead of an engine in this process. */
  readonly lender?: AskLender;
};

/** Returns a factory for the executor to use. The accelerator code is loaded only if there are accelerators. */
async function executorsOf(
  weights: WeightSource,
  {
    storeRoot,
    threads,
    engine,
    arithmetic = 'float32',
    inferenceArithmetic,
    accelerators,
    lender,
  }: Omit<ModelPlace, 'weights'>,
): Promise<() => Executor> {
  if (lender !== undefined) return () => new RemoteExecutor(lender);
  if (accelerators !== undefined) {
    const { createShieldedExecutor } = await import('../../workflows/runs/compute/shielded-engine.ts');
    return () => createShieldedExecutor(weights, { threads, addresses: accelerators });
  }
  const computing = await resolveComputing({ storeRoot, engine: engine ?? 'auto', arithmetic, inferenceArithmetic });
  return () => createExecutor(computing, weights, threads);
}

/** A study's model without any data. */
export type StudyModel = Pick<
  HospitalModel,
  'definition' | 'initial' | 'session' | 'engineName' | 'releaseEngine' | 'close' | 'checkpoint' | 'executor'
>;

/**
 * Opens the base model that the terms name.
 * @param texts Returns the texts that the model's sessions will process. It is called after the rows have been read.
 * @throws Failure model-missing, option-invalid, or model-corrupt if the local model is not the one that the terms name.
 */
export async function openStudyModel(
  terms: StudyTerms,
  { weights, ...place }: ModelPlace,
  texts: () => readonly (readonly EncodedText[])[] = () => [],
): Promise<StudyModel> {
  const { recipe, model } = terms;
  const checkpoint = forQuestion(await openNamedModel(place.storeRoot, model.name, weights), recipe);
  try {
    if (checkpoint.sha256() !== model.sha256)
      throw failureFor('model-corrupt', 'studyModelDiffers', { name: model.name });
    const definition = defineModel(checkpoint, recipe, { ...recipe, classes: recipe.labels.length });
    expectRoom(definition, recipe);
    const threads = engineThreads(place, checkpoint.config);
    const newExecutor = await executorsOf(weightSource(checkpoint.weights), { ...place, threads });
    let engine: { readonly session: ModelSession; readonly executor: Executor } | null = null;
    const opened = () => {
      if (engine === null) {
        const executor = newExecutor();
        engine = { executor, session: openSession(definition, executor, recipe.frozenLayers, texts()) };
      }
      return engine;
    };
    const releaseEngine = async (): Promise<void> => {
      const open = engine;
      engine = null;
      await open?.executor.dispose();
    };
    return {
      checkpoint,
      definition,
      initial: async () => {
        const initial = initialParameters(definition, recipe.seed, checkpoint);
        await startPrefix(opened().session, checkpoint.tokenizer(), initial);
        return initial;
      },
      session: () => opened().session,
      executor: () => opened().executor,
      engineName: () => engine?.executor.name ?? '',
      releaseEngine,
      close: async () => {
        await releaseEngine();
        checkpoint.close();
      },
    };
  } catch (error) {
    checkpoint.close();
    throw error;
  }
}

/** If `validates` is set, all rows are used as the test set. */
type RowsJob = HospitalJob & Pick<ModelPlace, 'lender'> & Partial<Pick<InvitationBody, 'validates' | 'hospital'>>;

/** Opens the study's model with this hospital's rows. @throws Failure if the local model or data do not match the terms. */
export async function openHospitalModel(
  terms: StudyTerms,
  job: RowsJob,
  data: Pick<DataQuestions, 'openData'>,
  kept: KeptRows | null = null,
): Promise<HospitalModel> {
  let texts: readonly (readonly EncodedText[])[] = [];
  const model = await openStudyModel(terms, job, () => texts);
  try {
    const rows = await rowsFor(model, terms, { job, data, kept });
    texts = [rows.train, rows.validation.length > 0 ? rows.validation : rows.heldOut, rows.test];
    let read: FrozenModel | null = null;
    const frozen = async (): Promise<FrozenModel> => {
      if (read?.session !== model.session()) read = new FrozenModel(model.session(), await model.initial());
      return read;
    };
    return { ...model, ...rows, frozen };
  } catch (error) {
    await model.close();
    throw error;
  }
}

async function rowsFor(
  model: StudyModel,
  terms: StudyTerms,
  { job, data, kept }: { job: RowsJob; data: Pick<DataQuestions, 'openData'>; kept: KeptRows | null },
): Promise<Omit<HospitalModel, keyof StudyModel | 'frozen'>> {
  const { mode, recipe, linear: stage, privacy, hospitals, counts } = decodeTerms(terms);
  const { labels: asked } = recipe;
  const { checkpoint, definition } = model;
  const dataset = await rowsOf(job, kept, recipe, data);
  await kept?.save();
  if (dataset.labels.join('\n') !== asked.join('\n'))
    throw failureFor('label-unknown', 'studyLabelsDiffer', { labels: asked.join(', ') });
  const { examples: parts } = dataset;
  const all = [...parts.train, ...parts.validation, ...parts.test];
  const examples = job.validates ? { train: [], validation: [], test: all } : parts;
  // A virtual hospital trains on the rows assigned to it, and leaves evaluation to the simulation run.
  const own = job.data.rows?.map((row) => expectDefined(examples.train[row], 'row')) ?? examples.train;
  const isFollowed = job.evaluatesShared || (job.ownRows > 0 && mode !== 'steps');
  const encode = (wanted: Partial<typeof parts>) => {
    const chosen = { ...dataset, examples: { train: [], validation: [], test: [], ...wanted } };
    return encodeRows(chosen, checkpoint.tokenizer(), checkpoint.config, recipe);
  };
  const encoded = await encode({
    train: own,
    validation: isFollowed ? examples.validation : [],
    test: job.evaluatesShared ? examples.test : [],
  });
  const { texts: train, truncated } = encoded.train;
  if (train.length === 0 && !job.validates) throw failureFor('data-empty', 'trainingSetEmpty');
  const inputsSha256 = await textsSha256(train);
  if (job.data.inputsSha256 !== undefined && job.data.inputsSha256 !== inputsSha256)
    throw failureFor('run-invalid', 'studyDataChanged');
  // A virtual hospital uses its run's engine, and the run has already checked the memory.
  const isOwnEngine = job.lender === undefined && !job.validates;
  const ownStage = recipe.form ? undefined : summedStageOf(terms);
  const sizes = sizesOf(Object.values(encoded).flatMap(({ texts }) => texts));
  const space = isOwnEngine
    ? await expectRowSpace(sizes, ownStage ? { ...ownStage, width: checkpoint.config.hiddenSize } : null)
    : null;
  if (space !== null)
    expectMemory(checkpoint, definition, train, job.accelerators ? 'float32' : (job.arithmetic ?? 'float32'), {
      rowBytes: space.memoryBytes,
      isStudy: true,
      threads: engineThreads(job, checkpoint.config),
      holding: holdingOfHospital(checkpoint, terms, job.accelerators?.length),
      hasEngineFlags: job.accelerators === undefined,
    });
  const passes = studyPasses(terms, train, checkpoint.config.layers);
  expectLabelMemory(definition, [examples.validation, examples.test], null);
  const computer = { ...job, engine: job.engine ?? 'auto', arithmetic: job.arithmetic ?? 'float32' } as const;
  const hours =
    isOwnEngine && mode !== 'split' && !linearForm(recipe)
      ? await longRunMessage(definition, train, passes, computer)
      : null;
  const validation = encoded.validation.texts;
  const place = hospitals.indexOf(job.hospital ?? '');
  // Virtual hospitals share one validation set.
  const isDealt = job.data.rows !== null && (stage ?? recipe.keepsBestRound) !== undefined;
  return {
    train,
    heldOut: isDealt
      ? (await encode({ validation: validationShare(examples.validation, place, hospitals.length) })).validation.texts
      : validation,
    toAnswer: await textsToAnswer(dataset, examples.test, model, recipe, job.evaluatesShared ? usualAnswers : 0),
    decoding: trainedDecoding(recipe),
    jsonFields: counts?.jsonFields ?? [],
    validation,
    test: encoded.test.texts,
    leaked: job.evaluatesShared && !job.validates ? (await leakageOf(dataset)).inTest() : noLeakedRows,
    labels: dataset.labels,
    languages: job.data.rows === null ? await encoded.train.sample.mainLanguages() : [],
    evaluator: studyEvaluatorOf(dataset, recipe.targetSensitivity),
    rowCounts: rowCounts(examples, asked.length),
    inputsSha256,
    rowsKey: dataset.rowsKey,
    plainFile: job.data.rows === null ? dataset.plainFile : undefined,
    sketches: dataset.sketches,
    masking: terms.redactsInputs === undefined ? dataset.masking : maskingOfStudy(terms),
    notes: [
      ...describeLabelCounts(suppressed(summariseLabels(dataset.labels, all))),
      ...[
        ...(dataset.plainFile?.facts ?? []),
        ...dataset.notes,
        ...promptNotes(train, recipe),
        ...formNotes(train, recipe),
        ...itemNotes(train),
      ].map(({ message }) => message),
      ...(space?.notes ?? []).map(({ message }) => message),
      ...(truncated === 0
        ? []
        : [
            `${truncatedTextsMessage(truncated, train.length, recipe.maxTokens)} This limit is set by the study’s terms.`,
          ]),
      ...((job.data.data ?? job.data.dataset) === null ? [] : otherRedactionNotes(terms, dataset.masking)),
      ...(hours === null ? [] : [hours]),
      ...(recipe.from !== undefined && (privacy ?? job.privacy) !== undefined ? [earlierAdapterPrivacyWarning] : []),
      ...(kept?.change == null ? [] : [kept.change]),
    ],
  };
}

export const adapterShapes = ({ definition }: Pick<HospitalModel, 'definition'>): ExpectedShapes =>
  new Map(definition.layout.entries.map(({ name, shape }) => [name, shape]));
