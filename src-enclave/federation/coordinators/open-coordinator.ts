// Creates or restores the right coordinator for a study: for training in rounds or synchronous training, with or without secure aggregation.

import type { RoundCoordinatorOptions, SteppingPlan } from './coordinator-options.ts';
import type { CoordinatorSnapshot, SavedCoordinator } from './coordinator-snapshot.ts';
import { FedAvgCoordinator } from './fedavg-coordinator.ts';
import { SecureFedSgdCoordinator } from './secure-fedsgd-coordinator.ts';
import { FedSgdCoordinator } from './fedsgd-coordinator.ts';
import type { FedSgdBase } from './fedsgd-base.ts';
import { SecureFedAvgCoordinator } from './secure-fedavg-coordinator.ts';

/** The interface that all coordinators share. `memory` holds the same tensors as in a snapshot, shared with the coordinator. */
export type AnyCoordinator = Pick<
  FedAvgCoordinator,
  'receive' | 'tick' | 'steer' | 'status' | 'awaited' | 'snapshot' | 'state' | 'adapter'
> &
  Pick<CoordinatorSnapshot, 'memory'>;

/**
 * Restores a coordinator from `saved`, or creates a new one if that is null.
 * @param stepping The plan for synchronous training, or null for training in rounds.
 * @throws Failure run-invalid if the saved state is damaged.
 */
export function openCoordinator(
  options: RoundCoordinatorOptions,
  stepping: SteppingPlan | null,
  saved: SavedCoordinator | null,
): AnyCoordinator {
  const { clock, aggregation, contributions, isUnattested, linear, isSplit } = options;
  if (stepping !== null) {
    const Stepping = aggregation?.secure === true ? SecureFedSgdCoordinator : FedSgdCoordinator;
    return saved === null
      ? new Stepping({ ...options, stepping })
      : Stepping.restore<FedSgdBase>(saved, { clock, aggregation, stepping });
  }
  if (aggregation?.secure === true)
    return saved === null
      ? new SecureFedAvgCoordinator(options)
      : SecureFedAvgCoordinator.restore(saved, { clock, aggregation, isUnattested, linear });
  return saved === null
    ? new FedAvgCoordinator(options)
    : FedAvgCoordinator.restore(saved, { clock, aggregation, contributions, linear, isSplit });
}
