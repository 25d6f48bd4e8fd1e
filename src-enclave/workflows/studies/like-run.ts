// Bases a new study on an earlier run (`study --like`). The run's settings become defaults for the study's flags, and the hyperparameters
// that were adapted to its data are kept where they still apply. The finished terms are then compared with the run, so that nothing is
// dropped silently.

import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { descriptionsOf, meaningsFlag } from '../../common/schemas/dp/descriptions.ts';
import { fallbackDelta } from '../../common/schemas/dp/dp-plan.ts';
import { isDemoDefault, type SimulateOptions, type TrainOptions } from '../../common/options/run-options.ts';
import { adapterOptions, federationOptions } from '../../common/options/table.ts';
import {
  scheduleOfSplit,
  trainingNumberSchema,
  fittedNumbersOf,
  passesOf,
  type TrainingNumber,
  type Recipe,
} from '../../common/schemas/recipe.ts';
import type { RunPlan } from '../../common/schemas/results/run-plan.ts';
import { likeTopicSchema, type LikeTopic } from '../../common/schemas/study/like-topics.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import {
  flagsOfOptions,
  optionsOfAggregation,
  optionsOfRecipe,
  unlessDefault,
  type StudyOptions,
} from '../../common/schemas/study/study-options.ts';
import { taskNames } from '../../common/schemas/tasks/index.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import { minRowsInSum } from '../../common/wire/masked-steps.ts';
import type { FederationOptions } from '../../ml/recipe/facts.ts';
import type { SharedOptions } from '../../ml/recipe/recipe.ts';
import { openNamedModel } from '../runs/run-model.ts';
import { defaultModel, generalModel, isDistilledModel } from '../../common/options/built-in-models.ts';

/** A flag whose value is `undefined` cancels the run's value. The app's form uses this for a field that was cleared. */
type Flags = Readonly<Record<string, unknown>>;

export type EarlierRun = { readonly plan: RunPlan; readonly options: SimulateOptions | TrainOptions };

export type LikeRun = EarlierRun & {
  readonly recipe: Recipe;
  /** The run's settings as flags of `cloister study`, overridden by the explicit ones. */
  readonly flags: Flags;
  /** The run's labels. Null if a flag names other labels or another task. */
  readonly labels: readonly string[] | null;
  /** How the run pooled the model's output. It is null if the study has another model. */
  readonly pooling: Pick<SharedOptions, 'pooling' | 'readsMean'> | null;
  /** False if a flag changes what is trained, so that the run's hyperparameters no longer apply. */
  readonly keepsHyperparameters: boolean;
};

function modeOptions({ federation, split, privacy }: Recipe, explicit: Flags): StudyOptions {
  const rounds = unlessDefault(federation?.rounds, federationOptions.rounds.default);
  if (split !== undefined || explicit['cut'] !== undefined) return { rounds };
  // Synchronous training is the federated equivalent of centralised training.
  if (federation === null) return privacy ? {} : { together: 'steps' };
  const together = federation.steps ? 'steps' : 'rounds';
  return { rounds, together, ...(explicit['aggregate'] === undefined && optionsOfAggregation(federation.aggregation)) };
}

/** A study takes the pads only if the user chose them. It has secure aggregation wherever that is possible, unless the run declined it. */
function chosenProtections(options: SimulateOptions): StudyOptions {
  return {
    ...(options.channel === 'pad' && !isDemoDefault(options, 'channel') && { channel: 'pad' }),
    secureAggregation: options.declinesSecureAggregation ? false : undefined,
  };
}

/** Returns the run's settings as the options of a study, apart from those that were adapted to its data. */
export function optionsOfRun({ plan, options }: EarlierRun, explicit: Flags): StudyOptions {
  const { recipe } = plan;
  return {
    ...optionsOfRecipe(recipe),
    ...modeOptions(recipe, explicit),
    ...(options.command === 'simulate' && chosenProtections(options)),
    // The default adapter is different under differential privacy, so the run's adapter is then always stated.
    adapter: recipe.privacy ? recipe.adapter : unlessDefault(recipe.adapter, adapterOptions.adapter.default),
    // A default limit depends on the memory of the computer that ran the run.
    maxTokens: options.maxTokens ?? (recipe.whole ? undefined : recipe.maxTokens),
  };
}

/** Returns the run's model, unless that is a distilled encoder and the study's own flags call for the general one. */
function inheritedModel({ model }: EarlierRun['options'], explicit: Flags): string {
  const task = taskNames.find((name) => name === explicit['task']) ?? 'classification';
  return isDistilledModel(model) && defaultModel(task, explicit) === generalModel ? generalModel : model;
}

/** @throws Failure option-invalid if the run cannot be the basis of a study; model-missing, model-corrupt. */
export async function likeRun(run: EarlierRun, explicit: Flags, storeRoot: string): Promise<LikeRun> {
  const { plan, options } = run;
  const { recipe } = plan;
  if (plan.adapter.classifier === 'published') throw failureFor('option-invalid', 'likeRunKeptHead');
  const model = typeof explicit['model'] === 'string' ? explicit['model'] : inheritedModel(options, explicit);
  const checkpoint = await openNamedModel(storeRoot, model);
  try {
    const isSameModel = checkpoint.sha256() === plan.model.sha256;
    if (!isSameModel && explicit['model'] === undefined && model === options.model)
      throw failureFor('option-invalid', 'likeRunModelDiffers', { model });
    const chosen: Flags = { ...optionsOfRun(run, explicit), from: options.from, ...explicit, model };
    const isPrivate = chosen['epsilon'] !== undefined;
    const isSameTask = chosen['task'] === recipe.task;
    const hasSameLabels = isSameTask && explicit['labels'] === undefined;
    const keepsHyperparameters =
      isSameModel &&
      isSameTask &&
      (chosen['adapter'] ?? adapterOptions.adapter.default) === recipe.adapter &&
      isPrivate === (recipe.privacy !== undefined) &&
      (chosen['cut'] === undefined) === (recipe.split === undefined);
    const inherited = {
      ...(keepsHyperparameters && !recipe.split && { frozenLayers: recipe.frozenLayers }),
      // The expected rows of a study say more about its δ than the rows of the run do.
      ...(isPrivate &&
        explicit['expectedRows'] === undefined && { delta: unlessDefault(recipe.privacy?.delta, fallbackDelta) }),
      ...(hasSameLabels && { meanings: options.meanings ?? meaningsFlag(descriptionsOf(run.plan)) }),
    };
    const { pooling, readsMean } = options;
    return {
      ...run,
      recipe,
      flags: flagsOfOptions({ ...inherited, ...chosen }),
      labels: hasSameLabels ? recipe.labels : null,
      pooling: isSameModel ? { pooling, readsMean } : null,
      keepsHyperparameters,
    };
  } finally {
    checkpoint.close();
  }
}

const isSynchronous = ({ federation }: Recipe): boolean => federation === null || federation.mode === 'steps';

const isLengthOpen = (recipe: Recipe): boolean =>
  recipe.federation === null ? recipe.headFirst?.canExtend === true : fittedNumbersOf(recipe).includes('epochs');

/** Returns the study's options with the run's batch size, passes and learning rates, except those that a flag sets. */
export function withNumbersOf(like: LikeRun, asked: TrainOptions, federation: FederationOptions): TrainOptions {
  const { recipe, options, flags } = like;
  const training = { ...asked, ...like.pooling, words: options.words && asked.words };
  const isInSteps = federation.together === 'steps';
  if (!like.keepsHyperparameters || isInSteps !== isSynchronous(recipe)) return training;
  // A head has only one learning rate, which either flag sets.
  const hasHeadRate = recipe.adapter === 'head' && ('learningRate' in flags || 'headLearningRate' in flags);
  const isInherited = (name: TrainingNumber): boolean => !(name in flags) && !(hasHeadRate && name.endsWith('Rate'));
  const minBatch = isInSteps && isSecure(federation.aggregation) ? minRowsInSum : 1;
  const numbers = {
    ...recipe,
    batch: Math.max(recipe.batch, minBatch),
    epochs: isInSteps || scheduleOfSplit(recipe.split) ? passesOf(recipe) / federation.rounds : recipe.epochs,
  };
  const inherited = trainingNumberSchema.options.filter(isInherited);
  // The DP-SGD schedule does not depend on the rows. It is derived again, so that it agrees with the study's rounds and flags.
  const open: readonly TrainingNumber[] = recipe.privacy ? options.open : isLengthOpen(recipe) ? ['epochs'] : [];
  return {
    ...training,
    ...Object.fromEntries(inherited.map((name) => [name, numbers[name]])),
    open: open.filter(isInherited),
    restarts: options.restarts,
    headFirst: recipe.headFirst !== null,
  };
}

const countsWords = ({ federation, headFirst, split }: Recipe): boolean =>
  (federation === null ? headFirst : (split ?? federation).linear)?.words === true;

/** Groups the settings of a recipe by topic. A field that is not named here is compared as `other`. */
function byTopic(recipe: Recipe): Partial<Record<LikeTopic, unknown>> {
  const {
    task,
    labels,
    maxTokens,
    whole,
    window,
    statements,
    tagger,
    system,
    question,
    frozenLayers,
    split,
    privacy,
    dpSgd,
    ...rest
  } = recipe;
  const { adapter, rank, alpha, dropout, targets, rslora, dora, biases, virtualTokens, projection, sparse, ...more } =
    rest;
  const { batch, hasSmallerBatches, learningRate, headLearningRate, headFirst, restarts, federation, ...last } = more;
  // These fields are not compared: the pooling is copied whenever the model is the same, and the epochs are compared as part of the passes
  // over the data. The described labels are compared as part of the start. A default warm-up, the kept round and compression follow from
  // the mode, and the learning rates include their factor.
  const {
    pooling: _pooling,
    readsMean: _readsMean,
    epochs: _epochs,
    describedLabels: _described,
    keywords: _keywords,
    warmupFraction: _warmup,
    rateFactor: _rateFactor,
    keepsBestRound: _keepsBest,
    isCompressed: _isCompressed,
    tuningPolicy,
    ...other
  } = last;
  const fitted = privacy ? [] : fittedNumbersOf(recipe);
  return {
    task,
    labels,
    reading: [maxTokens, whole, window, statements, tagger, system, question],
    adapter: [adapter, rank, alpha, dropout, targets, rslora, dora, biases, virtualTokens, projection, sparse],
    frozenLayers,
    mode: [
      federation === null,
      isSynchronous(recipe),
      split && { ...split, linear: split.linear !== undefined, schedule: undefined },
    ],
    // The shared direction follows from the model and the question, but its rounding depends on the computer.
    privacy: [privacy, dpSgd && { ...dpSgd, sharedDirection: undefined }],
    batch: [batch, hasSmallerBatches, fitted.includes('batch')],
    passes: [
      passesOf(recipe),
      !privacy && isLengthOpen(recipe),
      federation?.mode === 'steps' && !!federation.linear?.isFinal,
    ],
    learningRates: [learningRate, headLearningRate, fitted.includes('learningRate')],
    headFirst: headFirst !== null && !privacy && (isSynchronous(recipe) || (split ?? federation?.linear) !== undefined),
    restarts: [restarts ?? 0, split?.linear && tuningPolicy],
    ...(federation && { rounds: federation.rounds, aggregation: federation.aggregation }),
    other,
  };
}

/** Returns every respect in which the terms differ from the run, whether a flag caused it or a study cannot do the same. */
export function differencesFrom({ plan, options, recipe }: LikeRun, terms: StudyTerms): LikeTopic[] {
  const { from, ...study } = terms.recipe;
  const [before, after] = [byTopic(recipe), byTopic(study)];
  const { describedLabels } = study;
  const isLost: Partial<Record<LikeTopic, boolean>> = {
    model: terms.model.sha256 !== plan.model.sha256,
    start: !isDeepStrictEqual([plan.adapter.from, plan.recipe.describedLabels], [from, describedLabels]),
    wordCounts: countsWords(recipe) !== countsWords(study),
    patience: options.command === 'train' && options.patience > 0,
    weights: options.weights !== 'stored',
    redaction: Object.values(plan.data.masking?.actions ?? {}).includes('keep'),
  };
  return likeTopicSchema.options.filter(
    (topic) => isLost[topic] ?? (topic in before && !isDeepStrictEqual(before[topic], after[topic])),
  );
}
