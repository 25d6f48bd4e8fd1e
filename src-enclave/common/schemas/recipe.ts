// The settings that a model is trained with, in one shape for `train`, `simulate` and `study`. ml/recipe/resolve.ts decides them, and
// plans and terms store them as they are. Parsing must not change signed terms, so no field has a default here.

import { z } from 'zod';
import { sentencePoolingSchema } from '../options/pooling.ts';
import { readingFields, type Reading } from '../options/reading.ts';
import { recipeFields } from '../options/recorded.ts';
import { adapterOptions, federationOptions } from '../options/table.ts';
import { tuningPolicySchema } from '../options/tuning-policy.ts';
import { aggregationSchema } from '../wire/aggregation-rule.ts';
import { linearTermsSchema, revisionSchema } from '../wire/linear-sums.ts';
import { minOtherRowsSchema } from '../wire/masked-steps.ts';
import { dpScheduleSchema, wantedPrivacySchema } from './dp/dp-plan.ts';
import { targetSensitivitySchema } from './results/decision.ts';
import { taskNames } from './tasks/index.ts';
import { maxLabels } from './tasks/max-labels.ts';

export const taskSchema = z.enum(taskNames);

/** The names of the hyperparameters that a recipe may adapt to the data. */
export const trainingNumberSchema = z.enum(['batch', 'epochs', 'learningRate', 'headLearningRate']);
export type TrainingNumber = z.infer<typeof trainingNumberSchema>;

/** The SPF settings: the fraction of attention heads and of first-FFN-layer rows that is trained, and how the heads are ranked. */
export const sparseSchema = z.strictObject({
  ratio: z.number().positive().max(1),
  ranking: z.enum(adapterOptions.spfRanking.values),
});
const keywordsSchema = z.array(z.string()).min(1).max(maxLabels);

const splitLinearSchema = linearTermsSchema.pick({ words: true, revision: true, tuningFactor: true }).extend({
  /** The recipe's `keywords`. Hospitals send what these find in a text with its words. */
  keywords: keywordsSchema.optional(),
  usesAllRows: linearTermsSchema.shape.usesAllRows,
  hasIntercepts: linearTermsSchema.shape.hasIntercepts,
  hasCharBaseline: linearTermsSchema.shape.hasCharBaseline,
  /** The planned epochs of fine-tuning, divided by the number of rounds. */
  epochs: z.number().positive().max(1e6),
  /** The hyperparameters that the server adapts to the rows and to the result of the linear stage. */
  fitted: z.array(trainingNumberSchema).max(4),
});
export type SplitLinear = z.infer<typeof splitLinearSchema>;
export const splitSchema = z.strictObject({
  cut: z.int().min(1).max(1000),
  format: z.enum(federationOptions.states.values),
  /** The standard deviation of the Gaussian noise added to the hidden states, relative to their own standard deviation. */
  noise: z.number().min(0).max(100),
  /** True if the server keeps the trained model and answers the hospitals' queries with it. Absent if the hospitals receive adapters. */
  keepsModel: z.literal(true).optional(),
  /** Present if the server fits a linear stage and publishes complete models. With `words`, hospitals send the words of each text. */
  linear: splitLinearSchema.optional(),
  /** The length of training without a linear stage. If it is absent too, every round takes the recipe's whole epochs. */
  schedule: splitLinearSchema.pick({ epochs: true, fitted: true }).optional(),
});
export type Split = z.infer<typeof splitSchema>;

/** Returns the length of a split model's training, if its server plans all rounds as one training. */
export const scheduleOfSplit = (split: Split | undefined): Split['schedule'] => split?.linear ?? split?.schedule;

/** The first phase of synchronous training, which trains only the head's `tensors` for `steps` steps at the learning rate `rate`. */
export const headStepsSchema = z.strictObject({
  steps: z.int().min(1).max(1000),
  rate: z.number().positive(),
  /** The L2 coefficient. It multiplies half the sum of the head's squared weights, and is relative to a loss summed over all rows. */
  penalty: z.number().nonnegative(),
  tensors: z.array(z.string().max(400)).min(1).max(8),
  /** True if all labels have the same weight, so that hospitals need not disclose their label counts. */
  isUnweighed: z.literal(true).optional(),
});
export type HeadSteps = z.infer<typeof headStepsSchema>;

const stepsSchema = z.strictObject({
  /**
   * The hyperparameters that the server adapts to the total number of rows (ml/training/scale-to-dataset.ts). With `epochs`, training may
   * also run longer or end sooner, depending on the loss.
   */
  fitted: z.array(trainingNumberSchema),
  /** The steps that fit the head before the adapter is trained. If absent, both are trained from the first step. */
  head: headStepsSchema.optional(),
  /** With secure aggregation: the minimum number of a step's rows outside any one hospital. */
  minOtherRows: minOtherRowsSchema,
});

const everyMode = { rounds: z.int().min(1).max(1000), aggregation: aggregationSchema };
const none = z.never().optional();

/**
 * Training in rounds (FedAvg), synchronous training (FedSGD) or split training. `linear` is the linear stage that is fitted from the
 * hospitals' secure sums. It replaces `steps.head`, which runs only if that stage has to be abandoned.
 */
export const federationSchema = z.discriminatedUnion('mode', [
  z.strictObject({ mode: z.literal('rounds'), ...everyMode, linear: linearTermsSchema.optional(), steps: none }),
  z.strictObject({ mode: z.literal('steps'), ...everyMode, linear: linearTermsSchema.optional(), steps: stepsSchema }),
  z.strictObject({ mode: z.literal('split'), ...everyMode, linear: none, steps: none }),
]);
export type FederationRecipe = z.infer<typeof federationSchema>;

export const recipeSchema = z.strictObject({
  task: taskSchema,
  /** The labels in class order. Empty if the task has none. */
  labels: z.array(z.string()),
  ...readingFields,
  ...recipeFields,
  // These four are adapted to the data, and may then lie outside the limits of their options.
  /** The passes of one round. They can be a fraction if one optimiser takes the steps of all rounds. */
  epochs: z.number().positive(),
  batch: z.int().positive(),
  learningRate: z.number().nonnegative(),
  headLearningRate: z.number().nonnegative(),
  /** The share of steps in which the learning rates rise. The option `warmup` is present only if the user chose it. */
  warmupFraction: z.number().min(0).max(1),
  /** The factor by which the default learning rates were lowered for this model. The rates above already include it. */
  rateFactor: z.number().positive().optional(),
  /** The number of lower layers that get no adapter. Their output is computed once for each text. */
  frozenLayers: z.int().min(0).max(1000),
  /** Set if the head is fitted on the frozen model before the adapter is trained. `words` means that word counts are tried too. */
  headFirst: z
    .strictObject({
      words: z.boolean(),
      revision: revisionSchema,
      /** True if the texts are long, and the linear stage decides the number of epochs (ml/training/linear/tuning-plan.ts). */
      canExtend: z.literal(true).optional(),
    })
    .nullable(),
  /**
   * How often training may restart with lower learning rates when it learns nothing, or null if it is not monitored. Hospitals disclose
   * their label counts for this purpose.
   */
  restarts: z.int().min(0).max(10).nullable(),
  /** The rules of fine-tuning. */
  tuningPolicy: tuningPolicySchema,
  /** True if the validation sets choose the kept round, for a task without a linear stage (ml/training/federated/choose-round.ts). */
  keepsBestRound: z.literal(true).optional(),
  /** The sensitivity in per cent that a study's threshold must reach on held-out rows. If it is absent, the threshold maximises F1. */
  targetSensitivity: targetSensitivitySchema.optional(),
  /** True if the encoder uses mean pooling. A study omits it if the setting makes no difference for the model. */
  readsMean: z.literal(true).optional(),
  /** All participants use this pooling, whichever files their copy of the model has. If it is absent, they use the default pooling. */
  pooling: sentencePoolingSchema.optional(),
  /** True if a hospital with few rows uses a batch size below `batch`. */
  hasSmallerBatches: z.literal(true).optional(),
  /** True if synchronous steps are quantised, and the linear stage's sums are packed. */
  isCompressed: z.literal(true).optional(),
  /** The SPF settings, if some rows of the base model's weights are trained directly. */
  sparse: sparseSchema.optional(),
  /** The differential privacy that each hospital must at least provide; in split training the server provides it. */
  privacy: wantedPrivacySchema.optional(),
  /** With `privacy`: the DP-SGD schedule for all hospitals. If absent, each derives its own from `batch` and its number of people. */
  dpSgd: dpScheduleSchema.optional(),
  /** The labels whose `meanings` the initial head was computed from. Absent if it starts from random values. */
  describedLabels: z.array(z.string()).optional(),
  /** The description of each of `describedLabels`, if the model reads their keywords. */
  keywords: keywordsSchema.optional(),
  /** Present if the model is split: hospitals send hidden states, and the server trains the layers above the cut. */
  split: splitSchema.optional(),
  /** The settings of federated training, or null for centralised training. */
  federation: federationSchema.nullable(),
});
export type Recipe = Readonly<z.infer<typeof recipeSchema>>;

/** Centralised training counts as one round. */
export const roundsOf = ({ federation }: Recipe): number => federation?.rounds ?? 1;

/** Returns the number of passes over the rows in all rounds together. */
export const passesOf = (recipe: Recipe): number => Math.max(1, Math.round(roundsOf(recipe) * recipe.epochs));

/** Returns the hyperparameters that the server adapts to the hospitals' rows. */
export const fittedNumbersOf = ({ federation, split }: Recipe): readonly TrainingNumber[] =>
  (federation?.steps ?? scheduleOfSplit(split))?.fitted ?? [];

/** Returns the linear stage of the main model, whichever party fits it. */
export const linearStageOf = ({ headFirst, federation, split }: Recipe) =>
  federation === null ? (headFirst ?? undefined) : (split ?? federation).linear;

/** Returns the recipe with another way to read the texts. */
export function withReading(recipe: Recipe, reading: Reading): Recipe {
  const others = Object.entries(recipe).filter(([name]) => !Object.hasOwn(readingFields, name));
  return recipeSchema.parse({ ...Object.fromEntries(others), ...reading });
}
