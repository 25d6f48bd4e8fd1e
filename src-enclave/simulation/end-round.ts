// The end of a round, whoever combined it: from here on the run relies on what it led to.

import { expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { adapterHash } from '../federation/adapter-hash.ts';
import type { CoordinatorSnapshot } from '../federation/coordinator-snapshot.ts';
import type { Exchanged, RunEvent } from '../protocol/results/run-events.ts';
import type { RunContext } from '../runs/run-context.ts';

type Round = Extract<RunEvent, { kind: 'round' }>;
type Told = Pick<Round, 'round' | 'hospitals' | 'loss'> & { readonly exchange: readonly Exchanged[] };

/** @param coordinator As it stands after the round; null where it is in another process, which keeps it. */
export async function* endRound(
  context: RunContext,
  { exchange, ...told }: Told,
  adapter: NamedTensors,
  coordinator: CoordinatorSnapshot | null,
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
  // A round with people who were withdrawn meanwhile is refused here. One that is reported stands, whatever happens next.
  await context.record(ended);
  prepared.registered?.roundTrained(round, adapterHash(adapter));
  state.shared = { round, adapter };
  state.coordinator = coordinator;
  state.unfollowedRound = round;
  state.roundSince = context.seconds;
  await context.journal();
  yield ended;
}
