// Answers the requests of hospitals and validators for the SPF deltas of a split study's final adapter (../shared/sparse-deltas.ts).

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { encodeSplitMessage, splitMessageSchema } from '../../common/wire/split-messages.ts';
import { readFrameHeader } from '../../common/wire/tensor-frame.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { DeltaFiles } from '../shared/sparse-deltas.ts';

/**
 * Returns the reply, or null if the frame is no such request.
 * @param final The adapter of the last round, or null while the study is training.
 * @throws ChannelError if there is no such delta to release; Failure run-invalid.
 */
export function deltaReply(
  frame: Uint8Array,
  { terms, folder }: { readonly terms: StudyTerms; readonly folder: string },
  final: NamedTensors | null,
): Uint8Array | null {
  if (terms.deltaBytes === undefined) return null;
  const message = splitMessageSchema.safeParse(readFrameHeader(frame)?.message).data;
  if (message?.kind !== 'want-delta') return null;
  const delta = final && !decodeTerms(terms).keepsModel ? new DeltaFiles(folder).toSend(final, message.index) : null;
  if (delta === null) throw new ChannelError('message-unexpected');
  return encodeSplitMessage({ kind: 'delta' }, delta);
}
