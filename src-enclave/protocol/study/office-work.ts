// What the app starts a process of a study office for, besides following its study, and what that answers.

import { z } from 'zod';
import { failureSchema } from '../results/run-record.ts';
import { studyDraftSchema, studyFormSchema } from './study-form.ts';

export const officeWorkSchema = z.discriminatedUnion('kind', [
  /** Without a folder nothing is written. */
  z.object({
    kind: z.literal('make'),
    form: studyFormSchema,
    folder: z.string().nullable(),
    storeRoot: z.string(),
    runsRoot: z.string(),
  }),
  /** Until it is told to stop. */
  z.object({ kind: z.literal('serve'), folder: z.string(), storeRoot: z.string() }),
  z.object({ kind: z.literal('stop') }),
]);
export type OfficeWork = z.infer<typeof officeWorkSchema>;

export const officeDoneSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('made'), draft: studyDraftSchema }),
  z.object({ kind: z.literal('listening') }),
  z.object({ kind: z.literal('failed'), failure: failureSchema }),
]);
export type OfficeDone = z.infer<typeof officeDoneSchema>;

/** In the folder of a study. */
export const officeFolders = { send: 'send', results: 'results', server: 'server' } as const;
