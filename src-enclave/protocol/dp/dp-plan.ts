// How much a trained model may say about single people, as plans and terms have it (differential privacy). Numbers as in
// src-enclave/privacy: smaller ε and δ say less.

import { z } from 'zod';

const share = z.number().positive().max(1);

/** How rarely the bound may fail, where nobody says otherwise and it is not known how many people there are. */
export const usualDelta = 1e-5;

/** As a person chooses it; smaller hides more. */
export const hidingEpsilonSchema = z.number().min(0.01).max(1000);

export const wantedPrivacySchema = z.strictObject({ epsilon: z.number().positive(), delta: share });
export type WantedPrivacy = z.infer<typeof wantedPrivacySchema>;

/** Of DP-SGD; with ε and δ it gives the noise. */
export const dpScheduleSchema = z.strictObject({
  /** The chance of each person to be in a step. */
  sampleRate: share,
  /** Over the whole training; every round has as many. */
  steps: z.int().min(1).max(1e8),
  clipNorm: z.number().positive(),
});
export type DpSchedule = z.infer<typeof dpScheduleSchema>;

/** What one party's training does for it. */
const noisyTrainingSchema = z.strictObject({
  /** Whose texts are kept together; each row is a person where nothing says whose it is. */
  people: z.int().positive(),
  /** Deviation of the noise as a multiple of the longest gradient of one person. */
  noiseMultiplier: z.number().positive(),
  sampleRate: share,
  /** Over the whole training. */
  steps: z.int().positive(),
});
export type NoisyTraining = z.infer<typeof noisyTrainingSchema>;

export const plannedPrivacySchema = z.strictObject({
  ...wantedPrivacySchema.shape,
  /** False: each row counts as a person of its own, and a person with several rows is hidden less. */
  isByPerson: z.boolean(),
  /** The clipping norm. */
  mostLength: z.number().positive(),
  /**
   * How often, of all guesses whether a given person was in the data, the best is right: from 0.5, which is a coin's, to 1. Of
   * somebody who sees the model and knows everything else.
   */
  rightGuesses: z.number().min(0.5).max(1),
  /** By name of a hospital; `train` where all rows are in one place, `server` behind the cut of a split model. */
  parties: z.record(z.string(), noisyTrainingSchema),
});
export type PlannedPrivacy = z.infer<typeof plannedPrivacySchema>;

/** What a result says of it. */
export const hidingSchema = plannedPrivacySchema.pick({ epsilon: true, isByPerson: true, rightGuesses: true });
export const hidingOf = ({ epsilon, isByPerson, rightGuesses }: PlannedPrivacy): z.infer<typeof hidingSchema> => ({
  epsilon,
  isByPerson,
  rightGuesses,
});

/** Without noise a mean training loss would tell of single people: those who hide them tell none, and write 0. */
export const toldLoss = (loss: number): number | null => (loss === 0 ? null : loss);

/** Of 100 guesses; never better than it is. */
export const rightOfHundred = ({ rightGuesses }: Pick<PlannedPrivacy, 'rightGuesses'>): number =>
  Math.min(100, Math.ceil(100 * rightGuesses - 1e-9));

/** What all trainings with noise together have told of single people of a dataset. */
export const privacyAccountSchema = z.object({
  /** The most that ε may become; null: nobody said. */
  budget: z.number().positive().nullable(),
  delta: share,
  epsilon: z.number().nonnegative(),
  /** As for a plan, of somebody who sees what all these runs gave. */
  rightGuesses: z.number().min(0.5).max(1),
  runs: z.array(z.object({ run: z.string(), steps: z.int().positive(), epsilon: z.number().nonnegative() })),
  /** Runs that learned from it without noise: of them the account knows nothing. */
  withoutNoise: z.int().nonnegative(),
  /** Datasets about the same people: their runs and budgets count here too. */
  sharedWith: z.array(z.string()).optional(),
});
export type PrivacyAccount = z.infer<typeof privacyAccountSchema>;

/** What is about to be learned of people: so many steps with this noise, all that this party took before among them. */
export const learningSchema = noisyTrainingSchema.omit({ people: true }).extend({
  /** Zero before training begins: the budget is then checked for `planned`, and nothing is spent. */
  steps: z.int().nonnegative(),
  /** Of several that learn from different rows of a dataset in one run. */
  party: z.string().min(1).max(150),
  /** A person may be in the rows of several of them. */
  sharesPeople: z.boolean(),
  /** Steps of the whole training, where that is known. */
  planned: z.int().positive().optional(),
});
export type Learning = z.infer<typeof learningSchema>;
