// Fills in what earlier releases did not store in the header of a run's journal. simulation.ts takes over a coordinator that is in it.

import { z } from 'zod';

const storedSchema = z.looseObject({ coordinator: z.object({ round: z.int() }).nullish() });

/** @throws ZodError if `given` is no header. */
export function migrateJournalHeader(given: unknown): unknown {
  const { coordinator, ...stored } = storedSchema.parse(given);
  return {
    peakMemoryBytes: 0,
    roundSince: null,
    decision: null,
    sharedRound: (coordinator?.round ?? 1) - 1,
    unfollowedRound: null,
    serverEvaluation: null,
    ...stored,
  };
}
