// The interface through which a coordinator stores the hospitals' contributions: in memory, or on disk if there are many.

import type { NamedTensors } from '../../common/base/named-tensors.ts';

/**
 * Stores the contributions of the current round. `set` returns once the contribution is as durable as the caller needs. `clear` is called
 * when the round completes, before the caller has persisted that completion.
 */
export type ContributionStore = Pick<Map<string, NamedTensors>, 'get' | 'has' | 'clear' | 'size' | 'delete'> & {
  set(participant: string, tensors: NamedTensors): void;
};
