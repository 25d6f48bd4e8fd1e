// Creates the coordinator of an in-process simulation, or restores it from the run's journal. It is the same one that a server runs.

import { systemClock as clock } from '../../common/base/clock.ts';
import { sha256OfJson } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { splitParameters } from '../../ml/engine/parameter-layout.ts';
import { openCoordinator, type AnyCoordinator } from '../../federation/coordinators/open-coordinator.ts';
import type { PreparedRun } from '../runs/prepare/prepared-run.ts';
import type { RunState } from '../runs/folder/run-state.ts';
import { tensorRates } from '../../ml/training/optimizer/tensor-rates.ts';
import { coordinatorPlan, linearPlanOf } from '../../federation/server/stepping-plan.ts';
import { keptRoundIn } from '../../ml/training/linear/published-model.ts';

type Planned = Pick<PreparedRun, 'plan' | 'recipe' | 'definition' | 'initial'>;

/**
 * @param participants The ids of all parties that train.
 * @throws Failure run-invalid if the snapshot is damaged, or if earlier rounds ran on a separate server that holds state besides the
 * adapter.
 */
export function runCoordinator(
  prepared: Planned,
  participants: readonly string[],
  { shared, coordinator: saved }: Pick<RunState, 'shared' | 'coordinator'>,
): AnyCoordinator {
  const { plan, recipe, definition, initial } = prepared;
  const { rounds, aggregation } = expectDefined(plan.federation, 'federation');
  const rule = aggregation === 'fedavg' ? undefined : aggregation;
  const untrained = splitParameters(definition.layout, initial);
  const stepping = coordinatorPlan(recipe, tensorRates(definition, recipe), untrained);
  const linear = linearPlanOf(recipe, untrained);
  const completed = shared?.round ?? 0;
  const hasValidationSums = recipe.keepsBestRound && !recipe.split;
  // The average that training continues from is only on the server if an earlier round was published.
  const isEarlierKept = hasValidationSums && shared !== null && keptRoundIn(shared.adapter) !== undefined;
  const hasMemory =
    isEarlierKept ||
    stepping !== null ||
    linear !== undefined ||
    rule?.server !== undefined ||
    rule?.secure ||
    rule?.adjustsLosses;
  if (saved === null && completed > 0 && hasMemory) throw failureFor('run-invalid', 'processesUnavailable');
  const options = {
    participants,
    rounds,
    completed,
    hasValidationSums,
    isSplit: recipe.split !== undefined,
    quorum: participants.length,
    planHash: sha256OfJson(plan),
    // Each access to an attached delta would read its file.
    initialAdapter: new Map([...(shared?.adapter ?? untrained)].map(([name, tensor]) => [name, { ...tensor }])),
    deadlineMs: null,
    clock,
    aggregation: rule,
    linear,
  };
  // In split training, runs of earlier releases list the hospitals as participants instead of the server.
  const state = saved && { ...saved.state, participants: participants.toSorted(), quorum: participants.length };
  return openCoordinator(options, stepping, saved && state && { ...saved, state });
}
