// Runs a hospital's participant as a conversation, for tests that need no hospital process.

import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { Participant, type Conversation } from '../../../src-enclave/federation/participants/participant.ts';

type Options<TrainingEvent> = ConstructorParameters<typeof Participant<TrainingEvent>>[0];

export function takingPart<TrainingEvent>(
  options: Omit<Options<TrainingEvent>, 'transport'>,
): Conversation<TrainingEvent, NamedTensors> {
  return (transport, signal) => new Participant({ ...options, transport }).run(signal);
}
