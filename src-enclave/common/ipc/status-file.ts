// The status file that a server or a hospital writes for `cloister status`. It holds a one-sentence status, the writer and the time.

import { z } from 'zod';
import { progressNoteSchema } from '../schemas/study/study.ts';

export const statusFileName = 'status.json';

export const statusFileSchema = z.looseObject({
  schema: z.literal(1),
  role: z.enum(['server', 'hospital']),
  processId: z.int().positive(),
  at: z.iso.datetime(),
  sentence: z.string(),
  /** True if the work has ended and there is nothing left to resume. */
  isFinished: z.boolean().default(false),
  hospitals: z
    .array(
      z.object({
        hospital: z.string(),
        isConnected: z.boolean(),
        lastHeard: z.string().nullable(),
        progress: progressNoteSchema.nullable(),
        /** The number of training rows that the hospital reports. Absent until it has reported one. */
        rows: z.int().positive().optional(),
        /** True if the hospital has left the study. Absent in files written by older versions. */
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
