// Holds the steps of a thread's plans. Training has a plan for each shape of batch, and as objects each would take megabytes in every
// thread. The threads therefore share one serialised copy, and each keeps only its most recently used plans as objects.

import { deserialize, serialize } from 'node:v8';
import { expectDefined } from '../../../../common/base/expect.ts';
import type { Plan, Step } from '../plan/steps.ts';

/** The serialised size of the plans that a thread keeps as objects. It suffices for the programs that alternate during text generation. */
const maxDecodedBytes = 3e6;

/** A plan whose steps are a result of `encodeSteps`, so that they reach every thread without being copied. */
export type EncodedPlan = Omit<Plan, 'steps'> & { readonly steps: Uint8Array };

/** Serialises steps into shared memory. */
export function encodeSteps(steps: readonly Step[]): Uint8Array {
  const bytes = serialize(steps);
  const shared = new Uint8Array(new SharedArrayBuffer(bytes.length));
  shared.set(bytes);
  return shared;
}

export class DecodedSteps {
  /** In order of last use. */
  readonly #steps = new Map<Uint8Array, readonly Step[]>();
  #bytes = 0;

  /** @param encoded A result of `encodeSteps`. */
  of(encoded: Uint8Array): readonly Step[] {
    const steps: readonly Step[] = this.#steps.get(encoded) ?? deserialize(encoded);
    this.forget(encoded);
    while (this.#bytes > maxDecodedBytes) this.forget(expectDefined(this.#steps.keys().next().value, 'plan'));
    this.#steps.set(encoded, steps);
    this.#bytes += encoded.length;
    return steps;
  }

  forget(encoded: Uint8Array): void {
    if (this.#steps.delete(encoded)) this.#bytes -= encoded.length;
  }
}
