// What is said beside a step where the server learns only the sum of all gradients. The arithmetic is in `secagg/step-*`.

import { z } from 'zod';
import { base64Of } from './secure-sum.ts';

/** Rows of all hospitals behind one sum, on average. */
export const fewestRowsInSum = 16;

/** Of an invitation; the server has none of it (channel/membership.ts). */
export const membershipSchema = z.strictObject({
  /** A secret of all hospitals. */
  shared: base64Of(32),
  /** This hospital's Ed25519 key, the public one of the office, and the office's word that the first is this hospital's. */
  own: base64Of(32),
  office: base64Of(32),
  certificate: base64Of(64),
});
export type Membership = z.infer<typeof membershipSchema>;

/** What a hospital brings to each connection. */
export const memberSchema = z.strictObject({
  /** X25519, new for the connection. */
  key: base64Of(32),
  /** Its number of rows, sealed for the other hospitals. */
  box: base64Of(20),
  /** That both are this hospital's. */
  proof: base64Of(160),
});
export type Member = z.infer<typeof memberSchema>;

export const stepSumSchema = z.strictObject({
  /** Whose parts make the sum, in the order of their names. */
  members: z.array(memberSchema.extend({ id: z.string().min(1).max(128) })).max(10_000),
  /** Before the first step: rows are added up, in all and by label, and no gradients. */
  isCount: z.literal(true).optional(),
});
export type StepSum = z.infer<typeof stepSumSchema>;
export type Members = StepSum['members'];
