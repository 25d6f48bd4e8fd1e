// Counts the bytes of frames received from and sent to each participant in one round.

import type { Exchange } from './coordinator-snapshot.ts';

export class ExchangeCount {
  readonly #byParticipant: Map<string, Exchange>;

  constructor(counted: readonly Exchange[] = []) {
    this.#byParticipant = new Map(counted.map((entry) => [entry.participant, entry]));
  }

  add(participant: string, { bytesUp = 0, bytesDown = 0 }: { bytesUp?: number; bytesDown?: number }): void {
    const before = this.of(participant);
    this.#byParticipant.set(participant, {
      participant,
      bytesUp: before.bytesUp + bytesUp,
      bytesDown: before.bytesDown + bytesDown,
    });
  }

  of(participant: string): Exchange {
    return this.#byParticipant.get(participant) ?? { participant, bytesUp: 0, bytesDown: 0 };
  }

  /** Returns the counts in the order of `participants`, omitting those with no traffic. */
  inOrderOf(participants: readonly string[]): Exchange[] {
    return participants.flatMap((participant) => this.#byParticipant.get(participant) ?? []);
  }
}
