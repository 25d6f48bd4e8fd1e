// Schemas for the differential privacy parameters in plans, study terms and privacy accounts. ε and δ are defined as in
// src-enclave/security/privacy: smaller values give stronger privacy.

import { z } from 'zod';

const share = z.number().positive().max(1);

/** The default δ, used if the user chooses none and the number of people is not known. */
export const fallbackDelta = 1e-5;

/** Returns the default δ: at most `fallbackDelta`, and at most 1 / (10 · people), rounded down to a power of ten. */
export function deltaFor(people: number): number {
  return Math.min(fallbackDelta, 10 ** -Math.ceil(Math.log10(10 * people)));
}

/** An ε as the user chooses it. A smaller value gives stronger privacy. */
export const epsilonSchema = z.number().min(0.01).max(1000);

export const wantedPrivacySchema = z.strictObject({ epsilon: z.number().positive(), delta: share });
export type WantedPrivacy = z.infer<typeof wantedPrivacySchema>;

/** The DP-SGD schedule. Together with ε and δ it determines the noise multiplier. */
export const dpScheduleSchema = z.strictObject({
  /** The probability that each person is sampled in a step. */
  sampleRate: share,
  /** The total number of steps. Every round has an equal share of them. */
  steps: z.int().min(1).max(1e8),
  clipNorm: z.number().positive(),
  /** The index of the label whose weights stay zero, in a head with two labels (fixed-label.ts). */
  fixedLabel: z.int().min(0).max(1).optional(),
  /** A unit vector that is mostly removed from a head's gradients before clipping (ml/training/dp/shared-direction.ts). */
  sharedDirection: z.array(z.number().min(-1).max(1)).max(65_536).optional(),
});
export type DpSchedule = z.infer<typeof dpScheduleSchema>;

/** The DP-SGD parameters of one party's training. */
const noisyTrainingSchema = z.strictObject({
  /** The number of people, each of whose rows are treated as one unit. Without a person column, each row counts as one person. */
  people: z.int().positive(),
  /** The standard deviation of the noise, as a multiple of the clipping norm of one person's gradient. */
  noiseMultiplier: z.number().positive(),
  sampleRate: share,
  /** The total number of steps in the training. */
  steps: z.int().positive(),
});
export type NoisyTraining = z.infer<typeof noisyTrainingSchema>;

export const plannedPrivacySchema = z.strictObject({
  ...wantedPrivacySchema.shape,
  /** True if ε applies per person. If false it applies per row, and a person with several rows is protected less. */
  isByPerson: z.boolean(),
  /** The clipping norm of one person's gradient. */
  mostLength: z.number().positive(),
  fixedLabel: dpScheduleSchema.shape.fixedLabel,
  sharedDirection: dpScheduleSchema.shape.sharedDirection,
  /** The descriptions that the initial head was computed from, by label. Runs of release 0.2.0 have them only in their options. */
  descriptions: z.record(z.string(), z.string()).optional(),
  /**
   * The accuracy of the best possible membership inference attack, from 0.5 (chance) to 1. The attacker sees the model and knows all the
   * other data.
   */
  rightGuesses: z.number().min(0.5).max(1),
  /**
   * The parameters of each party, by hospital name. The key is `train` for centralised training and `server` for a split model's server.
   */
  parties: z.record(z.string(), noisyTrainingSchema),
});
export type PlannedPrivacy = z.infer<typeof plannedPrivacySchema>;

/** The summary of the privacy guarantee that a result reports. */
export const privacySummarySchema = plannedPrivacySchema.pick({ epsilon: true, isByPerson: true, rightGuesses: true });
export const privacySummaryOf = ({
  epsilon,
  isByPerson,
  rightGuesses,
}: PlannedPrivacy): z.infer<typeof privacySummarySchema> => ({
  epsilon,
  isByPerson,
  rightGuesses,
});

/**
 * Returns a reported training loss, or null if it was withheld. Parties that use DP-SGD report 0, because a mean loss without noise would
 * reveal information about individuals.
 */
export const reportedLoss = (loss: number): number | null => (loss === 0 ? null : loss);

/** Returns the membership attack's accuracy as a percentage. It is rounded up, so that privacy is never overstated. */
export const attackAccuracyPercent = ({ rightGuesses }: Pick<PlannedPrivacy, 'rightGuesses'>): number =>
  Math.min(100, Math.ceil(100 * rightGuesses - 1e-9));

/** A dataset's privacy account: the total privacy loss of all runs that trained on it with differential privacy. */
export const privacyAccountSchema = z.object({
  /** The maximum total ε. Null if no budget has been set. */
  budget: z.number().positive().nullable(),
  delta: share,
  epsilon: z.number().nonnegative(),
  /** The best membership attack's accuracy, as in a plan, for an attacker who sees the outputs of all these runs. */
  rightGuesses: z.number().min(0.5).max(1),
  runs: z.array(z.object({ run: z.string(), steps: z.int().positive(), epsilon: z.number().nonnegative() })),
  /** The number of runs that trained on the dataset without differential privacy. The account does not cover them. */
  withoutNoise: z.int().nonnegative(),
  /** Other datasets about the same people. Their runs and budgets count here too. */
  sharedWith: z.array(z.string()).optional(),
});
export type PrivacyAccount = z.infer<typeof privacyAccountSchema>;

/** The DP-SGD steps that a party is about to charge to the privacy budget. `steps` is cumulative: it includes the party's earlier steps. */
export const privacySpendSchema = noisyTrainingSchema.omit({ people: true }).extend({
  /** Zero before training begins: the budget is then checked for `planned`, and nothing is spent. */
  steps: z.int().nonnegative(),
  /** Identifies the party, since several can train on different rows of a dataset in one run. */
  party: z.string().min(1).max(150),
  /** True if one person may be in the rows of several parties. */
  sharesPeople: z.boolean(),
  /** The total number of steps planned for the training. Absent if it is not known. */
  planned: z.int().positive().optional(),
});
export type PrivacySpend = z.infer<typeof privacySpendSchema>;
