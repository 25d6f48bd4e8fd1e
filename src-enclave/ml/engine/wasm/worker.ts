// The worker thread that owns a WebAssembly executor's machine. Ending the thread frees all memory used for weights and computation.

import { parentPort, workerData } from 'node:worker_threads';
import { expectDefined } from '../../../common/base/expect.ts';
import { asError } from '../../../common/base/failure.ts';
import type { Shape } from '../../tensor/operation.ts';
import { copyBytes, releaseEarlierParameters } from '../bulk-memory.ts';
import type { ThreadRequest, Reply } from '../engine-thread.ts';
import type { RunInputs } from '../executor.ts';
import { leaveRuntime } from '../runtime-thread.ts';
import { Int16Packer } from './int16-rows.ts';
import { ownBuffersOf, packQuantised, packingOf, type FrozenMatrix } from './pack-matrix.ts';
import { matrixBytesOf, type BankedMatrix } from './packed-matrix.ts';
import { Machine } from './run/machine.ts';
import type { EncodedPlan } from './run/stored-plans.ts';
import { collectGarbage } from '../../../common/base/collect-garbage.ts';

export type WasmRequest =
  | { readonly kind: 'floats'; readonly name: string; readonly values: Float32Array }
  | { readonly kind: 'matrix'; readonly name: string; readonly shape: Shape; readonly matrix: FrozenMatrix }
  | { readonly kind: 'load'; readonly id: number; readonly plan: EncodedPlan }
  | { readonly kind: 'collect' }
  | { readonly kind: 'release'; readonly id: number }
  | {
      readonly kind: 'run';
      readonly id: number;
      readonly given: RunInputs;
      /** The shared-memory array to write each output into, or null to return that output in the reply. */
      readonly targets: readonly (Float32Array | null)[];
      /** The shared-memory array that receives the remaining results (the gradients), concatenated. */
      readonly gradients: Float32Array;
    };
export type WasmAnswer = {
  readonly outputs?: readonly (Float32Array | null)[];
  readonly held?: BankedMatrix;
};
export type WasmOptions = {
  readonly threads: number;
  /** A smaller bank size, for tests. */ readonly bankBytes?: number | undefined;
};

declare global {
  interface ArrayBuffer {
    transfer(length?: number): ArrayBuffer;
  }
}

// Unlike ONNX Runtime, WebAssembly can safely be terminated at any point.
leaveRuntime();
const { threads, bankBytes }: WasmOptions = workerData;
const port = expectDefined(parentPort, 'parent port');
// There is no listener yet. Without a timer, the event loop would be empty while V8 compiles, and the thread might never wake up.
const awake = setInterval(() => {}, 100);
const machine = await Machine.open(threads).finally(() => clearInterval(awake));
const packer = new Int16Packer(machine.assemble);

function run({ id, given, targets, gradients }: Extract<WasmRequest, { kind: 'run' }>): WasmAnswer {
  releaseEarlierParameters(given.parameters);
  const results = machine.run(id, given);
  let offset = 0;
  for (const values of results.slice(targets.length)) {
    copyBytes(values, gradients.subarray(offset));
    offset += values.length;
  }
  const outputs = targets.map((target, index) => {
    const values = expectDefined(results[index], 'result');
    if (target) copyBytes(values, target);
    return target ? null : values.slice();
  });
  return { outputs };
}

function handleRequest(request: WasmRequest): WasmAnswer {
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
      const scales = machine.keepFloats(name, 'scales', rows);
      if ('floats' in matrix) packer.pack(matrix.floats, packed, words, scales);
      else packQuantised(matrix, packed, words, scales);
      // Free the source now. Otherwise it would stay in memory alongside the next matrix until garbage collection.
      for (const buffer of ownBuffersOf(matrix)) buffer.transfer(0);
      return { held: { ...packed, bank } };
    }
    case 'collect':
      collectGarbage();
      break;
    case 'load':
      machine.load(request.id, request.plan);
      break;
    case 'release':
      machine.release(request.id);
  }
  return {};
}

// Fail loudly, or the sender of an unreadable request would wait for ever.
port.on('messageerror', (error) => {
  throw error;
});
port.on('message', ({ id, request }: ThreadRequest<WasmRequest>) => {
  try {
    const answer = handleRequest(request);
    port.postMessage({ id, answer } satisfies Reply<WasmAnswer>);
  } catch (error) {
    port.postMessage({ id, error: asError(error).message } satisfies Reply<WasmAnswer>);
  }
});
