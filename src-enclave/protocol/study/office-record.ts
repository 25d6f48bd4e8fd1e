// A study as the app shows it to the office that runs it: what its process has told. Names, counts and verdicts; no path, no key but
// the public one.

import { z } from 'zod';
import { officeStudySchema, officeViewSchema } from './office.ts';
import { failureSchema } from '../results/run-record.ts';

export const officeIdSchema = z.string().regex(/^[0-9a-f]{16}$/);

export const officeRecordSchema = z.object({
  /** Of its folder. */
  id: officeIdSchema,
  folderName: z.string(),
  /** Null: its folder has not been read yet, or cannot be. */
  study: officeStudySchema.nullable(),
  /** As the server said last; null: it has said nothing yet. */
  view: officeViewSchema.nullable(),
  /** `stopped`: the gate was closed. `over`: the study has ended, and every adapter is here. */
  state: z.enum(['connecting', 'connected', 'offline', 'stopped', 'failed', 'over']),
  sinceMs: z.number(),
  failure: failureSchema.nullable(),
  /** Names of those in its folder `send`. */
  files: z.array(z.string()),
  /** Of its server, where this computer runs that. */
  serving: z
    .object({ state: z.enum(['starting', 'listening', 'failed']), failure: failureSchema.nullable() })
    .nullable(),
});
export type OfficeRecord = z.infer<typeof officeRecordSchema>;

/** What can be asked for on the page; a newer policy is a file. */
export const officeWishSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['pause', 'resume', 'end']) }),
  z.strictObject({ kind: z.enum(['without', 'free']), hospital: z.string().max(128) }),
  /** From now. */
  z.strictObject({ kind: z.literal('wait'), minutes: z.number().min(0).max(525_600) }),
]);
export type OfficeWish = z.infer<typeof officeWishSchema>;
