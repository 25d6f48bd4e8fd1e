// The messages on the port between the main process and the enclave process. They are JSON values, and each side validates them.

import { z } from 'zod';

/** A request from the main process to the enclave. */
export const enclaveRequestSchema = z.strictObject({
  id: z.int().nonnegative(),
  name: z.string().max(100),
  input: z.unknown().optional(),
});

/** A message from the enclave to the main process. `reply` is a `Reply` (contract.ts), which the client validates. */
export const enclaveMessageSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('reply'), id: z.int().nonnegative(), reply: z.unknown() }),
  z.object({ kind: z.literal('notify'), name: z.string().max(100), payload: z.unknown() }),
]);
export type EnclaveMessage = z.infer<typeof enclaveMessageSchema>;
