// Turns the user's options into everything that a run needs, in the stages of ./prepare. Anything that cannot work is refused here, before
// the run's folder has any content.

import { createHash } from 'node:crypto';
import { workerPool } from '../../common/base/parallel/worker-pool.ts';
import { trainedDecoding } from '../../common/options/decoding.ts';
import { supports } from '../../common/schemas/tasks/index.ts';
import type { OpenDatasets } from '../../data/registry/dataset-access.ts';
import { patientLevelSuggestion } from '../../data/rows/patient-examples.ts';
import { splitSha256 } from '../../data/rows/split.ts';
import type { Computing } from '../../ml/engine/choose-engine.ts';
import type { Executor } from '../../ml/engine/executor.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';
import { usesServerEvaluation } from '../../ml/recipe/split.ts';
import { promptNotes } from '../../ml/tasks/generation/prompt-notes.ts';
import { evaluatorOf } from '../../ml/tasks/index.ts';
import { itemNotes } from '../../ml/tasks/spans/item-notes.ts';
import { openSession } from '../../ml/training/activations/activation-cache.ts';
import { fingerprintTexts } from '../../ml/training/batching/encode.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { openPlainEngine, type OpenEngine } from './compute/run-engine.ts';
import { HeldOutFile } from './evaluation/held-out-file.ts';
import { textsToAnswer } from './evaluation/score-generation.ts';
import { formNotes } from './fields/form-notes.ts';
import { planToKeep } from './plan/chosen-options.ts';
import { expectAskedLayers } from './plan/model-facts.ts';
import { buildModel, type BuiltModel } from './prepare/build-model.ts';
import { askedModel, chooseRecipe } from './prepare/choose-recipe.ts';
import { describePlan } from './prepare/describe-plan.ts';
import { encodeData, type EncodedData } from './prepare/encode-data.ts';
import { expectResources } from './prepare/expect-resources.ts';
import type { PreparedRun } from './prepare/prepared-run.ts';
import { readData } from './prepare/read-data.ts';
import { federationOf, type RunRequest } from './prepare/run-request.ts';
import type { DataControls } from './run-data.ts';
import { openNamedModel, startPrefix } from './run-model.ts';

/**
 * Reads the model and the data, and builds the session.
 * @param datasets Opens registered datasets. Null if none are available.
 * @throws Failure for any problem that the user can fix. Nothing has been written in that case.
 */
export async function prepareRun(
  options: RunRequest['options'],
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
    // Invalid options are refused before any data is read.
    expectAskedLayers({ ...options, federation: federationOf(options) }, checkpoint.config.layers);
    const request = { options, checkpoint, saved: await planToKeep(options), controls };
    const prepared = await runStages(request, datasets, openExecutor);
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

async function runStages(
  request: RunRequest,
  datasets: OpenDatasets | null,
  openExecutor: (computing: Computing) => Promise<Executor>,
): Promise<Omit<PreparedRun, 'releaseEngine' | 'dispose'>> {
  const data = await readData(request, datasets);
  const asked = askedModel(request, data);
  const encoded = await encodeData(request, data.dataset, asked.definition);
  const { computing, proposal, recipe: chosen } = await chooseRecipe(request, asked, encoded);
  const model = await buildModel(request, data, encoded, chosen);
  const spaceNotes = await expectResources(request, encoded, model, computing);
  const plan = describePlan({ ...request, data, encoded, model, computing });

  const [{ options, checkpoint, controls }, { dataset }] = [request, data];
  const [{ texts, reading }, { recipe, definition, initial }] = [encoded, model];
  const { test } = dataset.examples;
  const toAnswer = await textsToAnswer(dataset, test, { checkpoint, definition }, reading, options.answers);
  const inputsSha256 = await fingerprintOf(encoded, controls.signal);
  const heldOutFile = await HeldOutFile.plan(options.predictions, data, texts);
  const executor = await openExecutor(computing);
  const session = await startSession(request, encoded, model, executor);
  return {
    plan,
    recipe,
    proposal,
    usesServerEvaluation: usesServerEvaluation(recipe, texts.validation.length),
    definition,
    session,
    executor,
    computing,
    baseModel: options.model,
    texts,
    labels: dataset.labels,
    languages: encoded.languages,
    evaluator: evaluatorOf(dataset),
    hospitals: encoded.textsByHospital,
    hospitalRows: encoded.hospitals && new Map(encoded.hospitals.map(({ id, rows }) => [id, rows])),
    initial,
    toAnswer,
    decoding: trainedDecoding(recipe),
    tokenizer: encoded.tokenizer,
    frozen: recipe.headFirst === null ? null : new FrozenModel(session, initial),
    inputsSha256,
    splitSha256: dataset.drawnSplitSha256 ?? splitSha256(dataset.examples),
    plainFile: dataset.plainFile,
    sampleConsent: dataset.sampleConsent,
    leakage: encoded.leakage,
    registered: data.registered,
    heldOutFile,
    dataNotes: [
      ...data.notes,
      patientLevelSuggestion(dataset),
      ...spaceNotes,
      ...promptNotes(texts.train, reading),
      ...itemNotes(texts.train),
      ...formNotes(texts.train, reading),
    ].filter((note) => note !== null),
  };
}

async function startSession(
  { options }: RunRequest,
  { texts, tokenizer }: EncodedData,
  { recipe, definition, initial, from }: BuiltModel,
  executor: Executor,
): Promise<PreparedRun['session']> {
  // Without a linear stage, `train` computes hidden states only for its training rows and keeps them on disk, as the server does in split
  // training.
  const isOnDisk = options.command === 'train' && recipe.headFirst === null && supports(recipe.task, 'split');
  const session = openSession(definition, executor, isOnDisk ? 0 : recipe.frozenLayers, Object.values(texts));
  if (from === null) await startPrefix(session, tokenizer, initial);
  return session;
}

async function fingerprintOf({ texts, hospitals }: EncodedData, signal: AbortSignal | undefined): Promise<string> {
  const hash = createHash('sha256');
  for (const part of Object.values(texts)) await fingerprintTexts(hash, part, signal);
  for (const { rows } of hospitals ?? []) hash.update(Int32Array.from([rows.length, ...rows]));
  return hash.digest('hex');
}
