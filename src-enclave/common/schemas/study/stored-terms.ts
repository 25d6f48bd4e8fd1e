// The fields of a study's terms as they are stored, hashed and signed. Parsing must not change signed terms, so a new field is optional and
// has no default here. A field that is marked as deprecated is still written, but lint forbids reading it except through decode-terms.ts.

import { z } from 'zod';
import { aggregationSchema } from '../../wire/aggregation-rule.ts';
import { dpScheduleSchema, wantedPrivacySchema } from '../dp/dp-plan.ts';
import { sentencePoolingSchema } from '../../options/pooling.ts';
import { readingFields } from '../../options/reading.ts';
import { headStepsSchema, sparseSchema, splitSchema, taskSchema, trainingNumberSchema } from '../results/run-events.ts';
import { linearTermsSchema } from '../../wire/linear-sums.ts';
import { minOtherRowsSchema } from '../../wire/masked-steps.ts';
import { recipeFields } from '../../options/recorded.ts';
import { maxExpected } from './expected-size.ts';
import { responseLimitsSchema } from './response-limits.ts';
import { countTermsSchema, nameInStudySchema } from './count-terms.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { tuningPolicySchema } from '../../options/tuning-policy.ts';
import { targetSensitivitySchema } from '../results/decision.ts';
import { maxQueriesPerDay } from '../../options/model-owner.ts';
import { savingsSchema } from '../../wire/step-compression.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(400);

/** The training settings for every hospital. Their names and meanings are the same as for the options of a run. */
const recipeSchema = z.strictObject({
  task: taskSchema,
  /** The labels in class order. Empty if the task has none. */
  labels: z.array(line).max(maxLabels),
  ...readingFields,
  maxTokens: readingFields.maxTokens.min(8),
  ...recipeFields,
  /** The earlier adapter that the study starts from: its name and the beginning of its hash. */
  from: line.optional(),
  /** The rules of fine-tuning. */
  tuningPolicy: tuningPolicySchema,
  /** True if the validation sets choose the kept round, for a task without a linear stage (ml/training/federated/choose-round.ts). */
  keepsBestRound: z.literal(true).optional(),
  /** The sensitivity in per cent that the threshold must reach on held-out rows. If it is absent, the threshold maximises F1. */
  targetSensitivity: targetSensitivitySchema.optional(),
  /** True if the encoder uses mean pooling, as with a run's `readsMean`. Absent if the setting makes no difference for the model. */
  readsMean: z.literal(true).optional(),
  /** All participants use this pooling, whichever files their copy of the model has. If it is absent, they use the default pooling. */
  pooling: sentencePoolingSchema.optional(),
  /** True if a hospital with few rows uses a batch size below `batch`. */
  hasSmallerBatches: z.literal(true).optional(),
  /** True if synchronous steps are quantised, and the linear stage's sums are packed. */
  isCompressed: z.literal(true).optional(),
  /** The SPF settings, if some rows of the base model's weights are trained directly. */
  sparse: sparseSchema.optional(),
  /**
   * The differential privacy that each hospital must at least provide; in a split study the server provides it. Absent if not required.
   * @deprecated Read `privacy` from `decodeTerms`.
   */
  privacy: wantedPrivacySchema.optional(),
  /** With `privacy`: the DP-SGD schedule for all hospitals. If absent, each derives its own from `batch` and its number of people. */
  dpSgd: dpScheduleSchema.optional(),
  /** The labels whose `meanings` the initial head was computed from. Absent if it starts from random values. */
  describedLabels: z.array(line).min(1).max(maxLabels).optional(),
  /**
   * The number of frozen lower layers, whose output each hospital computes once per text. Absent if there are none.
   * @deprecated Read `frozenLayers` from `decodeTerms`.
   */
  keptLayers: z.int().min(1).max(1000).optional(),
  /**
   * Present if the model is split: hospitals send hidden states, and the server trains the layers above the cut.
   * @deprecated Read `split` from `decodeTerms`.
   */
  split: splitSchema.optional(),
  /**
   * True if the server of a split study fits the head on all hidden states before its first step.
   * @deprecated Read `fitsHeadFirst` from `decodeTerms`.
   */
  headFirst: z.literal(true).optional(),
});
export type StudyRecipe = z.infer<typeof recipeSchema>;

const stepsSchema = z.strictObject({
  /** The minimum number of rows in a gradient that leaves a hospital, provided that the hospital has that many. */
  leastRows: z.int().min(1).max(1024),
  /** With secure aggregation: the minimum number of a step's rows outside any one hospital. */
  minOtherRows: minOtherRowsSchema,
  savings: savingsSchema.optional(),
  /** How long the first step waits for hospitals that have not joined. If absent, it waits as long as any other step. */
  startSeconds: z.number().positive().max(31_536_000).optional(),
  /** The number of passes over every hospital's rows, in total over all rounds. */
  passes: z.int().min(1).max(1_000_000),
  /** The hyperparameters that are adapted to the total number of rows; the stated values apply to large datasets (ml/training/scale-to-dataset.ts). */
  fitted: z.array(trainingNumberSchema),
  /**
   * How often training may restart with lower learning rates when it learns nothing. Hospitals disclose their label counts for this
   * purpose. If absent, training never restarts.
   */
  restarts: z.int().min(1).max(10).optional(),
  /** The head-only steps. If absent, the head is trained with the adapter from the start. Label weights need the counts from `restarts`. */
  head: headStepsSchema.optional(),
  /**
   * The linear stage, which fits linear models before fine-tuning. It replaces the head-only steps in `head`, which run only if it has to
   * be abandoned.
   */
  linear: linearTermsSchema.optional(),
  /** The learning rates of the tensors that do not use the recipe's `learningRate`. */
  rates: z.record(line, z.number().positive()),
});

export const expectedSizeSchema = z.strictObject({
  /** The training rows of one hospital. */
  rows: z.int().min(1).max(maxExpected.rows).optional(),
  /** The mean number of tokens in a row, including its response. */
  tokens: z.int().min(1).max(maxExpected.tokens).optional(),
});

export const termFieldsSchema = z.strictObject({
  schema: z.literal(1),
  /** The version of Cloister that created the study, if it was recorded. */
  release: line.optional(),
  id: nameInStudySchema,
  title: line,
  office: line,
  purpose: z.string().trim().min(1).max(4000),
  /** A description of each label, so that all hospitals apply it the same way. Absent if the study office gave none. */
  meanings: z.record(line, line).optional(),
  isSimulated: z.boolean(),
  model: z.strictObject({
    // A name may be a path, so UNC paths are rejected: to open one, Windows would connect to another computer and identify the user.
    name: line.refine((name) => !/^[\\/]{2}/.test(name), 'must not be a network path'),
    sha256: hash,
    licence: line,
  }),
  recipe: recipeSchema,
  /** The identifiers of the hospitals that can take part. Each can be claimed once. */
  hospitals: z.array(nameInStudySchema).min(1).max(10_000),
  /** The real names of hospitals and validators, by identifier. Absent if all are known by their identifiers. See `hospitalNameIn`. */
  names: z.record(nameInStudySchema, line).optional(),
  /** True if the study office may invite further hospitals. Absent in closed studies. */
  mayAddHospitals: z.literal(true).optional(),
  /** True if the hospitals make the keys for their secure sums themselves. If absent, the study office issues them. */
  ownKeys: z.literal(true).optional(),
  /** True if the server admits only hospitals that pass attestation against the policy's `hospitals` section. */
  attestsHospitals: z.literal(true).optional(),
  /** True if hospitals may use the model only inside Cloister, and only the study office may take it. */
  modelForOffice: z.literal(true).optional(),
  /** How many texts a hospital may send each day to a model that the server keeps. If absent, responses are unlimited and exact. */
  queriesPerDay: z.int().positive().max(maxQueriesPerDay).optional(),
  /** Whether every copy of the model redacts new texts (./model-inputs.ts). */
  redactsInputs: z.boolean().optional(),
  /** True if hospitals start with shielded training. It changes no message, so the server cannot enforce it. */
  shielded: z.literal(true).optional(),
  /** Absent if the study office stated neither the rows nor their length. */
  expected: expectedSizeSchema.optional(),
  /**
   * Present for synchronous training (FedSGD). If absent, the hospitals train in rounds (FedAvg).
   * @deprecated Read `mode` or `steps` from `decodeTerms`.
   */
  steps: stepsSchema.optional(),
  /**
   * The linear stage of training in rounds, which is fitted before round 1 is trained.
   * @deprecated Read `linear` from `decodeTerms`.
   */
  linear: linearTermsSchema.optional(),
  /** The maximum numbers of a hospital's responses. If they are absent, the hospital derives them from the other terms. */
  limits: responseLimitsSchema.optional(),
  /** The counts that the hospitals add up. If absent, there are none. */
  counts: countTermsSchema.optional(),
  /** The minimum number of contributions for a round to end at its deadline. */
  minimumHospitals: z.int().positive(),
  rounds: z.int().min(1).max(1000),
  /** The time allowed for a round from its announcement, or for a step. If null, it ends only when all hospitals have contributed. */
  deadlineSeconds: z.number().positive().max(31_536_000).nullable(),
  /** If present, `deadlineSeconds` is a minimum, and the time allowed is this multiple of the slowest hospital's measured time. */
  deadlineFactor: z.number().min(1).max(1000).optional(),
  /** The aggregation rule. `fedavg` is the plain weighted mean. */
  aggregation: aggregationSchema,
  channel: z.enum(['keystream', 'pad']),
  /**
   * True if a hospital without enough pads waits for another book. If absent, it declines the linear stage, and stops when its book is used
   * up.
   */
  waitsForPads: z.literal(true).optional(),
  /**
   * Present if the study runs on a Flower SuperLink, which is not attested. `app` is the SHA-256 of the app bundle that its server runs.
   * `officeKey` is the key that certifies the hospitals' member keys. If it is absent, nodes do not prove which hospital they are.
   */
  flower: z.strictObject({ app: hash, officeKey: hash.optional() }).optional(),
  /** Present if Cloister's own server runs a real study without attestation. `serverKey` is the Ed25519 key that identifies it. */
  unattested: z.strictObject({ serverKey: hash }).optional(),
  /** The `adapterHash` of the adapter that round 1 starts from. */
  initialAdapter: hash,
  /** The size of an adapter on the wire, for the reader of the terms. */
  adapterBytes: z.int().positive(),
  /** The size of SPF's deltas, if they stay on the server between rounds. The adapters of the rounds then only refer to them. */
  deltaBytes: z.int().positive().optional(),
});
export type StudyTerms = z.infer<typeof termFieldsSchema>;
