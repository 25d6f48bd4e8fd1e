// Everything a coordinator must remember to go on after a restart and end with the same bits: a JSON part, to be parsed
// when it is read back, and tensors. Who is connected is not in it: connections do not survive, participants join again.

import { z } from 'zod';

import { Failure } from '../base/failure.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { closedSumSchema } from '../secagg/sum-server.ts';
import { shareSchema } from './shares.ts';

const steeringSchema = z.object({
  isPaused: z.boolean(),
  /** Nobody waits for them until they are heard of again. */
  excused: z.array(z.string()),
  /** When the open round, or step, stops waiting; null: as the terms have it. */
  waitUntilMs: z.number().nullable(),
});

export type Steering = z.infer<typeof steeringSchema>;

export const unsteered: Steering = { isPaused: false, excused: [], waitUntilMs: null };

const hashSchema = z.string().regex(/^[0-9a-f]{64}$/);

const exchangeSchema = z.object({
  participant: z.string(),
  /** Bytes of frames from and to this participant in one round. */
  bytesUp: z.int().nonnegative(),
  bytesDown: z.int().nonnegative(),
});
export type Exchange = z.infer<typeof exchangeSchema>;

const receiptSchema = z.object({
  participant: z.string(),
  examples: z.int().positive(),
  loss: z.number(),
  /** SHA-256 over examples, loss and adapter: tells a repetition from a second, different contribution. */
  digest: hashSchema,
});
export type Receipt = z.infer<typeof receiptSchema>;

/** A hospital whose contribution stood out, and what it did: counts and proportions, never content. */
const outlierSchema = z.object({
  participant: z.string(),
  round: z.int().positive(),
  /**
   * `large`: it moved the adapter `times` as far as is usual, and was cut back; `huge`: so far that it did not count. `unchanged`: it gave back what it had got, or gradients of zeros.
   * `not-finite`: it sent values that are not numbers, which were refused.
   */
  what: z.enum(['large', 'huge', 'unchanged', 'not-finite']),
  times: z.number().nonnegative(),
});
export type Outlier = z.infer<typeof outlierSchema>;

const completedRoundSchema = z.object({
  round: z.int().positive(),
  adapterHash: hashSchema,
  hospitals: z.int().positive(),
  /** 0: nobody told. */
  examples: z.int().nonnegative(),
  loss: z.number(),
  receipts: z.array(receiptSchema),
});
export type CompletedRound = z.infer<typeof completedRoundSchema>;

/** Rows by label, where hospitals adjust their losses by them. */
const labelsSchema = z.object({
  /** Of those who have contributed to the open round. */
  of: z.record(z.string(), z.array(z.int().nonnegative())),
  /** Of all who contributed to the round before; null in the first. */
  all: z.array(z.int().nonnegative()).nullable(),
});
export type KnownLabels = z.infer<typeof labelsSchema>;

/** What a server knows of hospitals whose gradients it sees only in their sum. */
const poolSchema = z.object({
  /** Those who have joined, in the order of ids. */
  members: z.array(shareSchema.pick({ participant: true, isAway: true })),
  /** Of all, and by label; none before they are counted, and under noise. */
  rows: z.int().nonnegative(),
  labels: z.array(z.int().nonnegative()),
  /** The hospitals whose rows were counted. An earlier release did not store them. */
  rowsOf: z.array(z.string()).optional(),
  /** Of the open round: who was in a sum, how many there were, and their losses. */
  counted: z.array(z.string()),
  sums: z.int().nonnegative(),
  lossSum: z.number(),
});
export type Pool = z.infer<typeof poolSchema>;

const count = z.int().nonnegative();

export const linearStateSchema = z.object({
  /** `choosing`: the steps of the open round are over. `abandoned`: a hospital was lost while fitting, so the head is trained in steps. */
  stage: z.enum(['fitting', 'fitted', 'choosing', 'abandoned']),
  /** The hospitals of the latest sums, in the order of their names. */
  members: z.array(z.string()),
  /** They describe the model that the coordinator's adapter holds. Null before it is fitted. */
  facts: z
    .object({
      positive: count.nullable(),
      counts: z.object({ rows: count, windows: count, validationRows: count, labels: z.array(count).readonly() }),
      scales: z.array(z.number()).readonly(),
      loss: z.number().min(0).max(1e30),
      isTuned: z.boolean(),
      hasLearned: z.boolean(),
      isUnsolved: z.boolean(),
    })
    .nullable(),
});
export type LinearState = z.infer<typeof linearStateSchema>;

const steppingSchema = z.object({
  /** Of a round, as the plan has it; 0 until all hospitals have said how many rows they have. */
  planned: z.int().nonnegative(),
  /** Of the open round. */
  steps: z.int().nonnegative(),
  /** In the rounds before it. */
  before: z.int().nonnegative(),
  /** How often all began again more gently, and after how many steps of the first round. */
  restarts: z.int().nonnegative(),
  begunAfter: z.int().nonnegative(),
  /** Of the head alone, with which the first round begins. */
  headSteps: z.int().nonnegative().default(0),
  taken: z.int().nonnegative(),
  /** Mean losses between the last looks at what is learned, and the sum since. */
  looks: z.array(z.number()),
  lossSum: z.number(),
  /** Lengths of the mean gradients: of the first steps, and since the last look. */
  firstNorm: z.number().default(0),
  normSum: z.number().default(0),
  batch: z.int().positive(),
  /** Of the learning rates of the plan. */
  rateShare: z.number().positive(),
  /** The step that is open, from 1. */
  step: z.int().positive(),
  asked: z.array(z.string()),
  /** In the order of `participants`; those who have joined. */
  shares: z.array(shareSchema),
  /** Under masks, in place of `shares`. */
  pool: poolSchema.optional(),
  /** Absent if the study has no linear stage, and before it begins. */
  linear: linearStateSchema.optional(),
});
export type Stepping = z.infer<typeof steppingSchema>;

/** Where a server that learns sums only is in the open round. */
const summingSchema = z.object({
  /** Of adding up, over all rounds. */
  attempt: z.int().nonnegative(),
  /** Hospitals are asked for the sum now. */
  isAdding: z.boolean(),
  /** How far hospitals moved the adapter in the round before, for the root of one row; null where that is not known. */
  usual: z.number().positive().nullable(),
  /** The masked sum is whole: it is kept beside the adapter until the masks are off. */
  closed: closedSumSchema.nullable(),
});
export type Summing = z.infer<typeof summingSchema>;

export const coordinatorStateSchema = z.object({
  schema: z.literal(1),
  planHash: hashSchema,
  /** In the order of code units. */
  participants: z.array(z.string()).min(1),
  /** Those of them who have left for good. */
  left: z.array(z.string()).default([]),
  rounds: z.int().positive(),
  quorum: z.int().positive(),
  deadlineMs: z.number().positive().nullable(),
  /** The round that is open, from 1; one more than `rounds` at the end. */
  round: z.int().positive(),
  /** Milliseconds since 1970 when the open round began to wait: its announcement; before the first join, the start. */
  waitingSinceMs: z.number(),
  /** The first participant has joined, so the clock of the first round runs. */
  isStarted: z.boolean(),
  adapterHash: hashSchema,
  receipts: z.array(receiptSchema),
  exchange: z.array(exchangeSchema),
  previous: completedRoundSchema.nullable(),
  /** The last of each participant. */
  standouts: z.array(outlierSchema).default([]),
  labels: labelsSchema.default({ of: {}, all: null }),
  steering: steeringSchema.default(unsteered),
  /** Absent where hospitals train by themselves and meet at the end of a round. */
  stepping: steppingSchema.optional(),
  /** Absent where the server sees what each hospital sends. */
  summing: summingSchema.optional(),
});
export type CoordinatorState = z.infer<typeof coordinatorStateSchema>;

/** Whose contributions the open round can still have. */
export function remainingOf({
  participants,
  left,
}: Pick<CoordinatorState, 'participants' | 'left'>): readonly string[] {
  return participants.filter((participant) => !left.includes(participant));
}

/** How many rows each hospital says that it has, as far as it has. */
export function toldRows({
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

/** Shares memory with the coordinator: read it, never write to it. */
export type CoordinatorSnapshot = {
  /** JSON-safe; parse with `coordinatorStateSchema` after reading. */
  readonly state: CoordinatorState;
  /** The adapter that the open round starts from; the final one at the end. */
  readonly adapter: NamedTensors;
  /** By participant: the contributions of the open round, as many as `state.receipts`. */
  readonly contributions: ReadonlyMap<string, NamedTensors>;
  /** What combining remembers besides the adapter; empty where it remembers nothing. */
  readonly memory?: NamedTensors | undefined;
};

/** The contributions are left out where the store that holds them is given. */
export type SavedCoordinator = Omit<CoordinatorSnapshot, 'contributions'> &
  Partial<Pick<CoordinatorSnapshot, 'contributions'>>;

export const damagedSnapshot = (): Failure =>
  new Failure(
    'run-invalid',
    'The saved state of the coordinator is damaged. Restore the run folder from a backup, or start a new run.',
  );
