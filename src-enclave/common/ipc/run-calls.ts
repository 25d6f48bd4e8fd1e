// What a user can choose for a run in the app, and the calls that start, control and follow runs.

import { z } from 'zod';
import { invoke, notify } from './contract.ts';
import { datasetNameSchema } from '../schemas/datasets/dataset.ts';
import { sampleNames } from '../schemas/datasets/samples.ts';
import { lengthLimitSchema } from '../schemas/datasets/text-lengths.ts';
import { startTestRunSchema, testRunHospitals, tuningNumbers } from '../schemas/results/test-run.ts';
import { recordIdSchema } from '../schemas/datasets/records.ts';
import { taskSchema } from '../schemas/recipe.ts';
import {
  runIdSchema,
  runNameSchema,
  runPatchSchema,
  runRecordSchema,
  runSummarySchema,
} from '../schemas/results/run-record.ts';
import { tamperingSchema } from '../schemas/results/run-links.ts';
import { epsilonSchema } from '../schemas/dp/dp-plan.ts';
import { studyDefaults } from '../options/study-defaults.ts';
import { formRanges } from '../options/table.ts';
import { defaultModel, generalModel } from '../options/built-in-models.ts';
import type { Task } from '../schemas/tasks/index.ts';
import { readingFields } from '../options/reading.ts';

const id = z.object({ id: runIdSchema });
const within = ({ min, max }: { readonly min: number; readonly max: number }) => z.int().min(min).max(max);

/** The training method of a simulation, with the options that are specific to each method. */
const trainingMethodSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.enum(['federated', 'shielded']),
    /** True to use synchronous training with secure aggregation. */
    isMasked: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal('split'),
    /** The number of layers that stay at the hospitals. Null means `defaultCut`. */
    cut: z.int().min(1).max(1000).nullable(),
    /** The fraction of the base model's attention heads and weight rows that the server trains besides the adapter. Null means none. */
    spf: z.number().min(0.01).max(1).nullable(),
  }),
]);

/**
 * The settings that a user chooses for a simulation; all others take the product's defaults. `budgetSeconds` reduces the number of rounds
 * if a measurement before the start shows that this computer would take longer.
 */
export const simulationChoiceSchema = z.strictObject({
  kind: z.literal('simulate').default('simulate'),
  model: z.string().min(1).max(200).default(generalModel),
  adapter: z.enum(['lora', 'prefix', 'head']).default('lora'),
  rank: within(formRanges.rank).default(8),
  virtualTokens: within(formRanges.virtualTokens).default(16),
  method: trainingMethodSchema.default({ kind: 'federated' }),
  hospitals: within(formRanges.hospitals).default(4),
  rounds: within(formRanges.rounds).default(4),
  /** The partition of the rows. `alike` deals them at random (IID); the others draw label shares from a Dirichlet distribution. */
  data: z.enum(['alike', 'different', 'very-different']).default('different'),
  /** True to show the study's connections and to add one-time pads. The server of a split model then also has an engine of its own. */
  usesProtocol: z.boolean().optional(),
  local: z.boolean().default(true),
  compare: z.boolean().default(false),
  seed: within(formRanges.seed).default(1),
  /** A registered dataset, and the study whose records permit its use. Null selects the sample letters. */
  dataset: datasetNameSchema.nullable().default(null),
  study: recordIdSchema.nullable().default(null),
  /** The sample to use instead of the letters, if there is no dataset. */
  sample: z.enum(sampleNames).optional(),
  /** The descriptions of the labels, written as for `--meanings`. */
  meanings: z.string().min(1).optional(),
  /** True to join the notes of each patient into one example. */
  patientLevel: z.boolean().optional(),
  question: readingFields.question,
  maxTokens: lengthLimitSchema,
  budgetSeconds: z.number().positive().nullable().default(null),
  /** The ε for differential privacy, or null to train without it. */
  epsilon: epsilonSchema.nullable().default(null),
});
export type SimulationChoice = z.infer<typeof simulationChoiceSchema>;

/** The settings that a user chooses for training on this computer alone, without virtual hospitals. */
export const trainingChoiceSchema = simulationChoiceSchema
  .omit({ method: true, hospitals: true, rounds: true, data: true, local: true, compare: true, budgetSeconds: true })
  .omit({ usesProtocol: true })
  .extend({
    kind: z.literal('train'),
    ...tuningNumbers,
    /**
     * True to always cross-validate. If false, the run cross-validates only if the test set would have too few positives of a rare label.
     */
    crossValidates: z.boolean().default(false),
  });

export const chosenRunSchema = z.union([simulationChoiceSchema, trainingChoiceSchema]);
export type ChosenRun = z.infer<typeof chosenRunSchema>;

export const usualMethod = { kind: 'federated', isMasked: studyDefaults.secureAggregation } as const;

/** The demo. It trains the same model as `npm run simulate`, with the same protections, however long that takes. */
export const sampleSimulation: SimulationChoice = simulationChoiceSchema.parse({
  model: defaultModel('classification'),
  rounds: 3,
  method: usualMethod,
  usesProtocol: true,
});

/** Returns the run settings for a test run on the user's own file, from the few choices that the user makes. */
export function testRun(
  { crossValidates, tuning, ...asked }: Omit<z.infer<typeof startTestRunSchema>, 'choice'>,
  task: Task,
): ChosenRun {
  const federation = { hospitals: testRunHospitals, rounds: 3, data: 'alike', method: usualMethod };
  // With differential privacy only the head is trained, as in the DP-SGD recipe for the built-in encoder.
  const trained = asked.epsilon === null ? {} : { adapter: 'head' };
  return chosenRunSchema.parse({
    ...asked,
    ...trained,
    model: defaultModel(task),
    ...(asked.kind === 'simulate' ? federation : { crossValidates, ...tuning }),
  });
}

/** A planned run and the size of its data, for estimating its duration. `tokens` is the mean number of tokens read per row. */
const runEstimateRequestSchema = z.strictObject({
  choice: chosenRunSchema,
  task: taskSchema,
  train: z.int().positive(),
  heldOut: z.int().nonnegative(),
  tokens: z.number().nonnegative(),
});
export type RunEstimateRequest = z.infer<typeof runEstimateRequestSchema>;

/** The estimated range of a run's duration. The bounds differ if a fitted head may make adapter training unnecessary. */
const timeEstimateSchema = z.object({ leastSeconds: z.number(), mostSeconds: z.number() });
export type TimeEstimate = z.infer<typeof timeEstimateSchema>;

export const runCalls = {
  estimate: invoke(runEstimateRequestSchema, timeEstimateSchema),
  list: invoke(z.void(), z.array(runSummarySchema)),
  get: invoke(id, runRecordSchema),
  start: invoke(chosenRunSchema, id),
  pause: invoke(id, z.void()),
  resume: invoke(id, z.void()),
  /** Resolves once the run has stopped at the next step boundary and journalled its state. */
  stop: invoke(id, z.void()),
  /** Falsifies the evidence of the run's simulated server, or restores it if `tampering` is null. */
  tamper: invoke(id.extend({ tampering: tamperingSchema.nullable() }), z.void()),
  /** Renames a run. A null name restores the default, which is based on the run's data. */
  rename: invoke(z.object({ id: runIdSchema, name: runNameSchema.nullable() }), z.void()),
  changed: notify(runSummarySchema),
  /** Sent at most ten times a second in total over all runs. */
  progress: notify(runPatchSchema),
  removed: notify(id),
} as const;
