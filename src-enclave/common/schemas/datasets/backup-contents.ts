// Describes what a backup or a restore has brought along, and what it lacks.

import { z } from 'zod';

/** What the stored data lacked and took from the audit log. */
const recoveredSchema = z.object({
  certificates: z.array(z.string()),
  erased: z.array(z.string()),
  runs: z.array(z.string()),
});
export type Recovered = z.infer<typeof recoveredSchema>;

export const backupContentsSchema = z.object({
  /** The datasets whose model in use is included. */
  models: z.array(z.string()),
  /** The datasets whose model in use is not. */
  missingModels: z.array(z.string()),
  /** The versions, as `name@version`, whose rows were unreadable when the backup was made. `isKnown` ones were marked as damaged. */
  damaged: z.array(z.object({ name: z.string(), isKnown: z.boolean() })),
  hasRecoverySheet: z.boolean(),
  /** The time at which a restored backup was made, if its manifest states it. */
  createdAtMs: z.number().exactOptional(),
  recovered: recoveredSchema.exactOptional(),
});
export type BackupContents = z.infer<typeof backupContentsSchema>;
