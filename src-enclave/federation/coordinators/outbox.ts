// Collects the frames and events that a coordinator produces until they are taken, and counts each participant's traffic.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import {
  encodeFrame,
  liveMessages,
  type FederationMessage,
  type RefusalCode,
} from '../../common/wire/federation-messages.ts';
import { renderMessage, sentence } from '../../common/i18n/sentence.ts';
import {
  hasModel,
  isCancelled,
  remainingOf,
  type CompletedRound,
  type CoordinatorState,
  type Exchange,
} from './coordinator-snapshot.ts';
import type { CoordinatorEvent, CoordinatorStep, OutgoingFrame } from './coordinator-step.ts';
import { isoTime } from './coordinator-status.ts';
import { deadlineOf, noticesOf, type SteeringOrder } from './office-orders.ts';

/** Counts the bytes of frames received from and sent to each participant in one round. */
class ExchangeCount {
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

export class Outbox {
  #participants: readonly string[];
  #exchange: ExchangeCount;
  #frames: OutgoingFrame[] = [];
  #events: CoordinatorEvent[] = [];
  #lastFrame: { readonly key: string; readonly tensors: NamedTensors | null; readonly frame: Uint8Array } | null = null;

  constructor(participants: readonly string[], counted: readonly Exchange[]) {
    this.#participants = participants;
    this.#exchange = new ExchangeCount(counted);
  }

  /** The traffic of each participant in the current round. */
  get exchange(): Exchange[] {
    return this.#exchange.inOrderOf(this.#participants);
  }

  exchangeOf(participant: string): Exchange {
    return this.#exchange.of(participant);
  }

  /** Publishes a round's result to all connected participants, and resets the byte counts. */
  endRound(ended: CompletedRound, rounds: number, adapter: NamedTensors, everyone: readonly string[]): void {
    const { round, adapterHash, loss, examples, hospitals } = ended;
    this.send(everyone, publicationOf(ended), adapter);
    if (round === rounds) this.send(everyone, { kind: 'finished', rounds }, null);
    const outcome = { adapter, adapterHash, loss, examples, hospitals };
    this.tell({ kind: 'round-completed', round, rounds, ...outcome, exchange: this.exchange });
    this.#exchange = new ExchangeCount();
  }

  /** Notifies the participants of an order from the study office. `state` is the state after the order. */
  announceOrder(order: SteeringOrder, state: CoordinatorState, everyone: readonly string[]): void {
    this.#participants = state.participants;
    for (const notice of noticesOf(order)) this.send(everyone, notice, null);
  }

  arrived(participant: string, frame: Uint8Array): void {
    this.#exchange.add(participant, { bytesUp: frame.length });
  }

  tell(event: CoordinatorEvent): void {
    this.#events.push(event);
  }

  send(recipients: readonly string[], message: FederationMessage, tensors: NamedTensors | null): void {
    if (recipients.length === 0) return;
    const frame = this.#frameOf(message, tensors);
    for (const to of recipients) {
      this.#frames.push({ to, frame, ...(liveMessages.has(message.kind) ? { isLive: true } : {}) });
      if (this.#participants.includes(to)) this.#exchange.add(to, { bytesDown: frame.length });
    }
  }

  /** Returns true, and notifies the recipients, if the study stops without a model, because it was cancelled or too many have left. */
  reportIfTooFew(recipients: readonly string[], state: CoordinatorState): boolean {
    const { round, rounds, quorum } = state;
    const remaining = remainingOf(state).length;
    if (!isCancelled(state) && (round > rounds || remaining >= quorum || hasModel(state))) return false;
    this.send(recipients, { kind: 'too-few', round, remaining, quorum }, null);
    return true;
  }

  /** Handles a participant's permanent departure, and returns the state in which it has left. */
  takeOut<State extends CoordinatorState>(participant: string, state: State, joined: Set<string>): State {
    const { participants, left, round, rounds } = state;
    const rest = { ...state, left: participants.filter((id) => id === participant || left.includes(id)) };
    if (!left.includes(participant)) {
      const remaining = remainingOf(rest).length;
      this.tell({ kind: 'participant-left', round: Math.min(round, rounds), participant, remaining });
    }
    joined.delete(participant);
    this.send([participant], { kind: 'left' }, null);
    this.reportIfTooFew([...joined], rest);
    return rest;
  }

  refuse(participant: string, code: RefusalCode, round: number): void {
    const reason = renderMessage(sentence(`refusals.${code}`, { round: String(round) }));
    // The name is truncated, because an unknown sender's name may have any length.
    const message = { kind: 'refuse', round, participant: participant.slice(0, 128) || '?', code, reason } as const;
    this.send([participant], message, null);
    this.tell({ ...message, kind: 'message-refused' });
  }

  take(): CoordinatorStep {
    const step = { frames: this.#frames, events: this.#events };
    this.#frames = [];
    this.#events = [];
    return step;
  }

  /** Encodes a frame, reusing the last one if the message is the same. A thousand queued copies then take the memory of one. */
  #frameOf(message: FederationMessage, tensors: NamedTensors | null): Uint8Array {
    const key = JSON.stringify(message);
    if (this.#lastFrame?.key !== key || this.#lastFrame.tensors !== tensors)
      this.#lastFrame = { key, tensors, frame: encodeFrame(message, tensors) };
    return this.#lastFrame.frame;
  }
}

/** Returns the message that announces the current round. */
export function announcementOf(state: CoordinatorState): Extract<FederationMessage, { kind: 'announce' }> {
  const { round, rounds, planHash, quorum, adapterHash, labels } = state;
  const deadlineMs = deadlineOf(state);
  const deadline = deadlineMs === null ? null : isoTime(deadlineMs);
  const known = labels.all === null ? {} : { labels: labels.all };
  return { kind: 'announce', round, rounds, planHash, adapterHash, quorum, deadline, ...known };
}

export function publicationOf({ round, adapterHash, hospitals, examples, loss }: CompletedRound): FederationMessage {
  return { kind: 'publish', round, adapterHash, hospitals, examples, loss };
}
