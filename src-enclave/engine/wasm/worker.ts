// The thread that owns the machine of a WebAssembly executor. With it ends all memory that weights and steps took.

import { parentPort, workerData } from 'node:worker_threads';
import { expectDefined } from '../../base/expect.ts';
import { asError } from '../../base/failure.ts';
import type { Shape } from '../../tensor/operation.ts';
import type { Question, Reply } from '../engine-thread.ts';
import type { RunInputs } from '../executor.ts';
import { leaveRuntime } from '../runtime-thread.ts';
import { ownBuffersOf, pack, packingOf, type FrozenMatrix } from './pack-matrix.ts';
import { matrixBytesOf, type HeldMatrix } from './packed-matrix.ts';
import type { Plan } from './plan/steps.ts';
import { Machine } from './run/machine.ts';

export type WasmRequest =
  | { readonly kind: 'floats'; readonly name: string; readonly values: Float32Array }
  | { readonly kind: 'matrix'; readonly name: string; readonly shape: Shape; readonly matrix: FrozenMatrix }
  | { readonly kind: 'load'; readonly id: number; readonly plan: Plan }
  | { readonly kind: 'release'; readonly id: number }
  | {
      readonly kind: 'run';
      readonly id: number;
      readonly given: RunInputs;
      /** Over shared memory, where each output is written; null for one that is to come back as the answer. */
      readonly targets: readonly (Float32Array | null)[];
      /** Over shared memory: the results after these, one behind the other. */
      readonly gradients: Float32Array;
    };
export type WasmAnswer = { readonly outputs?: readonly (Float32Array | null)[]; readonly held?: HeldMatrix };
export type WasmOptions = {
  readonly threads: number;
  /** Less than there can be: for tests. */ readonly bankBytes?: number | undefined;
};

declare global {
  interface ArrayBuffer {
    transfer(length?: number): ArrayBuffer;
  }
}

// WebAssembly can be ended wherever it is.
leaveRuntime();
const { threads, bankBytes }: WasmOptions = workerData;
const port = expectDefined(parentPort, 'parent port');
// Nothing listens yet. Without a timer the thread's event loop would be empty while V8 compiles, and it may never be woken.
const awake = setInterval(() => {}, 100);
const machine = await Machine.open(threads).finally(() => clearInterval(awake));

function run({ id, given, targets, gradients }: Extract<WasmRequest, { kind: 'run' }>): WasmAnswer {
  const results = machine.run(id, given);
  let offset = 0;
  for (const values of results.slice(targets.length)) {
    gradients.set(values, offset);
    offset += values.length;
  }
  const outputs = targets.map((target, index) => {
    const values = expectDefined(results[index], 'result');
    target?.set(values);
    return target ? null : values.slice();
  });
  return { outputs };
}

function answer(request: WasmRequest): WasmAnswer {
  switch (request.kind) {
    case 'run':
      return run(request);
    case 'floats':
      machine.keepFloats(request.name, 'floats', request.values.length).set(request.values);
      break;
    case 'matrix': {
      const {
        name,
        matrix,
        shape: [rows = 0, columns = 0],
      } = request;
      const packed = { packing: packingOf(matrix), rows, columns };
      const { bank, words } = machine.keepMatrix(name, matrixBytesOf(packed), bankBytes);
      pack(matrix, packed, words, machine.keepFloats(name, 'scales', rows));
      // Else it would wait for a collection, beside the next matrix.
      for (const buffer of ownBuffersOf(matrix)) buffer.transfer(0);
      return { held: { ...packed, bank } };
    }
    case 'load':
      machine.load(request.id, request.plan);
      break;
    case 'release':
      machine.release(request.id);
  }
  return {};
}

// A request that cannot be read would be waited for without end.
port.on('messageerror', (error) => {
  throw error;
});
port.on('message', ({ id, request }: Question<WasmRequest>) => {
  try {
    port.postMessage({ id, answer: answer(request) } satisfies Reply<WasmAnswer>);
  } catch (error) {
    port.postMessage({ id, error: asError(error).message } satisfies Reply<WasmAnswer>);
  }
});
