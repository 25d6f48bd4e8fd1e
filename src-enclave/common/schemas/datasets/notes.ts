// The stored form of a note about a hospital's data (common/i18n/note-messages.ts).

import { z } from 'zod';

export const codedNoteSchema = z.object({
  code: z.string(),
  /** The arguments are counts and the names of files, columns and labels, never record text. */
  args: z.record(z.string(), z.union([z.string(), z.number()])).default({}),
});

/** A note with a preformatted English `message` for the terminal. */
export const dataNoteSchema = codedNoteSchema.extend({ message: z.string() });
