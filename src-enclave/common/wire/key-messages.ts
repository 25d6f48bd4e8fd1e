// The messages with which hospitals exchange their own keys through the server, and agree on the secret that they share. They precede
// everything else on a connection, if the terms have `ownKeys` (docs/design.md#hospitals-keys).

import { z } from 'zod';
import { nameInStudySchema } from '../schemas/study/count-terms.ts';
import { base64Of } from './secure-sum.ts';
import { readFrameHeader } from './tensor-frame.ts';

const key = base64Of(32);
/** A random id of the connection. Flower can deliver a message that was meant for an earlier one. */
const connection = base64Of(12);
/** The SHA-256 of the hospitals' secret, which identifies it. */
const secretId = z.string().regex(/^[0-9a-f]{64}$/);
const maxKeys = 20_000;

export const memberKeySchema = z.strictObject({
  hospital: nameInStudySchema,
  /** The Ed25519 public key with which the hospital signs its part in every secure sum. */
  signer: key,
  /** The X25519 public key to which the hospitals' secret is encrypted. */
  seal: key,
  /** A signature with the key from the hospital's invitation. The study office can make it too, but the server cannot. */
  proof: base64Of(160),
  /** The hospital's lasting identity and its signature over these keys, if the terms have `consortium`. */
  identity: z.strictObject({ key, signature: base64Of(64) }).optional(),
});
export type MemberKey = z.infer<typeof memberKeySchema>;

/** The hospitals' secret, encrypted by one member for another. `from` and `to` are their `seal` keys. */
export const secretBoxSchema = z.strictObject({ secretId, from: key, to: key, box: base64Of(48) });
export type SecretBox = z.infer<typeof secretBoxSchema>;

export const keyMessageSchema = z.discriminatedUnion('kind', [
  /** Hospital → server, on every connection. */
  z.strictObject({ kind: z.literal('own-key'), connection, own: memberKeySchema }),
  /** Server → hospital, in reply and after every change. */
  z.strictObject({
    kind: z.literal('member-keys'),
    connection,
    /** The keys that have not been sent on this connection yet. */
    keys: z.array(memberKeySchema).max(maxKeys),
    box: secretBoxSchema.nullable(),
    /** The `seal` keys to which the hospital is asked to encrypt the secret. If it has no box, it is asked to make the secret. */
    wanted: z.array(key).max(maxKeys),
    /** True if the study has no further sum for this hospital, which then needs no secret. */
    isOver: z.boolean(),
  }),
  /** Hospital → server: the boxes that were wanted. */
  z.strictObject({ kind: z.literal('secret-boxes'), boxes: z.array(secretBoxSchema).max(maxKeys) }),
]);
export type KeyMessage = z.infer<typeof keyMessageSchema>;

/** Returns the message of the key exchange in a frame, or null if the frame holds something else. */
export function keyMessageIn(frame: Uint8Array): KeyMessage | null {
  const header = readFrameHeader(frame);
  return header === null || header.hasTensors ? null : (keyMessageSchema.safeParse(header.message).data ?? null);
}
