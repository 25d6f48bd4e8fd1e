// Schemas for files that the user chooses and for the formats in which pages are saved.

import { z } from 'zod';

/** An opaque handle for a chosen file or folder, so that the renderer never learns its path. */
export const ticket = z.string().max(100);
export const format = { format: z.enum(['html', 'pdf']) };

export const chosenFileSchema = z.object({
  ticket: z.string(),
  fileName: z.string(),
  kind: z.enum(['folder', 'file']),
  sizeBytes: z.int().nonnegative().nullable(),
});
export type ChosenFile = z.infer<typeof chosenFileSchema>;
