// A new study as a folder: its terms, the adapter that round 1 starts from, and the secrets of its office. The server needs
// no model afterwards; what it starts from is a file that the terms name by hash.

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { Failure } from '../base/failure.ts';
import { elementCount, type NamedTensors } from '../base/named-tensors.ts';
import { OnnxExecutor } from '../engine/onnx/onnx-executor.ts';
import { splitParameters } from '../engine/parameter-layout.ts';
import { adapterHash } from '../federation/adapter-hash.ts';
import { writeSafetensorsFile } from '../model/weights/safetensors-file.ts';
import { weightSource } from '../model/weights/weight-source.ts';
import { studyFiles, termsSchema, type Recipe, type StudyTerms } from '../protocol/study/study.ts';
import { encodeTensorFrame, largestFrameBytes, largestHeaderBytes } from '../protocol/wire/tensor-frame.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { mostStepBytes } from '../training/batching/step-memory.ts';
import { ModelSession } from '../training/model-session.ts';
import { proposeTogether, type Proposal } from '../training/federated/choose-together.ts';
import { leastRows, steppingPlan } from '../training/federated/stepping-plan.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import {
  defineModel,
  expectCut,
  initialParameters,
  openNamedModel,
  sparseOf,
  startPrefix,
  type SharedOptions,
} from '../runs/run-model.ts';
import { startFromDescriptions } from '../runs/label-descriptions.ts';
import { expectDpCompatible } from '../runs/plan/plan-dp-sgd.ts';
import { makeNewFolder } from '../base/new-folder.ts';
import type { Reading } from '../protocol/options/reading.ts';
import type { HeadSteps } from '../protocol/results/run-events.ts';
import { beginFrom } from '../runs/plan/earlier-adapter.ts';
import { chooseReading } from '../runs/plan/choose-reading.ts';
import { hasLinearHead } from '../training/head-first/frozen-model.ts';
import { planHeadSteps } from '../training/head-first/head-plan.ts';
import { writes, expectSupport, specOf } from '../protocol/tasks/index.ts';
import { choosePooling } from '../runs/choose-pooling.ts';
import { hasMeanToRead } from '../model/heads/published-classifier.ts';
import { writeFlowerStudy } from './flower-study.ts';
import { recipeOptions } from '../protocol/options/recorded.ts';
import { givenAdapter } from './given-adapter.ts';

type Steps = NonNullable<StudyTerms['steps']>;

export type StudyChoices = Omit<
  StudyTerms,
  'schema' | 'model' | 'initialAdapter' | 'adapterBytes' | 'steps' | 'recipe'
> & {
  /** Without a limit of tokens, texts are read whole. */
  readonly recipe: Omit<Recipe, keyof Reading> & { readonly maxTokens: number | null };
  /** Hospitals train together step by step; what follows from their rows. In rounds unless given. */
  readonly together?: Pick<Steps, 'fitted' | 'restarts'> & {
    /** The head is fitted first although there are no `restarts`. */
    readonly fitsHead?: boolean;
    /** Mbit/s of the slowest hospital's line: it may speak for rounds. Null where a person chose steps. */
    readonly line: number | null;
    /** How long the first step waits for hospitals that have not joined; null: until all have. */
    readonly startSeconds?: number | null;
    /** Of a round, where a slow line speaks for rounds. */
    readonly roundSeconds?: number | null;
  };
  readonly model: string;
  readonly licence: string;
  readonly storeRoot: string;
};

export function recipeOf(
  options: SharedOptions,
  labels: readonly string[],
  more: Pick<Recipe, 'split' | 'keptLayers' | 'privacy'> = {},
): Omit<Recipe, keyof Reading> {
  return {
    task: options.task,
    labels: [...labels],
    ...recipeOptions(options),
    ...(options.readsMean ? { readsMean: true } : {}),
    ...sparseOf(options),
    ...(options.dpSgd && { dpSgd: options.dpSgd }),
    ...more,
  };
}

/** What the terms say where hospitals train together step by step. */
export function stepsOf(
  definition: ModelDefinition,
  recipe: Recipe,
  length: Omit<Steps, 'leastRows' | 'rates'>,
): Steps {
  const rateOf = tensorRates(definition, recipe);
  const names = definition.layout.entries.map(({ name }) => name);
  const others = names.filter((name) => rateOf(name) !== recipe.learningRate);
  return { leastRows, ...length, rates: Object.fromEntries(others.map((name) => [name, rateOf(name)])) };
}

/** Nobody knows yet how many rows the hospitals have. */
const supposedRows = 1000;

/** For hospitals whose cases nobody knows. */
export function studyProposal(
  { recipe, rounds, adapterBytes }: Pick<StudyTerms, 'recipe' | 'rounds' | 'adapterBytes'>,
  fitted: Steps['fitted'],
  megabitsPerSecond: number,
): Proposal {
  const { task, epochs, batch } = recipe;
  const { steps } = steppingPlan({ task, rounds, passes: rounds * epochs, batch, open: fitted }).lengthFor(
    supposedRows,
  );
  return proposeTogether({ labelCounts: null, steps: rounds * steps, adapterBytes, megabitsPerSecond });
}

/**
 * Makes the folder; without one, only says what the terms would be.
 * @throws Failure run-exists, model-missing, option-invalid, study-invalid, disk-full, no-permission.
 */
export async function createStudy(folder: string | null, choices: StudyChoices): Promise<StudyTerms> {
  const { model: name, licence, storeRoot, together, recipe: asked, ...others } = choices;
  const checkpoint = await openNamedModel(storeRoot, name);
  try {
    // Hospitals with an older version know only what makes a difference.
    const { readsMean, ...plain } = asked;
    const pooling = choosePooling(checkpoint, asked.from ?? null);
    const chosen = {
      ...(readsMean === true && hasMeanToRead(checkpoint) ? asked : plain),
      ...(pooling && { pooling }),
    };
    if (chosen.split !== undefined) expectCut(chosen.split.cut, checkpoint.config.layers);
    const classes = chosen.labels.length;
    if (chosen.split) expectSupport(chosen.task, 'split');
    if (!writes(chosen.task) && classes < (specOf(chosen.task).target.kind === 'class' ? 2 : 1))
      throw new Failure(
        'option-invalid',
        '--labels is needed: the answers of the study, in order, separated by commas.',
      );
    const definition = defineModel(checkpoint, chosen, { ...chosen, classes });
    const { headFirst, ...trained } = chosen;
    const initial = initialParameters(definition, chosen.seed, checkpoint);
    const from = chosen.from && beginFrom(chosen.from, checkpoint, { definition, labels: chosen.labels }, initial);
    const start = { checkpoint, definition, task: chosen.task, labels: chosen.labels, initial };
    const hasNewHead = from === undefined && others.counts?.given === undefined;
    const describedLabels = chosen.privacy && hasNewHead && (await startFromDescriptions(others.meanings ?? {}, start));
    const recipe = {
      ...trained,
      ...(describedLabels && { describedLabels }),
      ...(from && { from }),
      ...(headFirst && hasLinearHead(definition) && { headFirst }),
      ...chooseReading({ ...chosen, readsWhole: true, stepBytes: mostStepBytes }, definition),
    };
    const given = await givenAdapter(others.counts, recipe, choices);
    const rest = { ...others, recipe, ...given?.terms };
    expectSendable(definition);
    if (recipe.privacy !== undefined) expectDpCompatible(definition);
    const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1 });
    let head: HeadSteps | undefined;
    try {
      const session = new ModelSession(definition, executor);
      if (from === undefined) await startPrefix(session, checkpoint.tokenizer(), initial);
      // Where nobody chose a learning rate.
      if ((together?.fitsHead ?? together?.restarts !== undefined) && from === undefined && hasLinearHead(definition))
        head = await planHeadSteps(session, initial);
    } finally {
      await executor.dispose();
    }
    const adapter = given?.files ?? splitParameters(definition.layout, initial);
    const adapterBytes = encodeTensorFrame(null, adapter).length;
    const {
      line,
      fitsHead: _fitsHead,
      startSeconds = null,
      roundSeconds = null,
      ...length
    } = together ?? { fitted: [], line: null };
    const isTooSlow =
      line !== null && studyProposal({ ...rest, adapterBytes }, length.fitted, line).together === 'rounds';
    const passes = rest.rounds * recipe.epochs;
    const terms: StudyTerms = {
      schema: 1,
      ...rest,
      ...(isTooSlow ? { deadlineSeconds: roundSeconds } : {}),
      ...(together === undefined || isTooSlow
        ? {}
        : {
            steps: {
              ...stepsOf(definition, recipe, { ...length, passes, ...(head && { head }) }),
              ...(startSeconds === null ? {} : { startSeconds }),
            },
          }),
      model: { name, sha256: checkpoint.sha256(), licence },
      initialAdapter: adapterHash(adapter),
      adapterBytes,
    };
    const checked = termsSchema.safeParse(terms);
    if (!checked.success)
      throw new Failure(
        'option-invalid',
        `The study cannot be made so: ${checked.error.issues.map(({ path, message }) => `${path.join('.')} ${message}`).join('; ')}.`,
        { cause: checked.error },
      );
    if (folder === null) return terms;
    await makeNewFolder(folder);
    await writeStudy(folder, terms, adapter);
    if (terms.flower !== undefined) await writeFlowerStudy(folder, terms, { definition, checkpoint }, initial);
    return terms;
  } finally {
    checkpoint.close();
  }
}

/** Before anything is computed. @throws Failure option-invalid for an adapter that no message can carry. */
export function expectSendable({ layout }: Pick<ModelDefinition, 'layout'>): void {
  const bytes = layout.entries.reduce((sum, { shape }) => sum + 4 * elementCount(shape), 0);
  if (bytes + largestHeaderBytes <= largestFrameBytes) return;
  throw new Failure(
    'option-invalid',
    `This adapter has ${Math.round(bytes / 1e6)} MB; a study can send 512 MiB. Choose a smaller --rank or fewer --targets.`,
  );
}

/** Fills a new folder. @throws Failure disk-full, no-permission. */
export async function writeStudy(folder: string, terms: StudyTerms, adapter: NamedTensors): Promise<void> {
  await writeSafetensorsFile(join(folder, studyFiles.initialAdapter), adapter);
  const office = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  await writeFileAtomically(join(folder, studyFiles.officeKey), office, 0o600);
  await writeFileAtomically(join(folder, studyFiles.secret), `${randomBytes(32).toString('hex')}\n`, 0o600);
  // Last: without it the folder is no study.
  await writeFileAtomically(join(folder, studyFiles.terms), `${JSON.stringify(terms, null, 2)}\n`);
}
