// The plan of a run, and the facts that many of its readers derive from it.

import { z } from 'zod';
import { acceleratorOptions } from '../../options/table.ts';
import { maskingSchema } from '../datasets/masking.ts';
import { plannedPrivacySchema } from '../dp/dp-plan.ts';
import { linearStageOf, recipeSchema } from '../recipe.ts';

/**
 * How frozen linear layers are shielded from the accelerator that computes them. With `book`, the enclave multiplies the one-time pads
 * itself. With `two-accelerators`, a second accelerator does so, and it must not collude with the first.
 */
export const maskModeSchema = z.enum(acceleratorOptions.masks.values);
export type MaskMode = z.infer<typeof maskModeSchema>;

/** The integer type that the inputs of frozen matrices are quantised to: 16 bits, or 8 bits (7 on CPUs that require it). */
export const integersSchema = z.enum(['int8', 'int16']);
export type Integers = z.infer<typeof integersSchema>;
export const integerBits: Readonly<Record<Integers, number>> = { int8: 8, int16: 16 };
/** The arithmetic used to multiply by frozen matrices. */
export const arithmeticSchema = z.enum(['float32', ...integersSchema.options]);
export type Arithmetic = z.infer<typeof arithmeticSchema>;
/** The arithmetics whose rounding is fine enough for calibrating, testing and predicting. */
export const preciseArithmeticSchema = arithmeticSchema.exclude(['int8']);
export type PreciseArithmetic = z.infer<typeof preciseArithmeticSchema>;

/** Everything that determines a run's results, as approved before it starts. It is written to plan.json. */
export const planSchema = z.object({
  schema: z.literal(2),
  /** The version of Cloister that began the run, if it was recorded. */
  release: z.string().optional(),
  command: z.enum(['simulate', 'train']),
  model: z.object({
    name: z.string(),
    sha256: z.string(),
    modelType: z.string(),
    weights: z.string(),
    parameters: z.int(),
  }),
  data: z.object({
    name: z.string(),
    sha256: z.string(),
    fields: z.record(z.string(), z.string()),
    train: z.int(),
    validation: z.int(),
    test: z.int(),
    truncated: z.int(),
    /** How identifiers were redacted. Absent if they were not, or if that was not recorded. */
    masking: maskingSchema.optional(),
    /**
     * True if a hash of the seed and the person assigns each person to the training, validation or test set and to a hospital. DP-SGD needs
     * this so that removing one person moves nobody else.
     */
    splitsByHash: z.literal(true).optional(),
    /** The numbers of a plain file's rows that its own decisions, and this computer's register, have left out. Absent if there are none. */
    leftOut: z.object({ refused: z.int(), withdrawn: z.int() }).optional(),
  }),
  recipe: recipeSchema,
  /** What the recipe amounts to on this model. */
  adapter: z.object({
    /** The names of the modules that have LoRA. */
    modules: z.array(z.string()),
    trainableParameters: z.int(),
    /** Whether `train` started from a new classifier head or the one published with the model. Absent for other commands. */
    classifier: z.enum(['new', 'published']).optional(),
    /** The earlier adapter that training started from: its name and the beginning of its hash. */
    from: z.string().optional(),
    /** The descriptions of the recipe's `describedLabels`. A run with differential privacy records them in `privacy`. */
    descriptions: z.record(z.string(), z.string()).optional(),
  }),
  maxGradientNorm: z.number(),
  /** The number of cross-validation folds that the result of `train` is based on. */
  folds: z.int().min(2).optional(),
  /** The integer arithmetic for frozen matrices. Absent if everything is computed in float32. */
  arithmetic: integersSchema.optional(),
  /** The arithmetic of an int8 run for everything except gradients. Absent if the run uses int8 throughout. */
  inferenceArithmetic: preciseArithmeticSchema.optional(),
  /** The shielding mode. Absent if no accelerator was used. */
  shielding: maskModeSchema.optional(),
  /** Absent if the run does not use differential privacy. */
  privacy: plannedPrivacySchema.optional(),
  /** The virtual hospitals of a simulation. Null for `train`. */
  federation: z
    .object({
      hospitals: z.array(z.object({ id: z.string(), examples: z.int(), labelCounts: z.array(z.int()) })),
      partition: z.string(),
      compare: z.boolean(),
    })
    .nullable(),
});
export type RunPlan = z.infer<typeof planSchema>;

export const modeOf = ({ recipe }: RunPlan) => recipe.federation?.mode ?? 'central';

/** Returns true if the server's optimiser takes all steps, as in synchronous training and in split training. */
export const hasServerOptimiser = (plan: RunPlan | null): boolean =>
  plan !== null && (modeOf(plan) === 'steps' || modeOf(plan) === 'split');

/** Returns true if the linear stage decides the main model's epochs, so that the recipe's are only their minimum. */
export const areEpochsOpen = ({ recipe }: RunPlan): boolean =>
  recipe.headFirst?.canExtend === true && recipe.federation?.mode !== 'rounds' && linearStageOf(recipe) !== undefined;

/** Returns the batch size. DP-SGD samples the batches of `train` at random, so this is then their expected size. */
export function batchOf({ command, recipe, privacy }: RunPlan): number {
  const noise = command === 'train' ? privacy?.parties['train'] : undefined;
  return noise ? Math.max(1, Math.round(noise.sampleRate * noise.people)) : recipe.batch;
}

/**
 * Returns the settings as pages show them: with the model's own names of its modules, and with the values that were used. The frozen
 * layers have a row of their own.
 */
export function shownRecipe(plan: RunPlan) {
  const { recipe, adapter } = plan;
  const { warmupFraction: warmup, weightDecay = 0 } = recipe;
  const { from, modules: targets } = adapter;
  return { ...recipe, from, targets, batch: batchOf(plan), warmup, weightDecay, frozenLayers: null };
}
