// The requests that the app sends to the study office's helper process, which creates a study or runs its server, and the replies.

import { z } from 'zod';
import { failureSchema } from '../results/run-record.ts';
import { studyDraftSchema, studyFormSchema } from './study-form.ts';

export const officeWorkSchema = z.discriminatedUnion('kind', [
  /** Creates a study from the form. If `folder` is null, it only returns the draft and writes nothing. */
  z.object({
    kind: z.literal('make'),
    form: studyFormSchema,
    folder: z.string().nullable(),
    storeRoot: z.string(),
    runsRoot: z.string(),
  }),
  /** Runs the study's server until a `stop` request arrives. */
  z.object({ kind: z.literal('serve'), folder: z.string(), storeRoot: z.string() }),
  z.object({ kind: z.literal('stop') }),
]);
export type OfficeWork = z.infer<typeof officeWorkSchema>;

export const officeReplySchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('made'), draft: studyDraftSchema }),
  z.object({ kind: z.literal('listening') }),
  z.object({ kind: z.literal('failed'), failure: failureSchema }),
]);
export type OfficeReply = z.infer<typeof officeReplySchema>;

/** The names of the subfolders in a study's folder. */
export const officeFolders = { send: 'send', results: 'results', server: 'server' } as const;
