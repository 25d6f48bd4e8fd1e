// What hospitals agree on before anything is trained: the terms of a study, and the invitation that brings them. Terms are
// data, never code; a hospital approves the hash of all of them, so whatever changes has to be approved again.

import { z } from 'zod';
import { aggregationSchema, aggregationProblem, isSecure } from '../wire/aggregation-rule.ts';
import { dpScheduleSchema, wantedPrivacySchema } from '../dp/dp-plan.ts';
import { sentencePoolingSchema } from '../options/pooling.ts';
import { readingFields } from '../options/reading.ts';
import { headStepsSchema, sparseSchema, splitSchema, taskSchema, trainingNumberSchema } from '../results/run-events.ts';
import { linearTermsSchema } from '../wire/linear-sums.ts';
import { membershipSchema } from '../wire/masked-steps.ts';
import { base64Of } from '../wire/secure-sum.ts';
import { recipeFields } from '../options/recorded.ts';
import { supports } from '../tasks/index.ts';
import { shortageSchema } from './shortage.ts';
import { countsProblem, countTermsSchema, nameInStudySchema } from './count-terms.ts';

export { nameInStudySchema };

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(400);

export const studyFiles = {
  terms: 'study.json',
  initialAdapter: 'initial-adapter.safetensors',
  officeKey: 'office-key.pem',
  secret: 'study-secret',
  /** Where the server is, and what it is judged by: what the last invitation was made with. */
  server: 'server-address',
  policy: 'policy.json',
} as const;

/** A clock may be so far from the server's before it is named as a cause. */
export const clockToleranceMs = 60_000;

/** How every hospital trains: the same meaning and names as the options of a run. */
const recipeSchema = z.strictObject({
  task: taskSchema,
  /** Order of the classes; empty where the task has none. */
  labels: z.array(line).max(1000),
  ...readingFields,
  maxTokens: readingFields.maxTokens.min(8),
  ...recipeFields,
  /** The earlier adapter that the study begins from: its name and the beginning of its hash. */
  from: line.optional(),
  /** As an option of a run. Absent in studies whose model has nothing else to read. */
  readsMean: z.literal(true).optional(),
  /** All participants use this pooling, whichever files their copy of the model has. If it is absent, they use the default pooling. */
  pooling: sentencePoolingSchema.optional(),
  /** Who has few rows takes fewer of them at a time than `batch`. Absent in studies without. */
  hasSmallerBatches: z.literal(true).optional(),
  /** Rows of the base that are trained themselves. Absent in studies without, as `split` is. */
  sparse: sparseSchema.optional(),
  /** Each hospital hides the people in its data at least so well; of a split model, the server does. Absent: none has to. */
  privacy: wantedPrivacySchema.optional(),
  /** With `privacy`, the same for all. Absent: it follows from `batch` and the people of each. */
  dpSgd: dpScheduleSchema.optional(),
  /** With `privacy`: the labels whose `meanings` the initial head was computed from. Absent if it starts from random values. */
  describedLabels: z.array(line).min(1).max(1000).optional(),
  /** Lower layers that stay as they are: each hospital computes them once for each text. Absent in studies without. */
  keptLayers: z.int().min(1).max(1000).optional(),
  /** The model is cut: hospitals send hidden states, the server trains the layers behind the cut. */
  split: splitSchema.optional(),
  /** Of a split study: the server fits the head on all hidden states before its first step. */
  headFirst: z.literal(true).optional(),
});
export type StudyRecipe = z.infer<typeof recipeSchema>;

/** Words that were in no text keep their values, so that the adapter says which were in some. */
export const trainsWords = ({ adapter, targets }: Pick<StudyRecipe, 'adapter' | 'targets'>): boolean =>
  adapter === 'lora' && targets !== 'all' && targets.includes('embeddings');

/** Of a hospital in one step of the head: who has more takes turns through them, and so reads no more than this before it answers. */
export const mostHeadRows = 256;

const stepsSchema = z.strictObject({
  /** The fewest rows behind a gradient that leaves a hospital, where it has as many. */
  leastRows: z.int().min(1).max(1024),
  /** How long the first step waits for hospitals that have not joined; left out: as any other step. */
  startSeconds: z.number().positive().max(31_536_000).optional(),
  /** Over the rows of every hospital, in all rounds together. */
  passes: z.int().min(1).max(1_000_000),
  /** What follows from the number of rows that all hospitals have, with these numbers where there are plenty (training/recipe.ts). */
  fitted: z.array(trainingNumberSchema),
  /**
   * Times that all may begin again more gently when nothing is learned: hospitals tell how many rows have each label for it. Absent: they
   * go on as they began.
   */
  restarts: z.int().min(1).max(10).optional(),
  /** Absent: the head is trained with the adapter from the first step on. To weigh labels it needs `restarts`, for their counts. */
  head: headStepsSchema.optional(),
  /** The linear stage. It takes the place of the steps in `head`, which are taken only if it has to be abandoned. */
  linear: linearTermsSchema.optional(),
  /** Learning rates of tensors that do not have the recipe's `learningRate`. */
  rates: z.record(line, z.number().positive()),
});

export const termsSchema = z
  .strictObject({
    schema: z.literal(1),
    id: nameInStudySchema,
    title: line,
    office: line,
    purpose: z.string().trim().min(1).max(4000),
    /** What labels mean, so that all hospitals give them alike. Absent where the office has said it of none. */
    meanings: z.record(line, line).optional(),
    isSimulated: z.boolean(),
    model: z.strictObject({
      // A name may be a path; Windows would connect to open one that begins so, and say who asks.
      name: line.refine((name) => !/^[\\/]{2}/.test(name), 'must not lie on another computer'),
      sha256: hash,
      licence: line,
    }),
    recipe: recipeSchema,
    /** Names of the places that can be taken, each once. */
    hospitals: z.array(nameInStudySchema).min(1).max(10_000),
    /** The study office can invite others as well. Absent in studies that are closed to them. */
    mayAddHospitals: z.literal(true).optional(),
    /** The server admits only hospitals whose machine proves what it runs, by the policy's `hospitals`. */
    attestsHospitals: z.literal(true).optional(),
    /** Hospitals train together step by step. Absent: each by itself, and they meet at the end of a round. */
    steps: stepsSchema.optional(),
    /** What hospitals count and add up. Absent: nothing. */
    counts: countTermsSchema.optional(),
    /** A round that ends at its deadline needs at least so many contributions. */
    minimumHospitals: z.int().positive(),
    rounds: z.int().min(1).max(1000),
    /** Time for a round from its announcement, or for a step; null: it ends when all have contributed. */
    deadlineSeconds: z.number().positive().max(31_536_000).nullable(),
    /** `fedavg` where the mean is taken as it is. */
    aggregation: aggregationSchema,
    channel: z.enum(['keystream', 'pad']),
    /** It runs on a Flower SuperLink, which proves nothing about itself. `app`: SHA-256 of the bundle that its server runs. */
    flower: z.strictObject({ app: hash }).optional(),
    /** Of the adapter that round 1 starts from, as `adapterHash` gives it. */
    initialAdapter: hash,
    /** Bytes of an adapter on the wire, for whoever reads the terms. */
    adapterBytes: z.int().positive(),
  })
  .refine((terms) => new Set(terms.hospitals).size === terms.hospitals.length, 'hospitals must be named once')
  .refine((terms) => terms.minimumHospitals <= terms.hospitals.length, 'minimumHospitals is more than there are')
  .refine(
    ({ isSimulated, hospitals, minimumHospitals }) => isSimulated || hospitals.length === 1 || minimumHospitals > 1,
    'minimumHospitals must be 2 at least: what one hospital learned would go to the others as it is',
  )
  .refine(
    ({ flower, steps, recipe, channel, aggregation }) =>
      flower === undefined ||
      (recipe.split === undefined &&
        channel === 'keystream' &&
        (steps === undefined ? aggregation === 'fedavg' : isSecure(aggregation))),
    'on Flower, hospitals train in steps under masks, or in rounds whose adapters the server’s app combines',
  )
  .refine(
    ({ steps, recipe, aggregation }) =>
      steps === undefined || recipe.privacy === undefined || (recipe.dpSgd !== undefined && isSecure(aggregation)),
    'in steps, noise is shared under masks, by a schedule that is the same for all',
  )
  .refine(
    ({ attestsHospitals, isSimulated, flower, recipe }) =>
      !attestsHospitals || !(isSimulated || flower || recipe.split),
    'hospitals are attested neither in a simulated or split study nor on Flower',
  )
  .refine(
    ({ steps, recipe, rounds }) =>
      !steps?.linear || (steps.head !== undefined && !recipe.privacy && (rounds === 1 || !steps.linear.isFinal)),
    'a linear stage needs steps of the head, no differential privacy, and a single round if nothing follows it',
  )
  .refine(({ recipe, rounds }) => (recipe.dpSgd?.steps ?? 0) % rounds === 0, 'every round must have as many steps')
  .refine(
    ({ recipe: { split, privacy, dpSgd, headFirst } }) => !split || !privacy || (dpSgd !== undefined && !headFirst),
    'a server that adds noise needs dpSgd, and fits no head first',
  )
  .superRefine((terms, context) => {
    const message = countsProblem(terms);
    if (message !== null) context.addIssue({ code: 'custom', path: ['counts'], message });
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
export type StudyTerms = z.infer<typeof termsSchema>;

const invitationBodySchema = z.strictObject({
  schema: z.literal(1),
  terms: termsSchema,
  /** ws:// or wss:// with host and port; of a SuperLink https://, or http:// on this computer. */
  server: z
    .string()
    .regex(/^(?:wss?|https):\/\/[^/\s@]+\/?$|^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\/?$/)
    .max(300)
    .refine((address) => URL.canParse(address)),
  hospital: nameInStudySchema,
  /** It trains nothing, and tests the result. */
  validates: z.literal(true).optional(),
  /** A place that is freed is closed to all invitations that were made before. */
  issuedAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  nonce: base64Of(16),
  /** Only who has it shares a key with the server. */
  enrolmentSecret: base64Of(32),
  /** All hospitals of a study have it, and its server does not: where that learns sums only, their keys are known by it. */
  peersSecret: base64Of(32).optional(),
  /** In its place, where they train in steps. */
  membership: membershipSchema.optional(),
  /** The attestation policy as a file: the text that both sides hash. */
  policy: z.string().min(2).max(1_000_000),
  /** PEM certificates of who signed a SuperLink's; left out: who this computer knows. */
  authority: z.string().max(100_000).optional(),
});
export type InvitationBody = z.infer<typeof invitationBodySchema>;

export const invitationFileSchema = z.strictObject({
  invitation: invitationBodySchema,
  /** Ed25519 by the study office over the canonical JSON of the invitation. */
  signature: z.strictObject({ key: base64Of(32), value: base64Of(64) }),
});

/** What a hospital shows of itself in the handshake, besides its device key: which place it takes. */
export const claimSchema = z.strictObject({
  schema: z.literal(1),
  study: nameInStudySchema,
  hospital: nameInStudySchema,
  issuedAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  nonce: base64Of(16),
  validates: z.literal(true).optional(),
  /** Public key and signature over the report data, 96 bytes. */
  device: base64Of(96),
  /** Drawn at the start of its process: two that live at once are two computers. Left out by earlier versions. */
  process: base64Of(16).optional(),
  /** Of its machine, where the terms ask for it: a message of evidence, as a server's. */
  machine: z.string().optional(),
});
export type HospitalClaim = z.infer<typeof claimSchema>;

/** How far a hospital's training is, for whoever waits. Counts only. */
export const progressNoteSchema = z.strictObject({
  round: z.int().positive(),
  step: z.int().nonnegative(),
  steps: z.int().positive(),
});
export type ProgressNote = z.infer<typeof progressNoteSchema>;

/** What a server tells the hospitals that wait. No `hospitals`: the wait is over. */
export const waitNoteSchema = z.object({
  hospitals: z.array(nameInStudySchema).max(5),
  /** How many more are waited for. */
  others: z.int().nonnegative(),
  sinceMs: z.int().nonnegative().max(8e15),
  deadlineMs: z.number().nonnegative().max(8e15).nullable(),
  /** It is given if the study has too few hospitals to continue. */
  shortage: shortageSchema.optional(),
  /** These hospitals have left the study. Each connection is told of them once. */
  left: shortageSchema.shape.left.optional(),
});
export type WaitNote = z.infer<typeof waitNoteSchema>;

/** Of a server of Cloister, as hospitals reach it. */
export const isServerAddress = (text: string): boolean => /^wss?:\/\/[^/\s@]+\/?$/.test(text);
