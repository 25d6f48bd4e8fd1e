// The requests that the app sends to the study office's helper process, which creates a study or runs its server, and the replies.

import { z } from 'zod';
import { failureSchema } from '../results/run-record.ts';
import { nameInStudySchema } from './count-terms.ts';
import { studyDraftSchema, studyFormSchema } from './study-form.ts';
import { officeViewSchema } from './office.ts';
import { wordingSchema } from '../results/failure-sentence.ts';

/** The folder of an earlier study, and the passphrase of its key. */
const earlierSchema = z.object({ folder: z.string(), passphrase: z.array(z.string()) });

export const officeWorkSchema = z.discriminatedUnion('kind', [
  /** Creates a study from the form. If `folder` is null, it only returns the draft and writes nothing. */
  z.object({
    kind: z.literal('make'),
    form: studyFormSchema,
    folder: z.string().nullable(),
    storeRoot: z.string(),
    runsRoot: z.string(),
    /** Protects the office's key. Without one, a real study uses the keystore. */
    passphrase: z.string().nullable(),
    /** The study that the form's `after` names. */
    earlier: earlierSchema.optional(),
  }),
  /** Creates the study that continues `earlier` after a departure. `view` shows how that one ended. */
  z.object({
    kind: z.literal('continue'),
    earlier: earlierSchema,
    view: officeViewSchema,
    folder: z.string(),
    dataRoot: z.string(),
  }),
  /** Runs the study's server until a `stop` request arrives. */
  z.object({ kind: z.literal('serve'), folder: z.string(), storeRoot: z.string() }),
  /** Gives each hospital a further pad book (`issuePadFolders`). */
  z.object({
    kind: z.literal('make-pads'),
    folder: z.string(),
    hospitals: z.array(nameInStudySchema),
    halfBytes: z.int().positive(),
    target: z.string(),
    ownShelf: z.string().optional(),
    servesHere: z.boolean(),
  }),
  /** Moves the server's sides of the pad books into the operator's folder in `target`. */
  z.object({ kind: z.literal('move-pads'), folder: z.string(), target: z.string() }),
  z.object({ kind: z.literal('check-passphrase'), folder: z.string(), passphrase: z.array(z.string()) }),
  /** Gives the office's key the passphrase `next`, or none if that is null. */
  z.object({
    kind: z.literal('protect-key'),
    folder: z.string(),
    passphrase: z.array(z.string()),
    next: z.string().nullable(),
    /** The folders of this computer's studies. Those that hold the same key are changed too. */
    others: z.array(z.string()),
  }),
  z.object({ kind: z.literal('stop') }),
]);
export type OfficeWork = z.infer<typeof officeWorkSchema>;

export const officeReplySchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('made'), draft: studyDraftSchema }),
  z.object({ kind: z.literal('continued'), notes: z.array(wordingSchema) }),
  z.object({ kind: z.literal('listening') }),
  z.object({ kind: z.literal('unlocked') }),
  z.object({ kind: z.literal('saved'), folders: z.array(z.string()) }),
  z.object({ kind: z.literal('failed'), failure: failureSchema }),
]);
export type OfficeReply = z.infer<typeof officeReplySchema>;

/** The names of the subfolders in a study's folder. */
export const officeFolders = { send: 'send', results: 'results', server: 'server', pads: 'pads' } as const;

/** Matches the file of a sealed server's side, and captures its hospital. */
export const sealedSideName = /^(.+)-[0-9a-f]{8}\.cloister-pad$/;

/** An empty file with this ending stands for a hospital whose server's sides are with the operator. */
export const movedPadSuffix = '.moved';
