// The study office's view of a study in the app, built from what the office's process reports. It holds names, counts and verdicts, but no
// paths and no private key.

import { z } from 'zod';
import { officeStudySchema, officeViewSchema } from './office.ts';
import { failureSchema } from '../results/run-record.ts';
import { wordingSchema } from '../results/failure-sentence.ts';

export const officeIdSchema = z.string().regex(/^[0-9a-f]{16}$/);

export const officeRecordSchema = z.object({
  /** The id of the study's folder. */
  id: officeIdSchema,
  folderName: z.string(),
  /** Null if the study's folder has not been read yet or cannot be read. */
  study: officeStudySchema.nullable(),
  /** The hospitals' real names by identifier: those in the terms, and those of hospitals that were invited later in the app. */
  names: z.record(z.string(), z.string()).optional(),
  /** The server's latest report. Null until the server has sent one. */
  view: officeViewSchema.nullable(),
  /** `stopped`: the app's network connection was switched off. `over`: the study has ended and all its adapters have been saved. */
  state: z.enum(['connecting', 'connected', 'offline', 'stopped', 'failed', 'over']),
  sinceMs: z.number(),
  failure: failureSchema.nullable(),
  /** The names of the files in the study's `send` folder. */
  files: z.array(z.string()),
  /** The state of the study's server if it runs on this computer. Null otherwise. */
  serving: z
    .object({ state: z.enum(['starting', 'listening', 'failed']), failure: failureSchema.nullable() })
    .nullable(),
  /** Present if the study was submitted to the server of this other study, which the app can run. `serving` then describes that server. */
  servedBy: officeIdSchema.optional(),
  /** Present while the study is being submitted to its consortium's server, and after that has failed. */
  offering: z.object({ failure: failureSchema.nullable() }).optional(),
  /** What the office has to know about a study that the app has just created to continue another. */
  notes: z.array(wordingSchema).optional(),
});
export type OfficeRecord = z.infer<typeof officeRecordSchema>;

/** The orders that can be given from the study's page. A newer attestation policy is supplied as a file instead. */
export const officeActionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['pause', 'resume', 'end']) }),
  z.strictObject({ kind: z.enum(['without', 'free']), hospital: z.string().max(128) }),
  /** Sets the deadline to this many minutes from now. */
  z.strictObject({ kind: z.literal('wait'), minutes: z.number().min(0).max(525_600) }),
]);
export type OfficeAction = z.infer<typeof officeActionSchema>;
