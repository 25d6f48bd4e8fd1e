// Sends frozen weights to the WebAssembly executor's thread, each at its first use. The next matrix is read while that thread packs the
// previous one. Two buffers take turns, because the page faults of a new buffer for each matrix would take longer than reading it.
// They are shared, because V8 runs a full garbage collection whenever a large buffer is transferred back.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Shape } from '../../tensor/operation.ts';
import { sharedFloats } from '../parameter-layout.ts';
import type { EngineThread } from '../engine-thread.ts';
import type { WeightSource } from '../executor.ts';
import { ownBuffersOf, type FrozenMatrix } from './pack-matrix.ts';
import type { BankedMatrix } from './packed-matrix.ts';
import type { Source } from './plan/values.ts';
import type { WasmAnswer, WasmRequest } from './worker.ts';
import { collectGarbage } from '../../../common/base/collect-garbage.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';

const largeMatrixValues = 2 ** 23;

export class WeightLoader {
  /** The matrices that the thread holds, by name. */
  readonly matrices = new Map<string, BankedMatrix>();
  readonly #floats = new Set<string>();
  readonly #weights: WeightSource;
  readonly #thread: EngineThread<WasmRequest, WasmAnswer>;

  constructor(weights: WeightSource, thread: EngineThread<WasmRequest, WasmAnswer>) {
    this.#weights = weights;
    this.#thread = thread;
  }

  /** Sends those of a program's weights that the thread lacks. Calls must not overlap. */
  async load(given: readonly { readonly source: Source; readonly shape: Shape }[]): Promise<void> {
    const missing = new Map<string, Shape>();
    for (const { source, shape } of given) {
      if (source.kind !== 'weight') continue;
      if (source.part === 'floats') await this.#sendFloats(source.name);
      // Scales are sent together with their integers.
      else if (source.part === 'integers' && !this.matrices.has(source.name)) missing.set(source.name, shape);
    }
    const queue = missing.entries();
    const outcomes = await Promise.allSettled([this.#sendMatrices(queue), this.#sendMatrices(queue)]);
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    if ([...missing.values()].every((shape) => elementCount(shape) < largeMatrixValues)) return;
    // Shared memory is freed only when both threads have collected their views of it.
    await this.#thread.ask({ kind: 'collect' });
    collectGarbage();
  }

  #read(name: string, reused?: Float32Array): Float32Array {
    return this.#weights.readOwn?.(name, reused) ?? this.#weights.read(name).slice();
  }

  async #sendFloats(name: string): Promise<void> {
    if (this.#floats.has(name)) return;
    await this.#thread.ask({ kind: 'floats', name, values: this.#read(name) });
    this.#floats.add(name);
  }

  /** Sends matrices from a shared queue until it is empty. */
  async #sendMatrices(queue: Iterable<readonly [string, Shape]>): Promise<void> {
    let reused: Float32Array = new Float32Array();
    const bufferFor = (length: number): Float32Array =>
      (reused = reused.length < length ? sharedFloats(length) : reused);
    for (const [name, shape] of queue) {
      const matrix: FrozenMatrix = this.#weights.groups?.(name) ??
        this.#weights.int8Rows(name) ?? { floats: this.#read(name, bufferFor(elementCount(shape))) };
      const answer = await this.#thread.ask({ kind: 'matrix', name, shape, matrix }, undefined, ownBuffersOf(matrix));
      this.matrices.set(name, expectDefined(answer.held, name));
    }
  }
}
