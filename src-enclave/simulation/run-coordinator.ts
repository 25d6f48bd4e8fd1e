// The coordinator of a simulation in one process: the one that a server would run, begun or as the run's journal has it.

import { systemClock as clock } from '../base/clock.ts';
import { sha256OfJson } from '../base/digest.ts';
import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import { splitParameters } from '../engine/parameter-layout.ts';
import { openCoordinator, type AnyCoordinator } from '../federation/open-coordinator.ts';
import type { PreparedRun } from '../runs/prepare-run.ts';
import type { RunState } from '../runs/folder/run-state.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import { coordinatorPlan } from '../server/stepping-plan.ts';

type Planned = Pick<PreparedRun, 'plan' | 'recipe' | 'definition' | 'initial'>;

/**
 * @param participants Everybody who trains.
 * @throws Failure run-invalid for a damaged snapshot, and where rounds had a server of their own that remembers more than their adapter.
 */
export function runCoordinator(
  prepared: Planned,
  participants: readonly string[],
  { shared, coordinator: saved }: Pick<RunState, 'shared' | 'coordinator'>,
): AnyCoordinator {
  const { plan, recipe, definition, initial } = prepared;
  const { rounds, aggregation } = expectDefined(plan.federation, 'federation');
  const rule = aggregation === 'fedavg' ? undefined : aggregation;
  const stepping = coordinatorPlan(recipe, tensorRates(definition, recipe));
  const completed = shared?.round ?? 0;
  const hasMemory = stepping !== null || rule?.server !== undefined || rule?.secure || rule?.adjustsLosses;
  if (saved === null && completed > 0 && hasMemory)
    throw new Failure(
      'run-invalid',
      'Hospitals of this run have processes. Continue it with cloister simulate --resume.',
    );
  const options = {
    participants,
    rounds,
    completed,
    quorum: participants.length,
    planHash: sha256OfJson(plan),
    initialAdapter: shared?.adapter ?? splitParameters(definition.layout, initial),
    deadlineMs: null,
    clock,
    aggregation: rule,
  };
  // Where a server trains behind a cut, runs of earlier versions name the hospitals instead of it.
  const state = saved && { ...saved.state, participants: participants.toSorted(), quorum: participants.length };
  return openCoordinator(options, stepping, saved && state && { ...saved, state });
}
