// Describes a hospital that a study has continued without at a deadline, for the hospital itself and for the study office.

import { z } from 'zod';
import { sentence, sentences, type Sentence } from '../../i18n/message.ts';

/** Where deadlines follow measured times, a hospital that is more than this many times slower than the median one does not extend them. */
export const maxSlowdown = 20;

export const latenessSchema = z.object({
  /** The number of deadlines that the hospital has missed. */
  missed: z.int().positive(),
  /**
   * `slow`: it stayed connected and needed longer than the time limit. `missing`: the cause is unknown, or it was offline. `back`: it has
   * since responded in time.
   */
  state: z.enum(['missing', 'slow', 'back']),
});
export type Lateness = z.infer<typeof latenessSchema>;

const durationMs = z.number().nonnegative().max(8e15);

/** Only the hospital itself is sent its response time, because that depends on its numbers of rows and tokens. */
export const ownLatenessSchema = latenessSchema.extend({ tookMs: durationMs, limitMs: durationMs });
export type OwnLateness = z.infer<typeof ownLatenessSchema>;

/** Returns a phrase to show beside a hospital's name. */
export const latenessPhrase = ({ missed: count, state }: Lateness): Sentence =>
  sentence(`contributors.late.other.${state}`, { deadlines: sentence('contributors.late.deadlines', { count }) });

/** Returns what the late hospital is told, without a final full stop. */
export const ownLatenessSentence = ({ missed: count, state, tookMs, limitMs }: OwnLateness): Sentence =>
  sentences(
    sentence('contributors.late.missed', { deadlines: sentence('contributors.late.deadlines', { count }) }),
    sentence(`contributors.late.own.${state}`, { tookMs, limitMs }),
  );
