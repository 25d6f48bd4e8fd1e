// The terms of a study, which hospitals agree to before anything is trained, and the invitation that delivers them. Terms are data, never
// code. A hospital approves the hash of the complete terms, so any change needs a new approval.

import { z } from 'zod';
import { participationSchema } from '../results/stage-record.ts';
import { membershipSchema } from '../../wire/masked-steps.ts';
import { base64Of } from '../../wire/secure-sum.ts';
import { ownLatenessSchema } from './lateness.ts';
import { shortageSchema } from './shortage.ts';
import { standingSchema } from './standing.ts';
import { cardSchema } from './consortium.ts';
import { nameInStudySchema } from './count-terms.ts';
import { noPolicy } from './unattested.ts';
import { termsSchema } from './valid-terms.ts';

export { nameInStudySchema, termsSchema };
export { decodeTerms, summedStageOf, type DecodedTerms, type TermsIn } from './decode-terms.ts';
export { expectedSizeSchema, signedForm, type StudyRecipe, type StudyTerms } from './stored-terms.ts';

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
  /** The secret that authenticates the hospital's card, and helps to encrypt its offers. An offer has none, and the server never has one. */
  offerSecret: base64Of(32).optional(),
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
  /** A random id chosen when the process starts. Two ids that are live at once indicate two computers. */
  process: base64Of(16),
  /** The attestation evidence of the hospital's machine if the terms require it, in the same format as a server's. */
  machine: z.string().optional(),
  /** Present if the terms have `consortium`. The server passes it on to the study office. */
  card: cardSchema.optional(),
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
