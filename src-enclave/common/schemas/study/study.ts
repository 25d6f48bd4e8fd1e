// The terms of a study, which hospitals agree to before anything is trained, and the invitation that delivers them. Terms are data, never
// code. A hospital approves the hash of the complete terms, so any change needs a new approval.

import { z } from 'zod';
import { participationSchema } from '../results/stage-record.ts';
import { aggregationProblem, isSecure } from '../../wire/aggregation-rule.ts';
import { membershipSchema } from '../../wire/masked-steps.ts';
import { base64Of } from '../../wire/secure-sum.ts';
import { hasFields, supports } from '../tasks/index.ts';
import { ownLatenessSchema } from './lateness.ts';
import { shortageSchema } from './shortage.ts';
import { standingSchema } from './standing.ts';
import { countsProblem, everyoneIn, nameInStudySchema } from './count-terms.ts';
import { namesProblem } from './real-names.ts';
import { noPolicy, unattestedProblem } from './unattested.ts';
import { decodeTerms } from './decode-terms.ts';
import { termFieldsSchema } from './stored-terms.ts';

export { nameInStudySchema };
export { decodeTerms, summedStageOf, type DecodedTerms, type TermsIn } from './decode-terms.ts';
export { expectedSizeSchema, type StudyRecipe, type StudyTerms } from './stored-terms.ts';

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

/**
 * The maximum number of a hospital's rows in one head-only step. A hospital with more rows cycles through them, which limits how much it
 * must read before it replies.
 */
export const maxHeadRows = 256;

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
    ({ recipe, linear, steps, flower }) =>
      !recipe.keepsBestRound || (!(recipe.privacy ?? linear ?? steps?.linear) && (steps !== undefined || !flower)),
    'keepsBestRound cannot be combined with differential privacy, a linear stage or rounds on Flower',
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
  .refine(
    ({ modelForOffice, queriesPerDay, flower, recipe }) =>
      recipe.split?.keepsModel ? !modelForOffice : queriesPerDay === undefined && !(modelForOffice && flower),
    'a query limit needs a server that keeps the model, and a model for the office needs a Cloister server that sends it',
  )
  .superRefine((terms, context) => {
    const message = namesProblem(terms, everyoneIn(terms));
    if (message !== null) context.addIssue({ code: 'custom', path: ['names'], message });
  })
  .superRefine((terms, context) => {
    const message = countsProblem(decodeTerms(terms));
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
  process: base64Of(16),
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
  /** Present if the note is about the study as a whole. It is sent on each connection, and whenever it changes. */
  standing: standingSchema.optional(),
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
