// The data that accompanies a synchronous training step under secure aggregation, where the server learns only the sum of all gradients.
// The arithmetic is in `secagg/step-*`.

import { z } from 'zod';
import { base64Of, memberProofSchema } from './secure-sum.ts';

/** The minimum number of rows, over all hospitals, in one sum. */
export const minRowsInSum = 16;
/** The minimum number of a sum's rows outside any one hospital, which could subtract its own. */
export const minOtherRowsInSum = 8;
export const minOtherRowsSchema = z.literal(minOtherRowsInSum).optional();

/** A hospital's credentials from its invitation, none of which the server has (see channel/membership.ts). */
export const membershipSchema = z.strictObject({
  /** A secret that all hospitals share. */
  shared: base64Of(32),
  /** This hospital's private Ed25519 key (`own`), the study office's public key, and the office's certificate of the hospital's key. */
  own: base64Of(32),
  office: base64Of(32),
  certificate: base64Of(64),
});
export type Membership = z.infer<typeof membershipSchema> & {
  /** The public signing keys that the hospitals made themselves, by hospital. If present, the office's certificates count for nothing. */
  readonly signers?: ReadonlyMap<string, readonly string[]>;
};

/** What a hospital presents on each connection in order to take part in secure aggregation. */
export const memberSchema = z.strictObject({
  /** An X25519 public key that is generated for this connection. */
  key: base64Of(32),
  /** The hospital's number of rows, encrypted for the other hospitals. */
  box: base64Of(20),
  /** The hospital's signature, which proves that `key` and `box` are its own. */
  proof: memberProofSchema,
});
export type Member = z.infer<typeof memberSchema>;

export const stepSumSchema = z.strictObject({
  /** The hospitals that contribute to the sum, sorted by name. */
  members: z.array(memberSchema.extend({ id: z.string().min(1).max(128) })).max(10_000),
  /** True for the sum before the first step, which adds up row counts (in total and by label) instead of gradients. */
  isCount: z.literal(true).optional(),
});
export type StepSum = z.infer<typeof stepSumSchema>;
export type Members = StepSum['members'];

/** From index `from` on, a sum's integers are sent and added modulo 2^bits. The low bits of a mask are uniform, so they are hidden as well. */
export const narrowingSchema = z.strictObject({ from: z.int().nonnegative(), bits: z.int().min(1).max(32) });
export type Narrowing = z.infer<typeof narrowingSchema>;
