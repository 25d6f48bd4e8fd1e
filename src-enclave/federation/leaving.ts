// A hospital leaves a study: one message and its answer. From then on the coordinator takes nothing from it.

import { Failure } from '../base/failure.ts';
import { decodeFrame, encodeFrame, senderOf } from '../protocol/wire/federation-messages.ts';
import type { Conversation, ParticipantOptions } from './participant.ts';

/** Ends once the coordinator has it on disk. @throws Failure contribution-refused, and those of the transport. */
export function leaving(hospital: Pick<ParticipantOptions<never>, 'id' | 'termsHash'>): Conversation<never, void> {
  return async function* leave(transport, signal) {
    await transport.send(encodeFrame({ kind: 'leave', ...senderOf(hospital) }, null));
    yield { kind: 'waiting', message: `${hospital.id} waits for the coordinator to take it out.` };
    for (;;) {
      const { message } = decodeFrame(await transport.receive(signal));
      if (message.kind === 'left') return;
      if (message.kind === 'refuse')
        throw new Failure('contribution-refused', `${message.reason} Tell the study office that this hospital leaves.`);
    }
  };
}
