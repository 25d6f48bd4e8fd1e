// FedAvgM (Hsu et al., arXiv 1909.06335, section 4.3): v ← β·v + Δ and w ← w + η·v, where Δ is the round's average minus the current
// adapter. Updates in opposite directions cancel out, and consistent ones accumulate.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import type { ServerState, ServerStep } from './server-state.ts';

type MomentumOptions = { readonly rate: number; readonly momentum: number };

/** Takes one server step with momentum. `state` is null in the first round. The arguments are not modified. */
export function momentumStep(
  state: ServerState | null,
  current: NamedTensors,
  average: NamedTensors,
  { rate, momentum }: MomentumOptions,
): ServerStep {
  const [adapter, first] = [new Map<string, NamedTensor>(), new Map<string, NamedTensor>()];
  for (const [name, { shape, values }] of current) {
    const target = expectDefined(average.get(name), name).values;
    const velocity = state?.first.get(name)?.values.slice() ?? new Float32Array(values.length);
    const moved = new Float32Array(values.length);
    for (let index = 0; index < values.length; index++) {
      const value = values[index] ?? 0;
      const speed = momentum * (velocity[index] ?? 0) + ((target[index] ?? 0) - value);
      velocity[index] = speed;
      moved[index] = value + rate * speed;
    }
    adapter.set(name, { shape, values: moved });
    first.set(name, { shape, values: velocity });
  }
  return { adapter, state: { step: (state?.step ?? 0) + 1, first, second: null } };
}
