// The one place that decides how a new run or study trains. It is pure, and it does not know which command called it: the result
// depends only on the options, the model and the data. A run that is resumed reads its recipe instead (stored.ts).

import { expectDefined } from '../../common/base/expect.ts';
import { deltaFor, fallbackDelta } from '../../common/schemas/dp/dp-plan.ts';
import { isAdapterOpen, tuningFactor, withTuningRate } from '../../common/options/default-hyperparameters.ts';
import type { TrainingNumber, Recipe } from '../../common/schemas/recipe.ts';
import { hasLabelSets, hasOffsets, specOf, supports, generatesText } from '../../common/schemas/tasks/index.ts';
import { isRobust, isSecure } from '../../common/wire/aggregation-rule.ts';
import { extractorRevision, revisionFor, type LinearTerms } from '../../common/wire/linear-sums.ts';
import { minOtherRowsInSum } from '../../common/wire/masked-steps.ts';
import { fittingBatch, meanSteps } from '../training/batching/fitting-batch.ts';
import { dpPasses, dpRecipe } from '../training/dp/dp-recipe.ts';
import { proposeTogether, type Proposal } from '../training/federated/recommend-mode.ts';
import { minBatch, steppingPlan } from '../training/federated/stepping-plan.ts';
import { linearSumBytes } from './linear-size.ts';
import { planTuning } from '../training/linear/tuning-plan.ts';
import { scaledRates, trainingRecipe } from '../training/scale-to-dataset.ts';
import { baselineTerms } from '../training/linear/fit-baseline.ts';
import { interceptTerms } from '../training/linear/site-intercepts.ts';
import type { DataFacts, FederationOptions, ModelFacts, RecipeOptions } from './facts.ts';
import { askedFrozenLayers, statedSettings } from './recipe.ts';
import { isTuningChosen, steppingOf } from './schedule.ts';
import { hasChoices } from '../training/fields/cues.ts';
import { maxExtractorBytes } from '../training/fields/fit-extractor.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { linearForm } from '../../common/options/reading.ts';
import { splitWithLinearStage, splitWithSchedule } from './split.ts';
import { newPolicyFor, policyOf, tuningConstants } from '../../common/options/tuning-policy.ts';

type Inputs = { readonly options: RecipeOptions; readonly model: ModelFacts; readonly data: DataFacts | null };

export type Resolved = {
  readonly recipe: Recipe;
  /** Explains the choice between synchronous training and training in rounds. It is null if the user made that choice. */
  readonly proposal: Proposal | null;
};

/**
 * Chooses every training setting that the user did not set.
 * @param data Null if the rows are unknown. The batch size and the epochs are then adapted later, once the rows are counted.
 */
export function resolveRecipe(options: RecipeOptions, model: ModelFacts, data: DataFacts | null): Resolved {
  const { recipe, proposal } = resolveTraining({ options, model, data });
  return {
    recipe: {
      ...recipe,
      ...(recipe.warmup === undefined && !hasDefaultWarmup(recipe) && { warmupFraction: 0 }),
      ...(canChooseRound(recipe, options) && { keepsBestRound: true }),
    },
    proposal,
  };
}

/** Classifiers and DP-SGD have no warm-up in rounds. */
function hasDefaultWarmup(recipe: Recipe): boolean {
  const { federation, split, privacy } = recipe;
  const isForEveryMode = policyOf(recipe).treatsModesAlike === true && !privacy;
  return isForEveryMode || federation === null || federation.mode === 'steps' || split?.linear !== undefined;
}

/** One malicious hospital can spoil a secure sum, which a Byzantine-robust rule is chosen to prevent. */
const allowsSumsInRounds = ({ lacksCoordinator, aggregation }: FederationOptions): boolean =>
  !lacksCoordinator && !isRobust(aggregation);

/** A classifier chooses its model with its linear stage. Differential privacy would not cover the choice. */
function canChooseRound({ task, privacy, federation }: Recipe, { federation: asked }: RecipeOptions): boolean {
  if (!federation || !asked || federation.rounds === 1 || privacy || supports(task, 'head-first')) return false;
  return federation.mode !== 'rounds' || allowsSumsInRounds(asked);
}

function resolveTraining(inputs: Inputs): Resolved {
  const { options, data } = inputs;
  const { federation } = options;
  const headFirst = headFirstOf(inputs);
  const hasOwnBatches =
    federation !== null && options.open.includes('batch') && (data === null || options.epsilon !== null);
  const recipe: Recipe = {
    ...statedSettings(options),
    labels: [...options.classes],
    ...options.reading,
    ...(federation?.split && { split: federation.split }),
    ...(hasOwnBatches && { hasSmallerBatches: true }),
    headFirst,
    frozenLayers: askedFrozenLayers(options) ?? 0,
    restarts: options.restarts,
    tuningPolicy: newPolicyFor(options.task),
    epochs: epochsOf(options),
    warmupFraction: options.warmup ?? tuningConstants.warmupFraction,
    federation: null,
    ...ratesForWidth(inputs),
    ...privateSettings(inputs),
  };
  const form = linearForm(recipe);
  if (form !== undefined) return { recipe: extractorOnly(recipe, form, federation), proposal: null };
  const split = splitWithLinearStage(recipe, options, data) ?? splitWithSchedule(recipe, options, data);
  if (split !== null) return { recipe: split, proposal: null };
  const hasTuningRate = headFirst && !recipe.privacy && openNumbers(options).includes('learningRate');
  const afterLinear = hasTuningRate ? withTuningRate(recipe, options) : recipe;
  if (federation === null) return { recipe: centralised(afterLinear, inputs), proposal: null };
  if (federation.together === 'rounds') return { recipe: inRounds(recipe, federation, inputs), proposal: null };
  const synchronous = inSteps({ ...afterLinear, isCompressed: true }, federation, inputs);
  const proposal = federation.together === null ? proposalFor(synchronous, federation, inputs) : null;
  return { recipe: proposal?.together === 'rounds' ? inRounds(recipe, federation, inputs) : synchronous, proposal };
}

/** The linear extractor is fitted in the linear stage, and no training steps follow or replace it. */
function extractorOnly(
  { tuningPolicy: _unused, ...recipe }: Recipe,
  form: Form,
  federation: FederationOptions | null,
): Recipe {
  const linear = {
    words: true,
    revision: extractorRevision,
    usesAllRows: true,
    ...(hasChoices(form) && { countsCues: true as const }),
    countsProfile: true,
    readsStatements: true,
    isFinal: true,
    maxBytes: maxExtractorBytes(form),
  } as const;
  const steps = { fitted: [] };
  return {
    ...recipe,
    restarts: null,
    federation: federation && { mode: 'steps', rounds: 1, aggregation: federation.aggregation, linear, steps },
  };
}

/** Returns the settings to adapt to the row count. A resumed run has none, because its options already hold the adapted values. */
const openNumbers = ({ open, resume }: RecipeOptions): readonly TrainingNumber[] => (resume.kind === 'no' ? open : []);

/** Returns the epochs of one round. A federation reads at least the task's own epochs, unless the user chose its length. */
function epochsOf(options: RecipeOptions): number {
  const { task, epochs, federation, given } = options;
  if (federation === null || !openNumbers(options).includes('epochs') || given.includes('rounds')) return epochs;
  return Math.max(epochs, Math.round((specOf(task).defaults.epochs ?? 0) / federation.rounds));
}

/** Lowers the default learning rates of a wide entity model. DP-SGD takes few steps, and keeps its own rates. */
function ratesForWidth({ options, model }: Inputs): Partial<Recipe> {
  const { minHiddenSize, rateFactor } = tuningConstants.wideEntityModel;
  const isWide = hasOffsets(options.task) && options.adapter === 'lora' && model.hiddenSize >= minHiddenSize;
  if (!isWide || options.epsilon !== null) return {};
  const rates = openNumbers(options).filter((name) => name === 'learningRate' || name === 'headLearningRate');
  return rates.length === 0 ? {} : { rateFactor, ...scaledRates(options, rateFactor, rates) };
}

function headFirstOf({ options, model, data }: Inputs): Recipe['headFirst'] {
  // Fitting the head first is not differentially private, so centralised DP-SGD skips it. A federation with differential privacy keeps the
  // setting only for its local-only comparison.
  if (options.epsilon !== null && options.federation === null) return null;
  if (!options.headFirst || !supports(options.task, 'head-first') || !model.hasLinearHead) return null;
  // If texts are truncated, the word-count model would see text that the language model does not.
  const words = options.words && options.reading.whole === true;
  return {
    words,
    revision: revisionFor(options.classes),
    ...(data?.isLong && options.open.includes('epochs') && { canExtend: true }),
  };
}

/** DP-SGD takes few steps and clipping shortens them, so the head's learning rate is higher than without differential privacy. */
const privateHeadRateFactor = 2;

/**
 * Returns the settings for DP-SGD. Noise is added to every trained parameter, so it does least harm if there are few: by default an encoder
 * only gets a new head.
 */
function privateSettings(inputs: Inputs): Partial<Recipe> {
  const { options, model } = inputs;
  const { epsilon, adapter, open } = options;
  if (epsilon === null) return {};
  const privacy = { epsilon, delta: options.delta ?? defaultDelta(inputs) };
  if (options.resume.kind !== 'no') return { privacy };
  const rounds = options.federation?.rounds ?? 1;
  const isOpen = isAdapterOpen(options) && !askedFrozenLayers(options);
  const head = isOpen || adapter === 'head' ? model.headSteps : null;
  const isHeadOnly = head !== null;
  const rate = head && open.includes('headLearningRate') ? privateHeadRateFactor * head.rate : options.headLearningRate;
  const epochs = open.includes('epochs') ? Math.ceil(dpPasses(isHeadOnly) / rounds) : options.epochs;
  const { sharedDirection } = model;
  const dpSgd = {
    ...dpRecipe({ isHeadOnly, passes: rounds * epochs, rounds }),
    ...(sharedDirection && { sharedDirection }),
  };
  return {
    privacy,
    ...(isHeadOnly && { adapter: 'head', learningRate: rate, headLearningRate: rate }),
    epochs,
    ...(open.includes('batch') && { dpSgd }),
    // Monitoring the loss and keeping the best checkpoint would use the data without differential privacy.
    restarts: null,
  };
}

/**
 * Returns the default δ, based on the number of people at the largest hospital, or in all rows for centralised and split training.
 * A study takes the rows that it expects in all hospitals.
 */
function defaultDelta({ options: { federation }, data }: Inputs): number {
  if (data === null) return federation?.expectedRows ? deltaFor(federation.expectedRows) : fallbackDelta;
  const parties = federation === null || federation.split ? [data] : data.hospitals;
  return deltaFor(Math.max(1, ...parties.map(({ people }) => people)));
}

/** The head's learning rate for a published classifier. It is low, because a rate that suits a new head would undo its training. */
const publishedHeadRate = 1e-4;

function centralised(recipe: Recipe, { options, model, data }: Inputs): Recipe {
  if (recipe.privacy !== undefined || data === null || options.resume.kind !== 'no') return recipe;
  const { open } = options;
  const isPublished = model.hasPublishedHead && open.includes('headLearningRate');
  const given = isPublished ? { ...recipe, headLearningRate: publishedHeadRate } : recipe;
  const isLong = recipe.headFirst !== null && data.isLong;
  const ampleSteps = recipe.headFirst ? tuningConstants.linearStage.ampleSteps : undefined;
  return { ...recipe, ...trainingRecipe(given, { ...recipe, rows: data.rows, open, isLong, ampleSteps }) };
}

/** Returns the linear stage of training in rounds, or undefined if there can be none. */
function stageBeforeRounds(recipe: Recipe, federation: FederationOptions, inputs: Inputs): LinearTerms | undefined {
  if (!recipe.headFirst || recipe.privacy || federation.split || !allowsSumsInRounds(federation)) return undefined;
  const { isFinal: _isFinal, ...linear } = linearStageOf(recipe, federation, inputs);
  const { aggregation } = federation;
  const isMean = aggregation === 'fedavg' || (aggregation.rule === 'mean' && aggregation.server === undefined);
  return {
    ...linear,
    headTensors: [...inputs.model.headTensors],
    ...(isMean && { maxServerRate: tuningConstants.maxServerRate }),
  };
}

/** Returns the epochs of one round. With few rows, a generative model gets about as many in all as `train` would give it. */
function epochsInRounds(recipe: Recipe, rounds: number, { options, data }: Inputs): number {
  if (!generatesText(recipe) || data === null || recipe.privacy || options.given.includes('rounds'))
    return recipe.epochs;
  const known = { ...recipe, rows: data.rows, open: openNumbers(options) };
  return Math.round(trainingRecipe({ ...recipe, epochs: rounds * recipe.epochs }, known).epochs / rounds);
}

function inRounds(recipe: Recipe, federation: FederationOptions, inputs: Inputs): Recipe {
  const [{ rounds, aggregation, split }, { options, data }] = [federation, inputs];
  const linear = stageBeforeRounds(recipe, federation, inputs);
  const federated: Recipe = {
    ...(linear && openNumbers(options).includes('learningRate') ? withTuningRate(recipe, options) : recipe),
    ...(linear && { isCompressed: true }),
    epochs: epochsInRounds(recipe, rounds, inputs),
    restarts: null,
    federation: {
      ...(split ? { mode: 'split' } : { mode: 'rounds', ...(linear && { linear }) }),
      rounds,
      aggregation,
    },
  };
  if (data === null || !openNumbers(options).includes('batch')) return federated;
  const rows = (split ? [data] : data.hospitals).map((party) => party.rows);
  return {
    ...federated,
    batch: fittingBatch(recipe.batch, (size) => rounds * federated.epochs * meanSteps(rows, size)),
  };
}

/**
 * Returns the settings of the linear stage. If only the head is trained, this stage completes the training (`isFinal`), unless the user's
 * options ask for fine-tuning or for several rounds.
 */
function linearStageOf(
  recipe: Recipe,
  { rounds, keepsRounds }: FederationOptions,
  { options, model }: Inputs,
): LinearTerms {
  const words = recipe.headFirst?.words === true;
  const isHeadOnly = recipe.adapter === 'head' && recipe.sparse === undefined;
  const isFinal =
    isHeadOnly && !isTuningChosen(options) && (rounds === 1 || !(keepsRounds || options.given.includes('rounds')));
  const shape = { outputs: recipe.labels.length, width: model.hiddenSize, words };
  const factor = tuningFactor(options);
  const revised = { revision: revisionFor(recipe.labels) } as const;
  return {
    words,
    ...revised,
    ...interceptTerms(recipe),
    ...(words && baselineTerms(recipe.labels, hasLabelSets(recipe.task))),
    usesAllRows: true,
    ...(factor > 1 && { tuningFactor: factor }),
    ...(isFinal && { isFinal }),
    maxBytes: linearSumBytes(shape, revised),
  };
}

function inSteps(recipe: Recipe, federation: FederationOptions, inputs: Inputs): Recipe {
  const { options, model, data } = inputs;
  const { task, open } = options;
  const isPrivate = recipe.privacy !== undefined;
  const head = recipe.headFirst === null || isPrivate ? null : model.headSteps;
  const linear = head === null ? undefined : linearStageOf(recipe, federation, inputs);
  const [rounds, { aggregation }] = [linear?.isFinal ? 1 : federation.rounds, federation];
  // A collapse is detected by comparing the loss with what the label counts alone would give.
  const restarts = recipe.restarts && supports(task, 'restarts') ? recipe.restarts : null;
  const synchronous = { mode: 'steps', rounds, aggregation, ...(linear && { linear }) } as const;
  const stages = {
    ...(head && { head }),
    ...(isSecure(aggregation) && !isPrivate && ({ minOtherRows: minOtherRowsInSum } as const)),
  };
  // Two hospitals contribute to each step, so a plan with a smaller batch would read more rows than it states.
  const given = isSecure(aggregation) || data?.hospitals.length === 1 ? recipe.batch : Math.max(recipe.batch, minBatch);
  if (data === null) {
    const steps = { ...stages, fitted: [...open] };
    return { ...recipe, batch: given, restarts, federation: { ...synchronous, steps } };
  }
  const isLong = head !== null && data.isLong;
  const { batch, passes, rateShare } = steppingPlan({
    ...recipe,
    rounds,
    passes: Math.round(rounds * recipe.epochs),
    batch: given,
    // Under differential privacy, no hyperparameter is adapted to the row count.
    open: isPrivate ? [] : openNumbers(options),
    usesSecureAggregation: isSecure(aggregation),
  }).lengthFor(data.rows, { rounds, isLong, ampleSteps: linear && tuningConstants.linearStage.ampleSteps });
  const isLengthOpen =
    open.includes('epochs') && (isLong ? linear !== undefined && !linear.isFinal : restarts !== null);
  return {
    ...recipe,
    batch,
    epochs: passes / rounds,
    ...scaledRates(recipe, rateShare),
    restarts,
    federation: { ...synchronous, steps: { ...stages, fitted: isLengthOpen ? ['epochs'] : [] } },
  };
}

/** The row count assumed when estimating the network traffic of a study whose rows are unknown. */
const supposedRows = 1000;

function proposalFor(recipe: Recipe, asked: FederationOptions, { model, data }: Inputs): Proposal {
  const { line, aggregation, expectedRows = supposedRows } = asked;
  const { frozenLayers, federation } = recipe;
  const { rounds, steps, linear } = expectDefined(federation, 'federation');
  const plan = expectDefined(
    steppingOf(recipe, () => recipe.learningRate),
    'plan of the steps',
  );
  // The linear stage takes the first round and replaces the head-only steps. The estimate assumes that it fits well.
  const tuning = linear ? Math.max(1, rounds - 1) : rounds;
  const settings = { ...plan, ...linear, mode: 'synchronous' } as const;
  const known = { ...planTuning(settings, linear && data ? { counts: data } : null), rounds: tuning };
  return proposeTogether({
    labelCounts: data && data.hospitals.map(({ labelCounts }) => labelCounts),
    steps: (linear ? 0 : (steps?.head?.steps ?? 0)) + tuning * plan.lengthFor(data?.rows ?? expectedRows, known).steps,
    isSecure: isSecure(aggregation),
    hasNoise: plan.hasNoise,
    hospitals: data?.hospitals.length,
    adapterBytes: model.adapterBytes(frozenLayers),
    savings: model.savings?.(frozenLayers),
    megabitsPerSecond: line,
  });
}
