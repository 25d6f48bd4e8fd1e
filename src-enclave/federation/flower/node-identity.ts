// Lets a Flower node prove which hospital it is. The server app sends a random challenge, and the node signs it with the member key from its
// invitation. The signature also covers the terms and the node's id, so it is useless in another study, another run or on another node.
// integrations/flower/cloister_flower/identity.py implements the same statement for training in rounds.

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { isSignedByMember, signAsMember } from '../../security/channel/membership.ts';
import { nameInStudySchema } from '../../common/schemas/study/count-terms.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { base64Of } from '../../common/wire/secure-sum.ts';
import { encodeTensorFrame, readFrameHeader } from '../../common/wire/tensor-frame.ts';

export const challengeSchema = z.string().regex(/^[0-9a-f]{64}$/);

const identityFrameSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('node-challenge'), challenge: challengeSchema }),
  z.strictObject({ kind: z.literal('node-proof'), hospital: nameInStudySchema, proof: base64Of(160) }),
]);
type IdentityFrame = z.infer<typeof identityFrameSchema>;

/** `node` is the id under which the SuperLink has authenticated the node. */
type Challenge = { readonly node: string; readonly challenge: string };
type NodeProof = { readonly hospital: string; readonly proof: string };
export type Prove = (asked: Challenge) => NodeProof;

const statementOf = (termsHash: string, hospital: string, { node, challenge }: Challenge): string =>
  `cloister/1 flower node ${JSON.stringify([termsHash, hospital, node, challenge])}`;

export const newChallenge = (): string => randomBytes(32).toString('hex');

export function nodeProver(termsHash: string, hospital: string, membership: Membership): Prove {
  return (asked) => ({ hospital, proof: signAsMember(membership, statementOf(termsHash, hospital, asked)) });
}

/** Returns the hospital that the proof shows the node to be, or null if the proof is not valid for this challenge. */
export function provedHospital(
  { termsHash, officeKey }: { readonly termsHash: string; readonly officeKey: string },
  asked: Challenge,
  { hospital, proof }: NodeProof,
): string | null {
  const office = Buffer.from(officeKey, 'hex').toString('base64');
  return isSignedByMember({ office }, hospital, statementOf(termsHash, hospital, asked), proof) ? hospital : null;
}

/** In synchronous training, challenges and proofs travel among the study's frames. */
export const encodeIdentityFrame = (message: IdentityFrame): Uint8Array => encodeTensorFrame(message, null);

/** Returns undefined for any other frame, and for a malformed one. */
export function decodeIdentityFrame(frame: Uint8Array): IdentityFrame | undefined {
  return identityFrameSchema.safeParse(readFrameHeader(frame)?.message).data;
}
