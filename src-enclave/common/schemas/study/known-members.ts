// The hospitals that this one knows, and what a study's process asks the keeper of that knowledge, which has the stored data open.

import { z } from 'zod';
import { base64Of } from '../../wire/secure-sum.ts';
import { cardSchema, identitySchema, revocationSchema } from './consortium.ts';
import { nameInStudySchema } from './count-terms.ts';

/** A hospital whose identity a confirmed members' code has covered. */
export const knownMemberSchema = z.object({
  hospital: nameInStudySchema,
  name: z.string(),
  identity: identitySchema,
  confirmedAtMs: z.number(),
  isRevoked: z.literal(true).optional(),
});
export type KnownMember = z.infer<typeof knownMemberSchema>;

/** How a hospital reaches and verifies a consortium's server. `serverKey` is present if the server is not attested. */
export const consortiumServerSchema = z.object({
  address: z.string(),
  policy: z.string(),
  serverKey: z.string().optional(),
  isSimulated: z.boolean(),
});
export type ConsortiumServer = z.infer<typeof consortiumServerSchema>;

/** What a study's process is given about its hospital's place in a consortium. */
export const memberGrantSchema = z.object({
  /** The secret of the hospital's identity. */
  seed: base64Of(32),
  officeKey: z.string(),
  server: consortiumServerSchema,
  /** Null until the identity has joined with an invitation file. */
  card: cardSchema.nullable(),
  known: z.array(knownMemberSchema),
  /** The hospital's own former identities. */
  revocations: z.array(revocationSchema),
});
export type MemberGrant = z.infer<typeof memberGrantSchema>;

export const memberQuestionSchema = z.discriminatedUnion('kind', [
  /** Asks for the `MemberGrant`, encrypted to this key. */
  z.object({ kind: z.literal('grant'), publicKey: z.string() }),
  /** Reports the identity under each name of a code that the user has confirmed. */
  z.object({
    kind: z.literal('confirmed'),
    members: z.array(z.object({ hospital: nameInStudySchema, identity: identitySchema })),
  }),
]);
export type MemberQuestion = z.infer<typeof memberQuestionSchema>;

/** Returns the encrypted grant, or an empty string for a question that needs only an acknowledgement. */
export type MemberKeeper = (question: MemberQuestion) => Promise<string>;

/** Names this hospital's place in one consortium. */
export const consortiumIdSchema = z.object({
  officeKey: z.string().regex(/^[0-9a-f]{64}$/),
  hospital: nameInStudySchema,
  isSimulated: z.boolean(),
});
export type ConsortiumId = z.infer<typeof consortiumIdSchema>;

/** Returns the name under which the audit log counts the bytes of asking for offers. */
export const egressNameOf = ({ officeKey }: ConsortiumId): string => `offers-${officeKey.slice(0, 8)}`;

/** A consortium as its hospital's user sees it. Identities are given by their fingerprints. */
export const consortiumViewSchema = consortiumIdSchema.extend({
  office: z.string(),
  server: z.string(),
  fingerprint: z.string(),
  members: z.array(knownMemberSchema.omit({ identity: true }).extend({ fingerprint: z.string() })),
});
export type ConsortiumView = z.infer<typeof consortiumViewSchema>;

/** The outcome of asking a server for offers. */
export const offersOutcomeSchema = z.object({
  /** The ids of the studies whose invitations were saved. */
  studies: z.array(z.string()),
  /** Why offers were refused. The catalogue's section `consortium.problems` has the texts. */
  problems: z.array(
    z.object({
      code: z.enum(['unreadable', 'expired', 'beforeRestore', 'otherServer', 'ownRevoked', 'memberRevoked']),
      /** The study's title, or the hospital's name. */
      name: z.string(),
    }),
  ),
});
export type OffersOutcome = z.infer<typeof offersOutcomeSchema>;
