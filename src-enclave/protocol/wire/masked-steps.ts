// What is said beside a step where the server learns only the sum of all gradients. The arithmetic is in `secagg/step-*`.

import { z } from 'zod';
import { base64Of } from './secure-sum.ts';

/** Rows of all hospitals behind one sum, on average. */
export const fewestRowsInSum = 16;

/** What a hospital brings to each connection. */
export const memberSchema = z.strictObject({
  /** X25519, new for the connection. */
  key: base64Of(32),
  /** Its number of rows, sealed for the other hospitals: the server can neither read it nor make one for a key of its own. */
  box: base64Of(20),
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
