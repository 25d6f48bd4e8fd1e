// The state that a coordinator persists so that it can resume after a restart with bit-identical results: a JSON part, which is validated
// when read, and tensors. Connections are not included, because participants join again after a restart.

import { z } from 'zod';
import { lossTrendSchema } from '../../ml/training/divergence.ts';

import type { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { stageRecordSchema } from '../../common/schemas/results/stage-record.ts';
import { earlyEndSchema } from '../../common/schemas/study/standing.ts';
import { closedSumSchema } from '../../security/secagg/sum-server.ts';
import { shareSchema } from './batch-schedule.ts';
import { timingSchema } from './response-times.ts';
import { keptScoreSchema } from '../../ml/training/federated/choose-round.ts';

const steeringSchema = z.object({
  isPaused: z.boolean(),
  /** The hospitals that the coordinator does not wait for until it hears from them again. */
  excused: z.array(z.string()),
  /** The time at which the current round or step stops waiting. If null, the deadline in the terms applies. */
  waitUntilMs: z.number().nullable(),
});

export type Steering = z.infer<typeof steeringSchema>;

export const unsteered: Steering = { isPaused: false, excused: [], waitUntilMs: null };

const hashSchema = z.string().regex(/^[0-9a-f]{64}$/);

const exchangeSchema = z.object({
  participant: z.string(),
  /** The bytes of frames received from and sent to this participant in one round. */
  bytesUp: z.int().nonnegative(),
  bytesDown: z.int().nonnegative(),
});
export type Exchange = z.infer<typeof exchangeSchema>;

const receiptSchema = z.object({
  participant: z.string(),
  examples: z.int().positive(),
  loss: z.number(),
  /** The SHA-256 of the example count, loss and adapter. It distinguishes a retransmission from a second, different contribution. */
  digest: hashSchema,
});
export type Receipt = z.infer<typeof receiptSchema>;

/** Describes a contribution that was an outlier. It holds only counts and ratios, never content. */
export const outlierSchema = z.object({
  participant: z.string(),
  round: z.int().positive(),
  /**
   * `large`: the update was `times` the typical size, and was clipped. `huge`: it was so large that the averaging rules discard it.
   * `unchanged`: the hospital returned the adapter unchanged, or sent zero gradients. `not-finite`: it sent NaN or infinite values, which
   * were refused.
   */
  what: z.enum(['large', 'huge', 'unchanged', 'not-finite']),
  times: z.number().nonnegative(),
});
export type Outlier = z.infer<typeof outlierSchema>;

const completedRoundSchema = z.object({
  round: z.int().positive(),
  adapterHash: hashSchema,
  hospitals: z.int().positive(),
  /** The number of examples behind the round, or 0 if it is unknown. */
  examples: z.int().nonnegative(),
  loss: z.number(),
  receipts: z.array(receiptSchema),
});
export type CompletedRound = z.infer<typeof completedRoundSchema>;

const roundOutcomeSchema = completedRoundSchema.omit({ round: true, adapterHash: true });
export type RoundOutcome = z.infer<typeof roundOutcomeSchema>;

/** Row counts by label, for studies in which hospitals use logit-adjusted losses. */
const labelsSchema = z.object({
  /** The counts of each hospital that has contributed to the current round. */
  of: z.record(z.string(), z.array(z.int().nonnegative())),
  /** The total counts of the hospitals that contributed to the previous round. Null in the first round. */
  all: z.array(z.int().nonnegative()).nullable(),
});
export type KnownLabels = z.infer<typeof labelsSchema>;

/** What the server knows about the hospitals in synchronous training with secure aggregation. */
const poolSchema = z.object({
  /** The hospitals that have joined, sorted by id. */
  members: z.array(shareSchema.pick({ participant: true, isAway: true })),
  /**
   * The row counts of all hospitals, in total and by label. They are 0 and empty until the rows are counted, and under differential
   * privacy.
   */
  rows: z.int().nonnegative(),
  labels: z.array(z.int().nonnegative()),
  /** The hospitals whose rows were counted. */
  rowsOf: z.array(z.string()),
  /**
   * For the current round: the hospitals that contributed to at least one step, the number of aggregated steps, and the total of their
   * losses.
   */
  counted: z.array(z.string()),
  sums: z.int().nonnegative(),
  lossSum: z.number(),
});
export type Pool = z.infer<typeof poolSchema>;

const count = z.int().nonnegative();

const factsSchema = z.object({
  positive: count.nullable(),
  counts: z.object({ rows: count, windows: count, validationRows: count, labels: z.array(count).readonly() }),
  scales: z.array(z.number()).readonly(),
  loss: z.number().min(0).max(1e30),
  isTuned: z.boolean(),
  hasLearned: z.boolean(),
  isUnsolved: z.boolean(),
  hasRandomHead: z.boolean().optional(),
  hasFewLabels: z.boolean().optional(),
});

export const linearStateSchema = z.object({
  /**
   * The progress of the linear stage, which fits linear models before fine-tuning. `choosing`: a round's steps are finished and its model
   * is being selected. `abandoned`: the fit failed, for example because a hospital dropped out, so training continues without it.
   */
  stage: z.enum(['fitting', 'fitted', 'choosing', 'abandoned']),
  /** The hospitals that take part in the latest secure aggregation of the linear stage or of model selection, sorted by name. */
  members: z.array(z.string()),
  /** The hospitals that the linear models were fitted with. Absent in a study with `hasValidationSums`, which fits none. */
  fittedWith: z.array(z.string()).optional(),
  /** Facts about the model that the coordinator's adapter holds. Null until the model is fitted. */
  facts: factsSchema.nullable(),
  /** Facts about the linear stage itself, once it is fitted. Without them, a round's model is compared only with the published one. */
  stageFacts: factsSchema.optional(),
  /** Set once the hospitals have been seen to take turns being online. All later fits use few sums. */
  takesTurns: z.literal(true).optional(),
  /** A study with `hasValidationSums` stores this instead of `facts`, and only alternates between `choosing` and `fitted`. */
  keptScore: keptScoreSchema.optional(),
});
export type LinearState = z.infer<typeof linearStateSchema>;

const steppingSchema = z.object({
  /** The planned number of steps per round. It is 0 until the hospitals' row counts are known. */
  planned: z.int().nonnegative(),
  /** The number of steps in the current round. */
  steps: z.int().nonnegative(),
  /** The number of steps in all earlier rounds. */
  before: z.int().nonnegative(),
  /**
   * `restarts` counts the restarts with lower learning rates. `begunAfter` is the step after which fine-tuning last
   * started.
   */
  restarts: z.int().nonnegative(),
  begunAfter: z.int().nonnegative(),
  /** The number of head-only steps at the start of the first round. */
  headSteps: z.int().nonnegative(),
  taken: z.int().nonnegative(),
  /** The mean loss of each of the latest monitoring intervals, and the sum of the losses in the current interval. */
  looks: z.array(z.number()),
  lossSum: z.number(),
  /** Norms of the mean gradients: a reference value from the first steps, and the sum over the current monitoring interval. */
  firstNorm: z.number(),
  normSum: z.number(),
  trend: lossTrendSchema.optional(),
  batch: z.int().positive(),
  /** The factor by which the plan's learning rates are multiplied. */
  rateShare: z.number().positive(),
  /** The current step, counted from 1. */
  step: z.int().positive(),
  asked: z.array(z.string()),
  /** The state of each hospital that has joined, in the order of `participants`. */
  shares: z.array(shareSchema),
  /** Used instead of `shares` under secure aggregation. */
  pool: poolSchema.optional(),
  /** Absent if the study has neither a linear stage nor validation sums, and before their first sum. */
  linear: linearStateSchema.optional(),
});
export type Stepping = z.infer<typeof steppingSchema>;

/** The progress of secure aggregation in the current round, for training in rounds. */
const summingSchema = z.object({
  /** The number of the latest attempt at secure aggregation, counted over all rounds. */
  attempt: z.int().nonnegative(),
  /** True while the secure aggregation protocol is running. */
  isAdding: z.boolean(),
  /** The typical update norm in the previous round, divided by the square root of the row count. Null if it is unknown. */
  usual: z.number().positive().nullable(),
  /** Set once the masked sum is complete. The sum is stored with the adapter until it has been unmasked. */
  closed: closedSumSchema.nullable(),
});
export type Summing = z.infer<typeof summingSchema>;

export const coordinatorStateSchema = z.object({
  schema: z.literal(1),
  planHash: hashSchema,
  /** The participants' ids, sorted by code unit. */
  participants: z.array(z.string()).min(1),
  /** The participants that have left permanently. */
  left: z.array(z.string()),
  rounds: z.int().positive(),
  quorum: z.int().positive(),
  deadlineMs: z.number().positive().nullable(),
  /** Present if deadlines follow measured times. `limitMs` then replaces `deadlineMs`, which is its minimum. */
  deadlineFactor: z.number().positive().optional(),
  limitMs: z.number().positive().optional(),
  timings: z.array(timingSchema).optional(),
  hasValidationSums: z.literal(true).optional(),
  /** Present if the study ended early. A cancelled study stays paused in its open round, because it has no result. */
  earlyEnd: earlyEndSchema.optional(),
  /** The current round, counted from 1. It is `rounds` + 1 once the study has finished. */
  round: z.int().positive(),
  /**
   * The time at which the current round or step began to wait, in milliseconds since 1970. Before the first join, it is the coordinator's
   * start time.
   */
  waitingSinceMs: z.number(),
  /** True once the first participant has joined, which starts the clock of the first round. */
  isStarted: z.boolean(),
  adapterHash: hashSchema,
  receipts: z.array(receiptSchema),
  exchange: z.array(exchangeSchema),
  previous: completedRoundSchema.nullable(),
  /** The stages that ran, and their contributors. Absent if they were not recorded from the study's start. */
  record: stageRecordSchema.optional(),
  /** The most recent outlier record of each participant. */
  standouts: z.array(outlierSchema),
  labels: labelsSchema,
  steering: steeringSchema,
  /** The state of synchronous training. Absent for training in rounds. */
  stepping: steppingSchema.optional(),
  /** Present only for training in rounds with secure aggregation. */
  summing: summingSchema.optional(),
  /** The linear stage of training in rounds, once it has begun. */
  linearStage: linearStateSchema.optional(),
  /** The outcome of a round whose updates have been aggregated, while its model is being chosen. */
  aggregated: roundOutcomeSchema.optional(),
});
export type CoordinatorState = z.infer<typeof coordinatorStateSchema>;

export const linearStateOf = ({ stepping, linearStage }: CoordinatorState): LinearState | undefined =>
  stepping?.linear ?? linearStage;

/** Returns the participants that have not left the study. */
export function remainingOf({
  participants,
  left,
}: Pick<CoordinatorState, 'participants' | 'left'>): readonly string[] {
  return participants.filter((participant) => !left.includes(participant));
}

export const isCancelled = ({ earlyEnd }: CoordinatorState): boolean => earlyEnd?.cause === 'cancelled';

/** True if training has produced a model that the study could end with. */
export function hasModel(state: CoordinatorState): boolean {
  return state.previous !== null || Boolean(linearStateOf(state)?.facts) || (state.stepping?.step ?? 1) > 1;
}

/** Returns the row count that each hospital has reported. Hospitals that have not reported one are omitted. */
export function reportedRows({
  stepping,
  receipts,
  previous,
}: Pick<CoordinatorState, 'stepping' | 'receipts' | 'previous'>): ReadonlyMap<string, number> {
  const contributed = [...(previous?.receipts ?? []), ...receipts];
  return new Map([
    ...contributed.map(({ participant, examples }) => [participant, examples] as const),
    ...(stepping?.shares ?? []).map(({ participant, rows }) => [participant, rows] as const),
  ]);
}

/** A snapshot shares memory with the coordinator, so treat it as read-only. */
export type CoordinatorSnapshot = {
  /** The JSON-serialisable part. Parse it with `coordinatorStateSchema` after reading it back. */
  readonly state: CoordinatorState;
  /** The adapter that the current round starts from, or the final adapter once the study has finished. */
  readonly adapter: NamedTensors;
  /** The contributions of the current round by participant, one for each entry of `state.receipts`. */
  readonly contributions: ReadonlyMap<string, NamedTensors>;
  /** Other tensors that aggregation must keep, such as optimiser state. Absent or empty if there are none. */
  readonly memory?: NamedTensors | undefined;
};

/** A snapshot as passed to `restore`. The contributions are omitted if the caller supplies the store that holds them. */
export type SavedCoordinator = Omit<CoordinatorSnapshot, 'contributions'> &
  Partial<Pick<CoordinatorSnapshot, 'contributions'>>;

export const damagedSnapshot = (): Failure => failureFor('run-invalid', 'coordinatorStateDamaged');
