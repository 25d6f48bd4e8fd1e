// Describes what a backup or a restore has brought along, and what it lacks.

import { z } from 'zod';

export const backupContentsSchema = z.object({
  /** The datasets whose model in use is included. */
  models: z.array(z.string()),
  /** The datasets whose model in use is not. */
  missingModels: z.array(z.string()),
  /** The versions, as `name@version`, whose rows were unreadable when the backup was made. `isKnown` ones were marked as damaged. */
  damaged: z.array(z.object({ name: z.string(), isKnown: z.boolean() })),
  hasRecoverySheet: z.boolean(),
});
export type BackupContents = z.infer<typeof backupContentsSchema>;
