// The schema of the software update status.

import { z } from 'zod';

/** The reasons why an installation cannot update itself, regardless of the settings. */
const updateObstacles = ['not-installed', 'for-all-users', 'no-key'] as const;
/** The reasons why the last check or download can have failed. */
const updateProblems = ['unreachable', 'nothing-there', 'not-signed', 'damaged'] as const;

export const updatesSchema = z.object({
  /** `off` means that no update source is set. `idle` means that one is set but has not been checked successfully yet. */
  state: z.enum(['off', 'idle', 'checking', 'newest', 'available', 'downloading', 'ready']),
  obstacle: z.enum(updateObstacles).nullable(),
  problem: z.enum(updateProblems).nullable(),
  version: z.string().max(100).nullable(),
  checkedAtMs: z.number().nullable(),
  /** The download progress, from 0 to 1. */
  fraction: z.number().nullable(),
});
export type Updates = z.infer<typeof updatesSchema>;
