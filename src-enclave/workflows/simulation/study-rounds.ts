// Runs the rounds of a simulation as a study, and turns the hospitals' events into the run's own. Each event is written to the run's
// folder before anything else sees it.

import { toHex } from '../../security/attestation/bytes.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { sumBy } from '../../common/base/sums.ts';
import { EngineLender } from '../../ml/engine/remote/engine-lender.ts';
import type { Exchanged, RunEvent } from '../../common/schemas/results/run-events.ts';
import { simulatedMeasurement } from '../../federation/server/evidence/simulated.ts';
import { executorToLend } from '../../ml/training/activations/activation-cache.ts';
import { withVectors } from '../../ml/training/activations/shared-activations.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { FaultSchedule } from './faults.ts';
import type { Placement } from './placement.ts';
import { placeOf, ProcessFederation, type AlreadyReported, type CompletedRound } from './process-federation.ts';
import { OrderedTurns } from './ordered-turns.ts';
import type { RunRounds } from './simulation-parts.ts';
import { accountingParty } from '../runs/plan/plan-dp-sgd.ts';
import { openSimulatedStudy, type SimulatedStudy } from './simulated-study.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import { summedStageOf } from '../../common/schemas/study/study.ts';
import { RunContext } from '../runs/run-context.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';

/** The name under which this process queues with the virtual hospitals for compute time, to evaluate the shared adapter. */
const ownTurn = 'this computer';

type Setup = { readonly placement: Placement; readonly schedule: FaultSchedule | null };

/** The first call writes the terms, whose hash is every virtual hospital's approval. */
export const studyOfRun = async ({ folder, prepared }: RunContext, options: SimulateOptions): Promise<SimulatedStudy> =>
  await openSimulatedStudy(folder.path, prepared, options, toHex(simulatedMeasurement()));

export async function* studyRounds(
  setup: Setup,
  ...[context, options, followRound]: Parameters<RunRounds>
): ReturnType<RunRounds> {
  const study = await studyOfRun(context, options);
  if (study.terms.channel !== options.channel)
    yield* context.emit({
      kind: 'status',
      message: 'One-time pads are off: the disk has too little space for pad books.',
    });
  // A run that was killed has left its books behind.
  await study.pads?.remove();
  try {
    yield* remainingRounds(study, setup, context, options, followRound);
  } finally {
    await study.pads?.remove();
  }
}

async function* remainingRounds(
  study: SimulatedStudy,
  { placement, schedule }: Setup,
  ...[context, options, followRound]: Parameters<RunRounds>
): ReturnType<RunRounds> {
  const { prepared, state, signal, folder } = context;
  const hospitals = [...expectDefined(prepared.hospitals, 'hospitals').keys()];
  const turns = new OrderedTurns([ownTurn, ...hospitals]);
  if (expectDefined(state.shared, 'shared adapter').round < options.rounds) {
    const { registered } = prepared;
    const data = registered && {
      grantTo: async (publicKey: string) => await registered.grantTo(publicKey),
      expectPermitted: async (learning: PrivacySpend | null) => {
        const spent = learning && { ...learning, ...accountingParty(prepared.plan, learning.party) };
        // If the run uses differential privacy and the request names no DP-SGD steps, only the permission to use the dataset is checked and
        // no budget is charged.
        await context.permit(spent ?? (prepared.plan.privacy ? undefined : null));
      },
    };
    const { frozenLayers } = study.terms.recipe;
    const { frozen, texts } = prepared;
    const lent = executorToLend(prepared.session, prepared.executor, frozenLayers, Object.values(texts));
    const sharesVectors = frozen !== null && summedStageOf(study.terms) !== undefined;
    const engine = new EngineLender(
      sharesVectors ? withVectors(lent, frozen, [...texts.train, ...texts.validation]) : lent,
    );
    const awaitsEvaluation = prepared.usesServerEvaluation;
    const federation = new ProcessFederation({
      study,
      placement,
      signal,
      turns,
      hooks: schedule,
      data,
      engine,
      awaitsEvaluation,
    });
    state.roundSince ??= context.seconds;
    const events = await folder.events();
    let contributed = events.slice(events.findLastIndex(({ kind }) => kind === 'round') + 1).filter(isContribution);
    for await (const event of federation.run(alreadyReported(events))) {
      // The server is about to load its layers, and this process needs none until the test.
      if (awaitsEvaluation && federation.hasAllStates) await prepared.releaseEngine();
      if (event.kind !== 'round-completed') {
        yield* event.kind === 'states' ? context.progress(event) : context.emit(event);
        if (isContribution(event)) {
          contributed.push(event);
          await context.journal();
        }
        continue;
      }
      const exchange = event.exchange.map((rest) => addExchange(rest, contributed));
      contributed = [];
      yield* endRound(context, { ...event, exchange }, options.rounds);
      const endTurn = await turns.of(ownTurn).take();
      try {
        yield* followRound(event.adapter, event.event.round);
      } finally {
        endTurn();
      }
    }
    if (options.demo || options.secureAggregation || study.pads !== null)
      for await (const line of federation.protections.lines(study.pads))
        yield* context.emit({ kind: 'status', ...line });
    yield* schedule?.conclusions(context, federation) ?? [];
  }
}

/** Records the end of a round. From then on the run relies on the round's result. */
async function* endRound(
  context: RunContext,
  { event: { round, hospitals, loss }, adapter, exchange, evaluation }: CompletedRound,
  rounds: number,
): AsyncGenerator<RunEvent, void, void> {
  const { state, prepared } = context;
  const ended: RunEvent = {
    kind: 'round',
    rounds,
    round,
    hospitals,
    loss,
    seconds: context.seconds - (state.roundSince ?? 0),
    bytesUp: sumBy(exchange, ({ bytesUp }) => bytesUp),
    bytesDown: sumBy(exchange, ({ bytesDown }) => bytesDown),
    exchange: [...exchange],
  };
  // Recording fails if the round trained on people who have since been withdrawn. Once recorded, the round is final.
  await context.record(ended);
  prepared.registered?.roundTrained(round, adapterHash(adapter));
  state.shared = { round, adapter };
  state.unfollowedRound = round;
  state.serverEvaluation = prepared.usesServerEvaluation ? evaluation : null;
  state.roundSince = context.seconds;
  await context.journal();
  yield ended;
}

type Contribution = Extract<RunEvent, { kind: 'contribution' }>;
const isContribution = (event: RunEvent): event is Contribution => event.kind === 'contribution';

/** Adds up a hospital's traffic in a round. @param rest The bytes that it exchanged after its contribution was reported. */
function addExchange(rest: Exchanged, contributed: readonly Contribution[]): Exchanged {
  const told = contributed.find(({ hospital }) => hospital === rest.hospital);
  if (told === undefined) return rest;
  return { ...rest, bytesUp: told.bytesUp + rest.bytesUp, bytesDown: told.bytesDown + rest.bytesDown };
}

/** Works out from the events in the run's folder what was already reported before the run was stopped. */
function alreadyReported(events: readonly RunEvent[]): AlreadyReported {
  const steps = new Map<string, number>();
  const evaluations = new Set<string>();
  const contributions = new Set<string>();
  const restarts = new Set<string>();
  let rounds = 0;
  for (const event of events) {
    if (event.kind === 'round') rounds = event.round;
    if (event.kind === 'contribution') contributions.add(placeOf(event.round, event.hospital));
    if (event.kind === 'warning' && event.code === 'begun-again') restarts.add(event.message);
    if (!('setting' in event) || event.setting !== 'federated' || event.hospital === null || event.round === null)
      continue;
    const place = placeOf(event.round, event.hospital);
    if (event.kind === 'step') steps.set(place, event.step);
    else evaluations.add(place);
  }
  return { steps, evaluations, contributions, restarts, rounds };
}
