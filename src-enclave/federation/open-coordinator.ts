// The coordinator of a study or a simulated run, begun or as it was saved: of rounds or of steps, with a server that sees what each
// hospital sends or learns sums only.

import type { CoordinatorOptions, SteppingPlan } from './coordinator-options.ts';
import type { CoordinatorSnapshot, SavedCoordinator } from './coordinator-snapshot.ts';
import { Coordinator } from './coordinator.ts';
import { MaskedCoordinator } from './masked-coordinator.ts';
import { StepCoordinator } from './step-coordinator.ts';
import type { SteppingCoordinator } from './stepping-coordinator.ts';
import { SumCoordinator } from './sum-coordinator.ts';

/** `memory` is as in a snapshot, shared with the coordinator. */
export type AnyCoordinator = Pick<
  Coordinator,
  'receive' | 'tick' | 'steer' | 'status' | 'awaited' | 'snapshot' | 'state' | 'adapter'
> &
  Pick<CoordinatorSnapshot, 'memory'>;

/** @param stepping Null where hospitals train by themselves. @throws Failure run-invalid for what is damaged. */
export function openCoordinator(
  options: CoordinatorOptions,
  stepping: SteppingPlan | null,
  saved: SavedCoordinator | null,
): AnyCoordinator {
  const { clock, aggregation, contributions } = options;
  if (stepping !== null) {
    const Stepping = aggregation?.secure === true ? MaskedCoordinator : StepCoordinator;
    return saved === null
      ? new Stepping({ ...options, stepping })
      : Stepping.restore<SteppingCoordinator>(saved, { clock, aggregation, stepping });
  }
  if (aggregation?.secure === true)
    return saved === null ? new SumCoordinator(options) : SumCoordinator.restore(saved, { clock, aggregation });
  return saved === null ? new Coordinator(options) : Coordinator.restore(saved, { clock, aggregation, contributions });
}
