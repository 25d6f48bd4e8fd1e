// What a consortium's parties exchange outside its studies: the hospitals' cards, revoked identities and encrypted offers
// (docs/design.md#consortia).

import { z } from 'zod';
import { failureCodes } from '../../base/failure.ts';
import { base64Of } from '../../wire/secure-sum.ts';
import { nameInStudySchema } from './count-terms.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
/** The public Ed25519 key of a hospital's lasting identity. */
export const identitySchema = base64Of(32);

/** Tells the study office to which key it may encrypt a hospital's offers. */
export const cardSchema = z.strictObject({
  hospital: nameInStudySchema,
  identity: identitySchema,
  /** The identity's X25519 public key. */
  seal: base64Of(32),
  /** The invitation file whose offer secret authenticates the card. */
  invitation: z.strictObject({ termsHash: hash, nonce: base64Of(16), issuedAt: z.iso.datetime() }),
  signature: base64Of(64),
  mac: base64Of(32),
});
export type Card = z.infer<typeof cardSchema>;

/** An identity's own statement that it must not be trusted any more. */
export const revocationSchema = z.strictObject({ identity: identitySchema, signature: base64Of(64) });
export type Revocation = z.infer<typeof revocationSchema>;

/** An invitation that only the holder of a card can decrypt. */
export const offerSchema = z.strictObject({
  hospital: nameInStudySchema,
  identity: identitySchema,
  expiresAt: z.iso.datetime(),
  /** The sender's ephemeral X25519 public key. */
  from: base64Of(32),
  box: z.string().max(3_000_000),
});
export type Offer = z.infer<typeof offerSchema>;

export const directorySchema = z.object({ cards: z.array(cardSchema), revocations: z.array(revocationSchema) });
export type Directory = z.infer<typeof directorySchema>;

/** A peer's claim in the handshake with the desk: its key's signature over the report data. */
export const deskClaimSchema = z.strictObject({
  schema: z.literal(1),
  party: z.enum(['office', 'hospital']),
  device: base64Of(96),
});

/** A hospital's only message to the desk. It lists the identities that the hospital has replaced. */
export const offersRequestSchema = z.strictObject({ revocations: z.array(revocationSchema).max(100) });

export const fetchedOffersSchema = z.object({ offers: z.array(offerSchema), revocations: z.array(revocationSchema) });
export type FetchedOffers = z.infer<typeof fetchedOffersSchema>;

/** A further study. Its initial adapter is attached to the message. Submitting the same study again replaces its offers. */
export const submissionSchema = z.strictObject({
  kind: z.literal('submit'),
  terms: z.unknown(),
  server: z.string().max(300),
  policy: z.string().min(2).max(1_000_000),
  /** The same policy with the office's signature, for hospitals that have only an expired one. */
  renewal: z.string().max(2_000_000),
  secret: hash,
  offers: z.array(offerSchema),
});
export type Submission = z.infer<typeof submissionSchema>;

export const deskQuestionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('directory') }),
  submissionSchema,
]);
export type DeskQuestion = z.infer<typeof deskQuestionSchema>;

export const deskAnswerSchema = z.discriminatedUnion('kind', [
  directorySchema.extend({ kind: z.literal('directory') }),
  z.object({ kind: z.literal('refused'), code: z.enum(failureCodes).catch('option-invalid'), reason: z.string() }),
]);
export type DeskAnswer = z.infer<typeof deskAnswerSchema>;
