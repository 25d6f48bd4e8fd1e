// What a study's server tells everybody about the study as a whole: whether it is paused, who has left, and why it ended early.

import { z } from 'zod';
import { sentence, sentences, type Sentence } from '../../i18n/message.ts';
import { leftSentence } from './shortage.ts';

const count = z.int().nonnegative();
const names = z.array(z.string().max(128));

export const earlyEndSchema = z.object({
  /** The study office ended training, or too few hospitals remained. A study is `cancelled` if it was ended before it had a model. */
  cause: z.enum(['office', 'departure', 'cancelled']),
  /** True if the server ended the study by itself, because its terms are retired (migrations/terms.ts). */
  isRetired: z.literal(true).optional(),
  /** The hospitals that had left by then. */
  left: names,
  /** The unfinished round, and the number of synchronous steps that it had completed. */
  stoppedIn: z.object({ round: count, steps: count }).optional(),
  /** Present if no round was complete. The result is then the model of the linear stage, or that of the steps so far. */
  keeps: z.enum(['linear', 'steps']).optional(),
});
export type EarlyEnd = z.infer<typeof earlyEndSchema>;

/** The use of a hospital's rows that no published model contains yet. */
const openUseSchema = z.object({
  round: count,
  steps: count,
  /** False if the rows may have been used. `steps` is then an upper bound. */
  isCertain: z.boolean(),
});
export type OpenUse = z.infer<typeof openUseSchema>;

export const standingSchema = z.object({
  isPaused: z.boolean(),
  /** The number of training hospitals that have not left. */
  remaining: count.optional(),
  /** The hospitals that have left. A note to a hospital names only the first few. */
  left: names,
  earlyEnd: earlyEndSchema.optional(),
  /** Sent only to a hospital that has left. It is null if the unfinished round has not used that hospital's rows. */
  openUse: openUseSchema.nullable().optional(),
});
export type Standing = z.infer<typeof standingSchema>;

export type Ending = Omit<EarlyEnd, 'cause'> & {
  /** The cause of an early end is `unknown` if it was not recorded. */
  readonly cause: EarlyEnd['cause'] | 'completed' | 'unknown';
  /** The round whose model is the result, or 0 if there is none. */
  readonly round: number;
  readonly planned: number;
};

export const causeSentence = ({ cause, left, isRetired }: Pick<Ending, 'cause' | 'left' | 'isRetired'>): Sentence =>
  sentence(`endings.${isRetired ? 'retired' : cause}`, { names: left, count: left.length });

/** Says why a study ended early, and what its result is. The last sentence has no full stop. */
export function endingSentence(ending: Ending): Sentence {
  const { cause, left, round, planned, stoppedIn, keeps } = ending;
  const why = causeSentence(ending);
  const departures = cause !== 'departure' && cause !== 'completed' && left.length > 0 && leftSentence(left);
  if (cause === 'cancelled' || cause === 'completed') return sentences(why, departures);
  const steps = stoppedIn?.steps ?? 0;
  return sentences(
    why,
    departures,
    sentence(`endings.result.${keeps ?? 'round'}`, { round, planned, count: steps }),
    stoppedIn !== undefined &&
      steps > 0 &&
      keeps !== 'steps' &&
      sentence('endings.discarded', { round: stoppedIn.round, count: steps }),
  );
}
