// Runs the rounds of a simulation in this process, with the same coordinator that a server uses.

import { sha256OfJson } from '../../common/base/digest.ts';
import { assertNever, expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { runFederation, type FederationEvent } from '../../federation/local/local-federation.ts';
import type { AnyCoordinator } from '../../federation/coordinators/open-coordinator.ts';
import type { ParticipantOptions } from '../../federation/participants/participant.ts';
import { inOneProcess, summingOf } from '../../federation/participants/secure-participant.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { journalEvery, type RunContext } from '../runs/run-context.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import { journalPace } from '../../ml/training/resumable-training.ts';
import { endRound } from './end-round.ts';
import { runCoordinator } from './run-coordinator.ts';
import type { FollowRound } from './simulation-parts.ts';
import type { CoordinatorEvent } from '../../federation/coordinators/coordinator-step.ts';
import { describeOutlier } from '../../federation/coordinators/outliers.ts';
import { beginsAgain, notLearning } from '../../ml/training/collapse-detection.ts';

type ProblemEvent =
  | Extract<FederationEvent<RunEvent>, { kind: 'warning' }>
  | Extract<CoordinatorEvent, { kind: 'message-refused' | 'contribution-stands-out' | 'begun-again' }>;

/** Converts a problem between the coordinator and the hospitals into a warning event of the run. */
function federationWarning(event: ProblemEvent): Extract<RunEvent, { kind: 'warning' }> {
  switch (event.kind) {
    case 'warning':
      return { kind: 'warning', code: event.code, message: `${event.hospital}: ${event.message}` };
    case 'message-refused': {
      const { code, participant, reason } = event;
      return { kind: 'warning', code, message: `The server rejected a message from ${participant}: ${reason}` };
    }
    case 'contribution-stands-out': {
      const note = { code: event.kind, args: { round: event.round, hospital: event.participant } };
      return { kind: 'warning', code: event.kind, message: describeOutlier(event), note };
    }
    case 'begun-again':
      return { kind: 'warning', code: event.kind, message: `${notLearning(event.steps)} ${beginsAgain}` };
  }
}

type Contribution = Omit<Extract<RunEvent, { kind: 'contribution' }>, 'kind' | 'round'>;

type RoundsOptions = {
  readonly participants: readonly Pick<ParticipantOptions<RunEvent>, 'id' | 'train' | 'linear'>[];
  readonly followRound: FollowRound;
  /** For split training, where the server is the only participant: returns each hospital's contribution to a round. */
  readonly contributionsTo?: (round: number, loss: number, adapter: NamedTensors) => readonly Contribution[];
  /** For split training: returns the server's evaluation of the round that has just ended. */
  readonly lastEvaluation?: () => Evaluation | null;
};

export async function* coordinatedRounds(
  context: RunContext,
  { participants, followRound, contributionsTo, lastEvaluation }: RoundsOptions,
): AsyncGenerator<RunEvent, void, void> {
  const { prepared, state, signal } = context;
  const { plan, definition } = prepared;
  const { aggregation, rounds } = expectDefined(plan.federation, 'federation');
  const ids = participants.map(({ id }) => id);
  if (state.shared?.round === rounds) return;
  const coordinator = runCoordinator(prepared, ids, state);
  const whole = participants.map((participant) => ({
    ...participant,
    isSplit: prepared.recipe.split !== undefined,
    termsHash: sha256OfJson(plan),
    expectedShapes: new Map(definition.layout.entries.map(({ name, shape }) => [name, shape])),
    ...summingOf({ aggregation, hospitals: ids, minimumHospitals: ids.length }, inOneProcess),
  }));
  state.roundSince ??= context.seconds;
  const isDue = journalPace(journalEvery);
  for await (const event of runFederation<RunEvent>({ coordinator, participants: whole, signal })) {
    if (event.kind !== 'round-completed') {
      if (event.kind === 'contribution-accepted' && contributionsTo !== undefined) continue;
      yield* handleEvent(context, event, coordinator, isDue);
      continue;
    }
    const { round, loss, adapter, exchange } = event;
    const contributions = contributionsTo?.(round, loss, adapter);
    for (const contribution of contributions ?? [])
      yield* context.emit({ kind: 'contribution', round, ...contribution });
    const told = {
      round,
      hospitals: contributions?.length ?? event.hospitals,
      loss,
      exchange: (
        contributions ?? exchange.map(({ participant, ...bytes }) => ({ ...bytes, hospital: participant }))
      ).map(({ hospital, bytesUp, bytesDown }) => ({ hospital, bytesUp, bytesDown })),
    };
    yield* endRound(context, told, adapter, coordinator.snapshot(), lastEvaluation?.() ?? null);
    yield* followRound(adapter, round);
    state.roundSince = context.seconds;
  }
}

async function journalWithinRound(context: RunContext, coordinator: AnyCoordinator): Promise<void> {
  const { state } = context;
  state.coordinator = coordinator.snapshot();
  // The linear stage may have replaced the adapter that the round began with.
  state.shared &&= { ...state.shared, adapter: coordinator.adapter };
  await context.journal();
}

async function* handleEvent(
  context: RunContext,
  event: Exclude<FederationEvent<RunEvent>, { kind: 'round-completed' }>,
  coordinator: AnyCoordinator,
  isDue: (step: number) => boolean,
): AsyncGenerator<RunEvent, void, void> {
  switch (event.kind) {
    case 'training':
      return yield event.event;
    case 'step-completed':
      if (!isDue(event.step) || event.step === event.steps) return;
      await journalWithinRound(context, coordinator);
      return await context.pausePoint();
    case 'contribution-accepted': {
      const { round, participant: hospital, examples, loss, bytesUp, bytesDown } = event;
      yield* context.emit({ kind: 'contribution', round, hospital, examples, loss, bytesUp, bytesDown });
      // In synchronous training, contributions are reported at the end of the round and journalled with it.
      if (coordinator.state.stepping !== undefined) return;
      // Secure aggregation can complete the round at once, and the round's own entry then follows.
      if (coordinator.state.round > round) return;
      return await journalWithinRound(context, coordinator);
    }
    case 'warning':
    case 'message-refused':
    case 'contribution-stands-out':
    case 'begun-again':
      return yield* context.emit(federationWarning(event));
    case 'round-started':
    case 'part-counted':
    case 'sum-given-up':
    case 'linear-stage-abandoned':
    case 'participant-left':
      return;
    default:
      return assertNever(event);
  }
}
