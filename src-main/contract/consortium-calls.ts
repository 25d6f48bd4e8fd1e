// The calls and notifications about the consortia that this hospital belongs to: their offers, and the hospitals that it knows.

import { z } from 'zod';
import { forgetMemberCall, ofConsortium } from '../../src-enclave/common/ipc/consortium-calls.ts';
import { invoke, notify } from '../../src-enclave/common/ipc/contract.ts';
import { failureSchema } from '../../src-enclave/common/schemas/results/run-record.ts';
import { consortiumViewSchema, offersOutcomeSchema } from '../../src-enclave/common/schemas/study/known-members.ts';
import { studyIdSchema } from '../../src-enclave/common/schemas/study/study-record.ts';

/** What came of asking one consortium's server. `failure` is null if the server has responded. */
const serverCheckSchema = offersOutcomeSchema.extend({ office: z.string(), failure: failureSchema.nullable() });
export type ServerCheck = z.infer<typeof serverCheckSchema>;

const consortiaSchema = z.object({
  /** The consortia of real studies are missing while the stored data is locked. */
  consortia: z.array(consortiumViewSchema),
  isChecking: z.boolean(),
  /** True if the user has disconnected, which suspends the hourly check until the user checks again or the app restarts. */
  isSuspended: z.boolean(),
  /** The latest check since the app was launched. */
  last: z.object({ atMs: z.number(), servers: z.array(serverCheckSchema) }).nullable(),
});
export type Consortia = z.infer<typeof consortiaSchema>;

export const consortiumCalls = {
  /** Contacts no server. */
  get: invoke(z.void(), consortiaSchema),
  /** Asks each consortium's server for offers, and adds them to the studies as invitations. */
  check: invoke(z.void(), z.array(serverCheckSchema)),
  forgetMember: forgetMemberCall,
  /** Replaces the hospital's identity, and sends the revocation to the server of each consortium in which it was used. */
  replaceIdentity: invoke(ofConsortium, z.array(serverCheckSchema)),
  changed: notify(z.object({})),
  /** Announces a study that the hourly check has found. */
  offered: notify(z.object({ id: studyIdSchema })),
};
