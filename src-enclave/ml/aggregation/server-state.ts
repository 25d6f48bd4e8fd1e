// The state that a server optimiser keeps between rounds. It is journalled with the shared adapter, so that a restarted server produces
// bit-identical results.

import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';

export type ServerState = {
  readonly step: number;
  readonly first: NamedTensors;
  /** The second moment: the moving average or the sum of squared updates. Null for FedAvgM. */
  readonly second: NamedTensors | null;
};

export type ServerStep = { readonly adapter: NamedTensors; readonly state: ServerState };

/** Converts the state to tensors that can be stored with the adapter. The step count is omitted, because it follows from the round. */
export function memoryOf({ first, second }: ServerState): NamedTensors {
  const named = (prefix: string, tensors: NamedTensors | null): [string, NamedTensor][] =>
    [...(tensors ?? [])].map(([name, tensor]) => [`${prefix}${name}`, tensor]);
  return new Map([...named('first ', first), ...named('second ', second)]);
}

/** Restores the state from the tensors of `memoryOf`. Returns null if no round has been completed. */
export function stateOf(memory: NamedTensors, step: number): ServerState | null {
  if (step === 0) return null;
  const part = (prefix: string): NamedTensors =>
    new Map(
      [...memory].flatMap(([name, tensor]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), tensor]] : [])),
    );
  const second = part('second ');
  return { step, first: part('first '), second: second.size === 0 ? null : second };
}
