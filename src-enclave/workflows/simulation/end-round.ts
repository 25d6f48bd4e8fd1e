// Records the end of a round, whichever process aggregated it. From then on the run relies on the round's result.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { CoordinatorSnapshot } from '../../federation/coordinators/coordinator-snapshot.ts';
import type { Exchanged, RunEvent } from '../../common/schemas/results/run-events.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { RunContext } from '../runs/run-context.ts';

type Round = Extract<RunEvent, { kind: 'round' }>;
type RoundSummary = Pick<Round, 'round' | 'hospitals' | 'loss'> & { readonly exchange: readonly Exchanged[] };

/**
 * @param coordinator The coordinator's snapshot after the round. Null if it runs in another process, which stores its own state.
 * @param evaluation What the server measured, if anything.
 */
export async function* endRound(
  context: RunContext,
  { exchange, ...told }: RoundSummary,
  adapter: NamedTensors,
  coordinator: CoordinatorSnapshot | null,
  evaluation: Evaluation | null,
): AsyncGenerator<RunEvent, void, void> {
  const { state, prepared } = context;
  const { round } = told;
  const sumOf = (way: 'bytesUp' | 'bytesDown'): number => exchange.reduce((sum, one) => sum + one[way], 0);
  const { rounds } = expectDefined(prepared.plan.federation, 'federation');
  const ended: Round = {
    kind: 'round',
    rounds,
    ...told,
    seconds: context.seconds - (state.roundSince ?? 0),
    bytesUp: sumOf('bytesUp'),
    bytesDown: sumOf('bytesDown'),
    exchange: [...exchange],
  };
  // Recording fails if the round trained on people who have since been withdrawn. Once recorded, the round is final.
  await context.record(ended);
  prepared.registered?.roundTrained(round, adapterHash(adapter));
  state.shared = { round, adapter };
  state.coordinator = coordinator;
  state.unfollowedRound = round;
  state.serverEvaluation = prepared.usesServerEvaluation ? evaluation : null;
  state.roundSince = context.seconds;
  await context.journal();
  yield ended;
}
