// The fields of a study's terms, which are stored, hashed and signed. Parsing must not change signed terms, so a new field is optional and
// has no default here.

import { z } from 'zod';
import { maxQueriesPerDay } from '../../options/model-owner.ts';
import { readingFields } from '../../options/reading.ts';
import { recipeFields } from '../../options/recorded.ts';
import { trainingOptions } from '../../options/table.ts';
import { savingsSchema } from '../../wire/step-compression.ts';
import { statedUsesSchema } from '../datasets/stated-uses.ts';
import { federationSchema, recipeSchema } from '../recipe.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { countTermsSchema, nameInStudySchema } from './count-terms.ts';
import { maxExpected } from './expected-size.ts';
import { responseLimitsSchema } from './response-limits.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(400);

/** The recipe of every hospital. It comes from another party, so its texts and numbers are bounded. */
export const studyRecipeSchema = recipeSchema.extend({
  labels: z.array(line).max(maxLabels),
  describedLabels: z.array(line).min(1).max(maxLabels).optional(),
  keywords: z.array(line).min(1).max(maxLabels).optional(),
  maxTokens: readingFields.maxTokens.min(8),
  epochs: recipeSchema.shape.epochs.max(trainingOptions.epochs.max),
  batch: recipeFields.batch,
  learningRate: recipeFields.learningRate,
  headLearningRate: recipeFields.headLearningRate,
  /** The earlier adapter that the study starts from: its name and the beginning of its hash. */
  from: line.optional(),
  federation: federationSchema,
});
export type StudyRecipe = z.infer<typeof studyRecipeSchema>;

/** What the server of synchronous training needs besides the recipe. It has no model from which it could derive the last two. */
export const steppingSchema = z.strictObject({
  /** The minimum number of rows in a gradient that leaves a hospital, provided that the hospital has that many. */
  leastRows: z.int().min(1).max(1024),
  /** How long the first step waits for hospitals that have not joined. If absent, it waits as long as any other step. */
  startSeconds: z.number().positive().max(31_536_000).optional(),
  savings: savingsSchema.optional(),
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
  schema: z.literal(2),
  /** The version of Cloister that created the study, if it was recorded. */
  release: line.optional(),
  id: nameInStudySchema,
  title: line,
  office: line,
  purpose: z.string().trim().min(1).max(4000),
  /** The kind of research, and whether it is commercial. Absent if the study office stated neither. */
  uses: statedUsesSchema.optional(),
  /** A description of each label, so that all hospitals apply it the same way. Absent if the study office gave none. */
  meanings: z.record(line, line).optional(),
  isSimulated: z.boolean(),
  model: z.strictObject({
    // A name may be a path, so UNC paths are rejected: to open one, Windows would connect to another computer and identify the user.
    name: line.refine((name) => !/^[\\/]{2}/.test(name), 'must not be a network path'),
    sha256: hash,
    licence: line,
  }),
  recipe: studyRecipeSchema,
  /** The identifiers of the hospitals that can take part. Each can be claimed once. */
  hospitals: z.array(nameInStudySchema).min(1).max(10_000),
  /** The real names of hospitals and validators, by identifier. Absent if all are known by their identifiers. See `hospitalNameIn`. */
  names: z.record(nameInStudySchema, line).optional(),
  /** True if the study office may invite further hospitals. Absent in closed studies. */
  mayAddHospitals: z.literal(true).optional(),
  /** True if the hospitals make the keys for their secure sums themselves. If absent, the study office issues them. */
  ownKeys: z.literal(true).optional(),
  /** Present if the hospitals have lasting identities, so that the office can start further studies with the same key. */
  consortium: z
    .strictObject({
      /** Present in a further study. It gives the study its own hash, and so its own secrets. */
      nonce: hash.optional(),
      /** True if the office submits the study to a running server. If absent, the operator starts a server for it. */
      isSubmitted: z.literal(true).optional(),
    })
    .optional(),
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
  /** Present for synchronous training. */
  stepping: steppingSchema.optional(),
  /** The maximum numbers of a hospital's responses. If they are absent, the hospital derives them from the other terms. */
  limits: responseLimitsSchema.optional(),
  /** The counts that the hospitals add up. If absent, there are none. */
  counts: countTermsSchema.optional(),
  /** The minimum number of contributions for a round to end at its deadline. */
  minimumHospitals: z.int().positive(),
  /** The time allowed for a round from its announcement, or for a step. If null, it ends only when all hospitals have contributed. */
  deadlineSeconds: z.number().positive().max(31_536_000).nullable(),
  /** If present, `deadlineSeconds` is a minimum, and the time allowed is this multiple of the slowest hospital's measured time. */
  deadlineFactor: z.number().min(1).max(1000).optional(),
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

export type StudyTerms = z.infer<typeof termFieldsSchema> & {
  /** The document that the hospitals approved, if these terms were migrated from it. */
  readonly signedAs?: object;
  /** True if today's code would not carry out the study as its hospitals approved it. The study then opens, but does not continue. */
  readonly isRetired?: true;
};

/** Returns the terms in the form that is hashed, signed and sent to other parties. */
export const signedForm = (terms: StudyTerms): object => terms.signedAs ?? terms;
