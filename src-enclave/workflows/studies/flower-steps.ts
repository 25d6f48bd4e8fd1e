// Runs the coordinator of synchronous training with secure aggregation behind a Flower app. It is the same coordinator that Cloister's own
// server runs, so both produce the same model. The app (integrations/flower) only carries frames; this module decides what each node is
// sent, and when.

import type { Clock } from '../../common/base/clock.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { CoordinatorStep } from '../../federation/coordinators/coordinator-step.ts';
import { membersOf } from '../../federation/coordinators/adaptive-schedule.ts';
import {
  decodeIdentityFrame,
  encodeIdentityFrame,
  newChallenge,
  provedHospital,
} from '../../federation/flower/node-identity.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { decodeFrame } from '../../common/wire/federation-messages.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import { DurableRounds } from '../../federation/server/durable-rounds.ts';
import { KeyRelay } from '../../federation/server/key-relay.ts';
import { Saving } from '../../federation/server/saving.ts';
import type { StudyDatabase } from '../../federation/server/study-database.ts';

/** The interval at which an idle node is polled, in case it has joined again. */
const idleMs = 3000;
/**
 * The initial timeout before an unanswered node is asked again, since a message may be lost with a hospital's process. It doubles on each
 * retry.
 */
const firstTimeoutMs = 10_000;
const maxTimeoutMs = 600_000;

export type Carried = { readonly node: string; readonly frames: readonly Uint8Array[] };

type NodeState = {
  /** The challenge for this node in this run. */
  readonly challenge: string;
  /** The hospital that the node has proved to be. */
  proved: string | null;
  /** The hospital whose place the node holds. */
  hospital: string | null;
  waiting: Uint8Array[];
  /** When the node is next sent a message, even if no frame is waiting. */
  dueMs: number;
  /** The current timeout for the node's reply. Null if it has replied. */
  patienceMs: number | null;
  /** True if the node has replied since it was last sent frames. */
  hasAnswered: boolean;
  isOnline: boolean;
};

type FlowerStepsOptions = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly folder: string;
  readonly database: StudyDatabase;
  readonly clock: Clock;
};

/** Returns the hospital named in the frame that opens a connection, or null for any other frame. */
function joining(frame: Uint8Array, { ownKeys }: StudyTerms): string | null {
  try {
    const { message } = decodeFrame(frame);
    if (ownKeys) return message.kind === 'own-key' ? message.own.hospital : null;
    return message.kind === 'join' ? message.participant : null;
  } catch (error) {
    if (error instanceof FrameError) return null;
    throw error;
  }
}

export class FlowerSteps {
  readonly #options: FlowerStepsOptions;
  readonly #lines = new Map<string, NodeState>();
  #finishedAtMs: number | null = null;
  readonly #keys: KeyRelay;
  readonly rounds: DurableRounds;

  /** @throws Failure plan-mismatch, run-invalid, disk-full, no-permission. */
  constructor(options: FlowerStepsOptions) {
    this.#options = options;
    const { terms, folder, clock } = options;
    this.rounds = new DurableRounds({
      ...options,
      saving: new Saving({ folder, clock, neededBytes: terms.adapterBytes, log: () => undefined }),
      policyVersion: () => 0,
      contributionsOf: () => null,
      onStep: (step) => this.#queue(step),
      // Nothing needs to be done here, because the exchange throws and the Flower app fails with it.
      onForgotten: () => undefined,
    });
    const send = (to: string, frame: Uint8Array): void => this.#queue({ frames: [{ to, frame }] });
    this.#keys = new KeyRelay({ ...options, rounds: this.rounds, send });
  }

  /** Processes the nodes' replies and returns the next message for each online node that is due one. */
  exchange(online: readonly string[], answers: readonly Carried[]): Carried[] {
    for (const answer of answers) this.#take(answer, online);
    this.rounds.take((coordinator) => coordinator.tick());
    this.#keys.recheck();
    const nowMs = this.#options.clock.now();
    if (this.rounds.isFinished) this.#finishedAtMs ??= nowMs;
    for (const [node, line] of this.#lines) line.isOnline = online.includes(node);
    return online.flatMap((node) => {
      const line = this.#lineOf(node);
      const frames = line.patienceMs === null ? this.#nextFrames(line) : [];
      if (frames.length === 0 && nowMs < line.dueMs) return [];
      line.hasAnswered &&= frames.length === 0;
      line.patienceMs = Math.min(maxTimeoutMs, 2 * (line.patienceMs ?? firstTimeoutMs / 2));
      line.dueMs = nowMs + line.patienceMs;
      if (this.#officeKey === undefined || line.proved !== null) return [{ node, frames }];
      return [{ node, frames: [encodeIdentityFrame({ kind: 'node-challenge', challenge: line.challenge })] }];
    });
  }

  /** True once every hospital has the result, or the wait for them has exceeded the deadline of a step. */
  get isOver(): boolean {
    const { terms, clock } = this.#options;
    if (this.#finishedAtMs === null) return false;
    const told = [...this.#lines.values()].filter((line) => this.#hasResult(line));
    const members = membersOf(expectDefined(this.rounds.state.stepping, 'steps'));
    const patienceMs = terms.deadlineSeconds === null ? maxTimeoutMs : 1000 * terms.deadlineSeconds;
    return told.length >= members.length || clock.now() - this.#finishedAtMs > patienceMs;
  }

  /**
   * Returns true if the hospital has the result. A reply alone does not prove that, because it may answer an earlier message while the last
   * one was lost. A hospital that has the result also goes offline.
   */
  #hasResult({ hospital, waiting, hasAnswered, isOnline }: NodeState): boolean {
    return hospital !== null && waiting.length === 0 && hasAnswered && !isOnline;
  }

  get #officeKey(): string | undefined {
    return this.#options.terms.flower?.officeKey;
  }

  #take({ node, frames }: Carried, online: readonly string[]): void {
    const line = this.#lineOf(node);
    [line.patienceMs, line.hasAnswered] = [null, true];
    line.dueMs = this.#options.clock.now() + idleMs;
    const officeKey = this.#officeKey;
    for (const frame of frames) {
      const identity = decodeIdentityFrame(frame);
      if (officeKey !== undefined && identity?.kind === 'node-proof') {
        const study = { termsHash: termsHash(this.#options.terms), officeKey };
        line.proved ??= provedHospital(study, { node, challenge: line.challenge }, identity);
        if (line.proved === null) return;
        continue;
      }
      const hospital = frame.length < 2048 ? joining(frame, this.#options.terms) : null;
      if (hospital !== null) {
        if (officeKey !== undefined && hospital !== line.proved) return;
        // The first node to join as a hospital keeps its place for as long as that node is online.
        const [holder, held] = [...this.#lines].find(([, other]) => other.hospital === hospital) ?? [node, line];
        if (holder !== node && online.includes(holder)) return;
        held.hospital = null;
        [line.hospital, line.waiting] = [hospital, []];
      }
      if (line.hospital !== null && !this.#keys.receive(line.hospital, frame))
        this.rounds.receive(line.hospital, frame);
    }
  }

  #queue({ frames }: Pick<CoordinatorStep, 'frames'>): void {
    const lines = new Map([...this.#lines.values()].map((line) => [line.hospital, line]));
    for (const { to, frame, isLive } of frames) if (!isLive) lines.get(to)?.waiting.push(frame);
  }

  /** Takes the next waiting frames, up to the size of two adapters, because a node rejects messages that are much larger. */
  #nextFrames({ waiting }: NodeState): Uint8Array[] {
    let bytes = 0;
    const beyond = waiting.findIndex(
      ({ length }, place) => (bytes += length) > 2 * this.#options.terms.adapterBytes && place > 0,
    );
    return waiting.splice(0, beyond < 0 ? waiting.length : beyond);
  }

  #lineOf(node: string): NodeState {
    const line = this.#lines.get(node) ?? {
      challenge: newChallenge(),
      proved: null,
      hospital: null,
      waiting: [],
      dueMs: 0,
      patienceMs: null,
      hasAnswered: false,
      isOnline: true,
    };
    this.#lines.set(node, line);
    return line;
  }
}
