// Decodes and checks a participant's frame for any coordinator. A message is accepted only if its stated sender owns the connection,
// approved the same plan and is still in the study. Anything else is refused, and changes only the byte counts.

import {
  decodeFrame,
  type FederationFrame,
  type FederationMessage,
  type RefusalCode,
} from '../../common/wire/federation-messages.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import type { CoordinatorState } from './coordinator-snapshot.ts';
import type { Outbox } from './outbox.ts';

type FromParticipant = Extract<
  FederationMessage,
  {
    kind: 'join' | 'contribute' | 'trained' | 'sum-answer' | 'gradient' | 'masked-gradient' | 'linear-answer' | 'leave';
  }
>;
type Of<Kind extends FromParticipant['kind']> = Extract<FromParticipant, { kind: Kind }>;
type Sent<Kind extends FromParticipant['kind']> = {
  readonly message: Of<Kind>;
  readonly tensors: FederationFrame['tensors'];
};

/**
 * `participant` is the identity that the transport has authenticated. Returns null if the frame was refused, or was a farewell, which is
 * acknowledged here.
 */
export function readSent<Kind extends FromParticipant['kind']>(
  participant: string,
  frame: Uint8Array,
  kinds: readonly Kind[],
  state: CoordinatorState,
  outbox: Outbox,
): Sent<Kind> | null {
  const { participants, planHash, left, round, rounds } = state;
  const refuse = (code: RefusalCode): null => {
    outbox.refuse(participant, code, Math.min(round, rounds));
    return null;
  };
  if (!participants.includes(participant)) return refuse('unknown-participant');
  outbox.arrived(participant, frame);
  let sent: FederationFrame;
  try {
    sent = decodeFrame(frame);
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    return refuse('malformed');
  }
  const { message, tensors } = sent;
  if (message.kind !== 'farewell' && !isOneOf(message, kinds)) return refuse('malformed');
  if (message.participant !== participant) return refuse('unknown-participant');
  if (message.planHash !== planHash) return refuse('wrong-plan');
  if (message.kind === 'farewell') outbox.send([participant], message, null);
  else if (message.kind !== 'leave' && left.includes(participant)) return refuse('left');
  return isOneOf(message, kinds) ? { message, tensors } : null;
}

function isOneOf<Kind extends FromParticipant['kind']>(
  message: FederationMessage,
  kinds: readonly Kind[],
): message is Of<Kind> {
  return (kinds as readonly string[]).includes(message.kind);
}
