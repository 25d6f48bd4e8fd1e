// Runs a coordinator and all its hospitals in this process over in-memory transports, without a study's server. Hospitals run one at a
// time, always the first that can make progress, so the result does not depend on timing or load. The run can be stopped at any event, and
// a restored coordinator continues with the hospitals that have not contributed.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import type {
  CoordinatorEvent,
  CoordinatorStep,
} from '../../../src-enclave/federation/coordinators/coordinator-step.ts';
import type { AnyCoordinator } from '../../../src-enclave/federation/coordinators/open-coordinator.ts';
import {
  Participant,
  type ParticipantEvent,
  type ParticipantOptions,
  type TrainingResult,
} from '../../../src-enclave/federation/participants/participant.ts';
import { memoryTransport, type MemoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import type { WarningCode } from '../../../src-enclave/common/schemas/results/warning-code.ts';

export type FederationEvent<TrainingEvent> =
  | CoordinatorEvent
  | { readonly kind: 'training'; readonly hospital: string; readonly round: number; readonly event: TrainingEvent }
  | { readonly kind: 'warning'; readonly hospital: string; readonly code: WarningCode; readonly message: string };

type FederationOptions<TrainingEvent> = {
  readonly coordinator: AnyCoordinator;
  /**
   * The hospitals, in the order in which they run. All that the coordinator expects are needed, unless its deadline and quorum allow fewer.
   */
  readonly participants: readonly Omit<ParticipantOptions<TrainingEvent>, 'transport'>[];
  readonly signal?: AbortSignal;
};

type Connection<TrainingEvent> = {
  readonly id: string;
  readonly client: MemoryTransport;
  readonly server: MemoryTransport;
  readonly events: AsyncGenerator<ParticipantEvent<TrainingEvent>, void, void>;
  isWaiting: boolean;
  isOver: boolean;
  contributed: Pick<TrainingResult, 'examples' | 'loss'> | null;
};

/**
 * Runs until the coordinator has finished, and returns the final adapter. At each event `coordinator.snapshot()` is consistent, and
 * together with the trainers' own state it is enough to resume. Anything that the snapshot does not yet reflect, such as `round-completed`
 * after the last contribution, happens again on resuming.
 * @throws Whatever the participants throw, and the signal's reason if aborted.
 */
export async function* runFederation<TrainingEvent>({
  coordinator,
  participants,
  signal,
}: FederationOptions<TrainingEvent>): AsyncGenerator<FederationEvent<TrainingEvent>, NamedTensors, void> {
  // This bounds the queue: between two turns of a hospital, each other hospital contributes at most once and so ends at most one round.
  const queueFrames = 2 * participants.length + 8;
  const connections = participants.map((options): Connection<TrainingEvent> => {
    const { client, server } = memoryTransport(queueFrames);
    const events = withoutResult(new Participant({ ...options, transport: client }).run(signal));
    return { id: options.id, client, server, events, isWaiting: false, isOver: false, contributed: null };
  });
  try {
    while (connections.some(({ isOver }) => !isOver)) {
      const next = connections.find(canMove);
      if (next === undefined) throw new TypeError(`the federation is deadlocked. ${coordinator.status()}`);
      yield* takeTurn(next, connections, coordinator, signal);
    }
    return coordinator.snapshot().adapter;
  } finally {
    for (const { client, events } of connections) {
      client.close();
      await events.return();
    }
  }
}

/** Runs one hospital until it has sent a frame and is waiting, or until it cannot continue without the coordinator's next message. */
async function* takeTurn<TrainingEvent>(
  connection: Connection<TrainingEvent>,
  connections: readonly Connection<TrainingEvent>[],
  coordinator: AnyCoordinator,
  signal: AbortSignal | undefined,
): AsyncGenerator<FederationEvent<TrainingEvent>, void, void> {
  const { id: hospital, client, events } = connection;
  const sentBefore = client.sent().frames;
  while (canMove(connection) && (client.sent().frames === sentBefore || !connection.isWaiting)) {
    signal?.throwIfAborted();
    const next = await events.next();
    connection.isOver = next.done === true;
    connection.isWaiting = next.done !== true && next.value.kind === 'waiting';
    if (next.done !== true && next.value.kind === 'contributed') connection.contributed = next.value;
    for await (const event of serve(connections, coordinator)) yield known(event, connections);
    if (next.done === true) continue;
    const { value } = next;
    // The coordinator's own events cover the other kinds.
    if (value.kind === 'training' || value.kind === 'warning') yield { ...value, hospital };
  }
}

/** Delivers all pending frames to the coordinator, in the order of the hospitals, and sends its responses back. */
async function* serve<TrainingEvent>(
  connections: readonly Connection<TrainingEvent>[],
  coordinator: AnyCoordinator,
): AsyncGenerator<CoordinatorEvent, void, void> {
  const deliver = async ({ frames, events }: CoordinatorStep): Promise<readonly CoordinatorEvent[]> => {
    for (const { to, frame } of frames)
      await expectDefined(
        connections.find(({ id }) => id === to),
        `connection of ${to}`,
      ).server.send(frame);
    return events;
  };
  yield* await deliver(coordinator.tick());
  for (const { id, server } of connections)
    while (server.pendingFrames() > 0) {
      yield* await deliver(coordinator.receive(id, await server.receive()));
      yield* await deliver(coordinator.tick());
    }
}

/**
 * Turns `part-counted` into `contribution-accepted`. Under secure aggregation the coordinator does not know a hospital's example count and
 * loss, so they are taken from the hospital's own event.
 */
function known<TrainingEvent>(
  event: CoordinatorEvent,
  connections: readonly Connection<TrainingEvent>[],
): CoordinatorEvent {
  if (event.kind !== 'part-counted') return event;
  const told = connections.find(({ id }) => id === event.participant)?.contributed;
  return told ? { ...event, kind: 'contribution-accepted', examples: told.examples, loss: told.loss } : event;
}

function canMove<TrainingEvent>({ isOver, isWaiting, client }: Connection<TrainingEvent>): boolean {
  return !isOver && (!isWaiting || client.pendingFrames() > 0);
}

// Drops the generator's result, so that `return()` can be called without a value.
async function* withoutResult<TrainingEvent>(
  run: AsyncGenerator<ParticipantEvent<TrainingEvent>, NamedTensors, void>,
): AsyncGenerator<ParticipantEvent<TrainingEvent>, void, void> {
  yield* run;
}
