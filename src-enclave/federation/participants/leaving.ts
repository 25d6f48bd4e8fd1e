// The exchange by which a hospital leaves a study: one message and its confirmation. The coordinator accepts nothing from the hospital
// afterwards.

import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { decodeFrame, encodeFrame, senderOf } from '../../common/wire/federation-messages.ts';
import type { Conversation, ParticipantOptions } from './participant.ts';

/**
 * The conversation ends once the coordinator has recorded the departure on disk.
 * @throws Failure contribution-refused, and the transport's failures.
 */
export function leaving(hospital: Pick<ParticipantOptions<never>, 'id' | 'termsHash'>): Conversation<never, void> {
  return async function* leave(transport, signal) {
    await transport.send(encodeFrame({ kind: 'leave', ...senderOf(hospital) }, null));
    yield { kind: 'waiting', message: `${hospital.id} is waiting for the coordinator to remove it from the study.` };
    for (;;) {
      const { message } = decodeFrame(await transport.receive(signal));
      if (message.kind === 'left') return;
      if (message.kind === 'refuse')
        throw failureFor('contribution-refused', 'leavingRefused', {
          reason: englishOr(message.reason, { code: `refusals.${message.code}`, args: { round: message.round } }),
        });
    }
  };
}
