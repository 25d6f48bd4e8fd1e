// Detects hospitals whose release is too old for secure aggregation in rounds, because it lacks the consistency check (the `agree`
// request). Nothing in their `join` distinguishes them, so they would train a whole round before failing. The server therefore sends a
// dummy `agree` request first.

import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { encodeFrame, messageIn } from '../../common/wire/federation-messages.ts';

/**
 * Returns the dummy request to send in reply to a hospital's `join`, or null if none is needed. An earlier release stops with a version
 * error. Later ones answer `forgotten`, which the coordinator ignores because no sum has this attempt number.
 */
export function releaseCheck(terms: StudyTerms, frame: Uint8Array): Uint8Array | null {
  const { mode, isSecure } = decodeTerms(terms);
  if (mode !== 'rounds' || !isSecure || messageIn(frame)?.kind !== 'join') return null;
  const question = { kind: 'agree' as const, counted: [], proof: Buffer.alloc(32).toString('base64') };
  return encodeFrame({ kind: 'sum-question', round: 1, attempt: 1e6, question }, null);
}
