// What a server and a hospital write of where they stand, for `cloister status`: one sentence, and who wrote it when.

import { z } from 'zod';
import { progressNoteSchema } from '../study/study.ts';

export const statusFileName = 'status.json';

export const statusFileSchema = z.looseObject({
  schema: z.literal(1),
  role: z.enum(['server', 'hospital']),
  processId: z.int().positive(),
  at: z.iso.datetime(),
  sentence: z.string(),
  /** There is nothing left to go on with. */
  isFinished: z.boolean().default(false),
  hospitals: z
    .array(
      z.object({
        hospital: z.string(),
        isConnected: z.boolean(),
        lastHeard: z.string().nullable(),
        progress: progressNoteSchema.nullable(),
        /** That it says it trains on; absent before it has. */
        rows: z.int().positive().optional(),
        /** The study. Absent in files of older versions. */
        hasLeft: z.boolean().optional(),
      }),
    )
    .optional(),
});
type StatusFile = z.infer<typeof statusFileSchema>;

export function statusFileText(
  processId: number,
  now: Date,
  status: Pick<StatusFile, 'role' | 'sentence' | 'isFinished' | 'hospitals'>,
): string {
  return `${JSON.stringify({ schema: 1, processId, at: now.toISOString(), ...status }, null, 2)}\n`;
}
