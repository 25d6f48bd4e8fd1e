// The terms of a study, which hospitals agree to before anything is trained, and the invitation that delivers them. Terms are data, never
// code. A hospital approves the hash of the complete terms, so any change needs a new approval.

import { z } from 'zod';
import { participationSchema } from '../results/stage-record.ts';
import { aggregationSchema, aggregationProblem, isSecure } from '../../wire/aggregation-rule.ts';
import { dpScheduleSchema, wantedPrivacySchema } from '../dp/dp-plan.ts';
import { sentencePoolingSchema } from '../../options/pooling.ts';
import { readingFields } from '../../options/reading.ts';
import { headStepsSchema, sparseSchema, splitSchema, taskSchema, trainingNumberSchema } from '../results/run-events.ts';
import { linearTermsSchema } from '../../wire/linear-sums.ts';
import { membershipSchema, minOtherRowsSchema } from '../../wire/masked-steps.ts';
import { base64Of } from '../../wire/secure-sum.ts';
import { recipeFields } from '../../options/recorded.ts';
import { hasFields, supports } from '../tasks/index.ts';
import { maxExpected } from './expected-size.ts';
import { responseLimitsSchema } from './response-limits.ts';
import { ownLatenessSchema } from './lateness.ts';
import { shortageSchema } from './shortage.ts';
import { countsProblem, countTermsSchema, everyoneIn, nameInStudySchema } from './count-terms.ts';
import { namesProblem } from './real-names.ts';
import { noPolicy, unattestedProblem } from './unattested.ts';
import { maxLabels } from '../tasks/max-labels.ts';

export { nameInStudySchema };

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(400);

export const studyFiles = {
  terms: 'study.json',
  initialAdapter: 'initial-adapter.safetensors',
  officeKey: 'office-key.pem',
  secret: 'study-secret',
  /** The server address and the attestation policy that the latest invitation was created with. */
  server: 'server-address',
  policy: 'policy.json',
} as const;

/** The maximum clock difference from the server. A larger one is reported as the possible cause of a failure. */
export const clockToleranceMs = 60_000;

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
  /** True if the encoder uses mean pooling, as with a run's `readsMean`. Absent if the setting makes no difference for the model. */
  readsMean: z.literal(true).optional(),
  /** All participants use this pooling, whichever files their copy of the model has. If it is absent, they use the default pooling. */
  pooling: sentencePoolingSchema.optional(),
  /** True if a hospital with few rows uses a batch size below `batch`. */
  hasSmallerBatches: z.literal(true).optional(),
  /** The SPF settings, if some rows of the base model's weights are trained directly. */
  sparse: sparseSchema.optional(),
  /** The differential privacy that each hospital must at least provide; in a split study the server provides it. Absent if not required. */
  privacy: wantedPrivacySchema.optional(),
  /** With `privacy`: the DP-SGD schedule for all hospitals. If absent, each derives its own from `batch` and its number of people. */
  dpSgd: dpScheduleSchema.optional(),
  /** With `privacy`: the labels whose `meanings` the initial head was computed from. Absent if it starts from random values. */
  describedLabels: z.array(line).min(1).max(maxLabels).optional(),
  /** The number of frozen lower layers, whose output each hospital computes once per text. Absent if there are none. */
  keptLayers: z.int().min(1).max(1000).optional(),
  /** Present if the model is split: hospitals send hidden states, and the server trains the layers above the cut. */
  split: splitSchema.optional(),
  /** True if the server of a split study fits the head on all hidden states before its first step. */
  headFirst: z.literal(true).optional(),
});
export type StudyRecipe = z.infer<typeof recipeSchema>;

/**
 * The maximum number of a hospital's rows in one head-only step. A hospital with more rows cycles through them, which limits how much it
 * must read before it replies.
 */
export const maxHeadRows = 256;

const stepsSchema = z.strictObject({
  /** The minimum number of rows in a gradient that leaves a hospital, provided that the hospital has that many. */
  leastRows: z.int().min(1).max(1024),
  /** With secure aggregation: the minimum number of a step's rows outside any one hospital. */
  minOtherRows: minOtherRowsSchema,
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

const termFieldsSchema = z.strictObject({
  schema: z.literal(1),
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
  /** True if hospitals start with shielded training. It changes no message, so the server cannot enforce it. */
  shielded: z.literal(true).optional(),
  /** Absent if the study office stated neither the rows nor their length. */
  expected: expectedSizeSchema.optional(),
  /** Present for synchronous training (FedSGD). If absent, the hospitals train in rounds (FedAvg). */
  steps: stepsSchema.optional(),
  /** The linear stage of training in rounds, which is fitted before round 1 is trained. */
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
});
export type StudyTerms = z.infer<typeof termFieldsSchema>;

export const termsSchema = termFieldsSchema
  .refine((terms) => new Set(terms.hospitals).size === terms.hospitals.length, 'hospital names must be unique')
  .refine(
    (terms) => terms.minimumHospitals <= terms.hospitals.length,
    'minimumHospitals exceeds the number of hospitals',
  )
  .refine(
    ({ isSimulated, hospitals, minimumHospitals }) => isSimulated || hospitals.length === 1 || minimumHospitals > 1,
    'minimumHospitals must be at least 2, or a single hospital’s update would reach the others unaggregated',
  )
  .refine(
    ({ flower, steps, recipe, channel, aggregation }) =>
      flower === undefined ||
      (recipe.split === undefined &&
        channel === 'keystream' &&
        (steps === undefined ? aggregation === 'fedavg' : isSecure(aggregation))),
    'a study on Flower must use synchronous training with secure aggregation, or rounds that the Flower server app aggregates',
  )
  .refine(
    ({ steps, recipe, aggregation }) =>
      steps === undefined || recipe.privacy === undefined || (recipe.dpSgd !== undefined && isSecure(aggregation)),
    'synchronous training with differential privacy needs secure aggregation and a DP-SGD schedule shared by all hospitals',
  )
  .refine(
    ({ attestsHospitals, isSimulated, flower, recipe }) =>
      !attestsHospitals || !(isSimulated || flower || recipe.split),
    'hospital attestation is not available in simulated studies, in split training or on Flower',
  )
  .refine(
    ({ steps, recipe, rounds }) =>
      !steps?.linear ||
      ((steps.head ?? recipe.form) !== undefined && !recipe.privacy && (rounds === 1 || !steps.linear.isFinal)),
    'a linear stage needs training steps for the head, no differential privacy, and a single round if no fine-tuning follows',
  )
  .refine(
    ({ linear, steps, flower, recipe: { split, privacy, form } }) =>
      !linear || (linear.headTensors !== undefined && !(linear.isFinal ?? steps ?? flower ?? split ?? privacy ?? form)),
    'a linear stage before rounds needs a whole classifier on Cloister’s own server, and no differential privacy',
  )
  .refine(
    ({ recipe: { task, form, extractor, labels, split }, steps, counts, flower }) =>
      form === undefined
        ? !hasFields(task) && !extractor
        : hasFields(task) &&
          form.fields.map(({ name }) => name).join('\n') === labels.join('\n') &&
          (counts?.given !== undefined ||
            (!flower &&
              (extractor ? !steps?.linear && !split : steps?.linear?.isFinal === true && steps.linear.words))),
    'structured extraction needs a form whose fields are the labels, and either a linear stage without training steps or a whole generative model',
  )
  .refine(
    ({ recipe, rounds }) => (recipe.dpSgd?.steps ?? 0) % rounds === 0,
    'the number of DP-SGD steps must be divisible by the number of rounds',
  )
  .refine(
    ({ recipe: { split, privacy, dpSgd, headFirst } }) => !split || !privacy || (dpSgd !== undefined && !headFirst),
    'split training with differential privacy needs dpSgd and cannot use headFirst',
  )
  .refine(
    ({ recipe: { split, headFirst } }) => !split?.linear || (headFirst && !(split.linear.words && split.noise > 0)),
    'the linear stage of split training needs headFirst, and cannot use words if the hidden states have noise',
  )
  .superRefine((terms, context) => {
    const message = namesProblem(terms, everyoneIn(terms));
    if (message !== null) context.addIssue({ code: 'custom', path: ['names'], message });
  })
  .superRefine((terms, context) => {
    const message = countsProblem(terms);
    if (message !== null) context.addIssue({ code: 'custom', path: ['counts'], message });
  })
  .superRefine((terms, context) => {
    const message = unattestedProblem(terms);
    if (message !== null) context.addIssue({ code: 'custom', path: ['unattested'], message });
  })
  .superRefine(({ aggregation, minimumHospitals, recipe, steps }, context) => {
    const message = aggregationProblem(aggregation, {
      contributions: minimumHospitals,
      adapter: recipe.adapter,
      hasDora: recipe.dora === true,
      hasLabels: supports(recipe.task, 'label-counts'),
      isInSteps: steps !== undefined,
      isSplit: recipe.split !== undefined,
    });
    if (message !== null) context.addIssue({ code: 'custom', path: ['aggregation'], message });
  });

const invitationBodySchema = z.strictObject({
  schema: z.literal(1),
  terms: termsSchema,
  /** The server's address: ws:// or wss:// with host and port. A Flower SuperLink uses https://, or http:// on this computer. */
  server: z
    .string()
    .regex(/^(?:wss?|https):\/\/[^/\s@]+\/?$|^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\/?$/)
    .max(300)
    .refine((address) => URL.canParse(address)),
  hospital: nameInStudySchema,
  /** True if the invited hospital does not train and only tests the final model. */
  validates: z.literal(true).optional(),
  /** When the invitation was issued. It becomes invalid if the hospital's enrolment is reset (the `free` order) after this time. */
  issuedAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  nonce: base64Of(16),
  /** The secret that a hospital needs in order to establish a shared key with the server. */
  enrolmentSecret: base64Of(32),
  /**
   * A secret that all of a study's hospitals have and its server does not. It authenticates their keys in secure aggregation of rounds and
   * of counts.
   */
  peersSecret: base64Of(32).optional(),
  /** The credentials that replace `peersSecret` for secure aggregation in synchronous training, and add to it on an unattested server. */
  membership: membershipSchema.optional(),
  /** The text of the attestation policy file, exactly as both sides hash it. */
  policy: z.string().min(2).max(1_000_000),
  /** The PEM certificates of the authority that signed a SuperLink's certificate. If absent, this computer's trust store is used. */
  authority: z.string().max(100_000).optional(),
});
export type InvitationBody = z.infer<typeof invitationBodySchema>;

export const invitationFileSchema = z.strictObject({
  invitation: invitationBodySchema.refine(
    ({ terms, policy }) => terms.unattested === undefined || policy === noPolicy,
    'an attestation policy cannot be enforced on an unattested server',
  ),
  /** The study office's Ed25519 signature of the invitation's canonical JSON. */
  signature: z.strictObject({ key: base64Of(32), value: base64Of(64) }),
});

/** A hospital's claim in the handshake: its device key, and the study and hospital name that it connects as. */
export const claimSchema = z.strictObject({
  schema: z.literal(1),
  study: nameInStudySchema,
  hospital: nameInStudySchema,
  issuedAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  nonce: base64Of(16),
  validates: z.literal(true).optional(),
  /** The device's public key and its signature over the report data, 96 bytes in total. */
  device: base64Of(96),
  /** A random id chosen when the process starts. Two ids that are live at once indicate two computers. Earlier versions omit it. */
  process: base64Of(16).optional(),
  /** The attestation evidence of the hospital's machine if the terms require it, in the same format as a server's. */
  machine: z.string().optional(),
});
export type HospitalClaim = z.infer<typeof claimSchema>;

/** A hospital's training progress, for those who are waiting for it. It holds only counts. */
export const progressNoteSchema = z.strictObject({
  round: z.int().positive(),
  step: z.int().nonnegative(),
  steps: z.int().positive(),
});
export type ProgressNote = z.infer<typeof progressNoteSchema>;

/** The server's notice of which hospitals it is waiting for. An empty `hospitals` list means that the wait is over. */
export const waitNoteSchema = z.object({
  hospitals: z.array(nameInStudySchema).max(5),
  /** The number of further hospitals that are awaited but not listed. */
  others: z.int().nonnegative(),
  /** Present if the note precedes a round's result, and tells the hospital its part in the stage record. */
  participation: participationSchema.optional(),
  sinceMs: z.int().nonnegative().max(8e15),
  deadlineMs: z.number().nonnegative().max(8e15).nullable(),
  /** Present if the study has too few hospitals to continue. */
  shortage: shortageSchema.optional(),
  /** The hospitals that have left the study. Each connection is notified of them once. */
  left: shortageSchema.shape.left.optional(),
  /** Present if the recipient has missed a deadline. Each connection is notified once of each change. */
  late: ownLatenessSchema.optional(),
});
export type WaitNote = z.infer<typeof waitNoteSchema>;

/** True if the text has the form of a Cloister server's address: ws:// or wss:// and a host. */
export const isServerAddress = (text: string): boolean => /^wss?:\/\/[^/\s@]+\/?$/.test(text);
