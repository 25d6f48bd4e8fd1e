// Describes a study that has fewer hospitals than its terms require, so that it cannot continue even after a deadline. The server, the
// study office and the hospitals all use these sentences.

import { z } from 'zod';
import { sentence, sentences, type Sentence } from '../../i18n/message.ts';

const names = z.array(z.string().max(128));

export const shortageSchema = z.object({
  minimum: z.int().positive(),
  /** The number of hospitals that are still taking part. */
  available: z.int().nonnegative(),
  /** The hospitals that have left permanently. This list and `away` may be truncated. */
  left: names,
  /** The hospitals that missed a deadline, never joined or were excused by the study office. They can come back. */
  away: names,
  /** True if the terms let the study office invite another hospital. A coordinator does not know that. */
  mayInvite: z.boolean().optional(),
});
export type Shortage = z.infer<typeof shortageSchema>;

export const leftSentence = (left: readonly string[]): Sentence =>
  sentence('contributors.shortage.left', { names: left, count: left.length });

/** Returns the problem, and then its causes and remedies. Neither ends with a full stop. */
export function shortageSentences({
  minimum,
  available,
  left,
  away,
  mayInvite,
}: Shortage): readonly [Sentence, Sentence] {
  const remedy = mayInvite === undefined ? 'remedy' : mayInvite ? 'inviteOrEnd' : 'end';
  return [
    sentence('contributors.shortage.needs', { minimum, available }),
    sentences(
      left.length > 0 && leftSentence(left),
      away.length > 0 && sentence('contributors.shortage.away', { names: away, count: away.length }),
      sentence(`contributors.shortage.${remedy}`),
    ),
  ];
}
