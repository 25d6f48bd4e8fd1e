// The worker thread that blocks in ONNX Runtime. It owns the sessions and handles one request at a time. It knows nothing about models,
// data or files, except for the weight folder that the runtime memory-maps.

import { createHash } from 'node:crypto';
import { parentPort, workerData } from 'node:worker_threads';
import { InferenceSession, Tensor } from 'onnxruntime-node';
import { expectDefined } from '../../../common/base/expect.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import { releaseEarlierParameters } from '../bulk-memory.ts';
import { dropoutDraws } from '../dropout.ts';
import type { ThreadRequest, Reply } from '../engine-thread.ts';
import { inRuntime, leaveRuntime } from '../runtime-thread.ts';
import type { LeafInput } from './emitted-program.ts';
import { findMaxQuantisedValue } from './largest-step.ts';
import { executionProvidersOf, type WorkerAnswer, type WorkerOptions, type WorkerRequest } from './messages.ts';

type CompileRequest = Extract<WorkerRequest, { kind: 'compile' }>;
type RunRequest = Extract<WorkerRequest, { kind: 'run' }>;
/** A session shared by all programs that compile to the same model. `session` is null while it is closed for being idle. */
type SharedSession = {
  readonly key: string;
  readonly request: CompileRequest;
  session: InferenceSession | null;
  programs: number;
  /** The time of last use, in milliseconds. */
  usedAt: number;
};
type LoadedProgram = { readonly request: CompileRequest; readonly shared: SharedSession };

// The options are not validated: they come only from ./onnx-executor.ts, and a schema library would take longer to load than the rest of
// this thread.
const options: WorkerOptions = workerData;
const port = expectDefined(parentPort, 'parent port');
const weights = new Map<string, Float32Array | Int8Array | Uint8Array>();
const programs = new Map<number, LoadedProgram>();
const sessions = new Map<string, SharedSession>();
/** False if Node-API rejects arrays backed by shared memory (before Node 24.9). Arrays are then copied for the runtime. */
let acceptsShared = true;
let gradientBuffer = memory(0);

function memory(bytes: number): ArrayBuffer | SharedArrayBuffer {
  return acceptsShared ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes);
}

type Numbers = Float32Array | Int32Array | Int8Array | Uint8Array;
function forLibrary<Values extends Numbers>(values: Values): Values;
function forLibrary(values: Numbers): Numbers {
  return acceptsShared || values.buffer instanceof ArrayBuffer ? values : values.slice();
}

/** Stops passing shared memory to the runtime. The weights are copied once here, rather than on every run. */
function stopSharing(): void {
  acceptsShared = false;
  gradientBuffer = memory(gradientBuffer.byteLength);
  for (const [name, values] of weights) weights.set(name, forLibrary(values));
}

async function compile(request: CompileRequest): Promise<WorkerAnswer> {
  const { model, weightFolder, constantWeights, memory: setting } = request;
  const key = createHash('sha256')
    .update(model)
    .update(JSON.stringify([weightFolder, constantWeights, setting]))
    .digest('hex');
  const shared = sessions.get(key) ?? { key, request, session: await createSession(request), programs: 0, usedAt: 0 };
  shared.usedAt = performance.now();
  sessions.set(key, shared);
  shared.programs++;
  programs.set(request.program, { request, shared });
  if (request.gradientLength * 4 > gradientBuffer.byteLength) gradientBuffer = memory(request.gradientLength * 4);
  return { kind: 'done' };
}

async function release(program: number): Promise<void> {
  const shared = programs.get(program)?.shared;
  programs.delete(program);
  if (shared === undefined || --shared.programs > 0) return;
  sessions.delete(shared.key);
  await shared.session?.release();
}

/** Closes idle sessions to free their memory, e.g. the evaluation session during training, or a hospital's while it waits for others. */
async function closeIdleSessions(): Promise<void> {
  const before = performance.now() - options.sleepAfterMs;
  const last = Math.max(...[...sessions.values()].map(({ usedAt }) => usedAt));
  for (const shared of sessions.values()) {
    // On a GPU each session has its own copy of the weights. Only the most recently used one stays open.
    const stays = options.provider === 'cpu' ? shared.request.memory === 'low' : shared.usedAt === last;
    if (stays || shared.usedAt > before) continue;
    await shared.session?.release();
    shared.session = null;
  }
}

async function createSession(request: CompileRequest): Promise<InferenceSession> {
  const externalData = request.constantWeights.map((path) => {
    const { buffer, byteOffset, byteLength } = expectDefined(weights.get(path), `weight ${path}`);
    return { path, data: new Uint8Array(buffer, byteOffset, byteLength) };
  });
  return await InferenceSession.create(request.model, {
    executionProviders: executionProvidersOf(options.provider),
    intraOpNumThreads: options.threads,
    interOpNumThreads: 1,
    executionMode: 'sequential',
    graphOptimizationLevel: 'disabled',
    enableCpuMemArena: request.memory !== 'low',
    // Memory patterns would allocate one block for each batch size.
    enableMemPattern: false,
    logSeverityLevel: 3,
    ...(externalData.length > 0 ? { externalData } : {}),
    extra: {
      session: {
        // Spinning threads slow down the one that is working, because two virtual cores are often one physical core.
        intra_op: { allow_spinning: '0' },
        use_device_allocator_for_initializers: '1',
        disable_prepacking: request.memory === 'speed' ? '0' : '1',
        ...(request.weightFolder === null
          ? {}
          : { model_external_initializers_file_folder_path: request.weightFolder }),
      },
    },
  });
}

type Values = Numbers | BigInt64Array;
function leafValues(leaf: LeafInput, request: RunRequest, program: CompileRequest): Values {
  switch (leaf.kind) {
    case 'input':
      return expectDefined(request.inputs.get(leaf.name), `input ${leaf.name}`);
    case 'weight':
      return expectDefined(weights.get(leaf.name), `weight ${leaf.name}`);
    case 'constant':
      return leaf.values;
    case 'dropoutDraws':
      return dropoutDraws(elementCount(leaf.shape), request.dropout, leaf.site);
    case 'parameter': {
      const { offset, length } = expectDefined(program.parameters[leaf.name], `parameter ${leaf.name}`);
      return request.parameters.subarray(offset, offset + length);
    }
  }
}

function tensorOf(values: Values, shape: readonly number[]): Tensor {
  if (values instanceof BigInt64Array) return new Tensor('int64', values, shape);
  const given = forLibrary(values);
  if (given instanceof Uint8Array) return new Tensor('uint8', given, shape);
  if (given instanceof Int8Array) return new Tensor('int8', given, shape);
  return given instanceof Float32Array ? new Tensor('float32', given, shape) : new Tensor('int32', given, shape);
}

async function run(request: RunRequest): Promise<WorkerAnswer> {
  const { request: program, shared } = expectDefined(programs.get(request.program), `program ${request.program}`);
  releaseEarlierParameters(request.parameters);
  const feeds: Record<string, Tensor> = {};
  for (const leaf of program.leaves) {
    feeds[leaf.onnxName] = tensorOf(leafValues(leaf, request, program), leaf.shape);
  }
  const outputs = new Map<string, Float32Array>();
  const fetches: Record<string, Tensor> = {};
  for (const { name, onnxName, shape } of program.outputs) {
    const target = request.targets?.get(name);
    const values = (acceptsShared ? target : null) ?? new Float32Array(memory(elementCount(shape) * 4));
    outputs.set(name, values);
    fetches[onnxName] = new Tensor('float32', values, [...shape]);
  }
  for (const { onnxName, shape, offset, length } of program.gradients) {
    fetches[onnxName] = new Tensor('float32', new Float32Array(gradientBuffer, offset * 4, length), [...shape]);
  }
  shared.session ??= await createSession(shared.request);
  await shared.session.run(feeds, fetches);
  shared.usedAt = performance.now();
  if (!acceptsShared) for (const [name, target] of request.targets ?? []) target.set(outputs.get(name) ?? []);
  return { kind: 'ran', outputs, gradients: new Float32Array(gradientBuffer, 0, program.gradientLength) };
}

async function handleRequest(request: WorkerRequest): Promise<WorkerAnswer> {
  switch (request.kind) {
    case 'weight':
      weights.set(request.name, forLibrary(request.values));
      return { kind: 'done' };
    case 'compile':
      return await compile(request);
    case 'run':
      return await run(request);
    case 'release':
      await release(request.program);
      return { kind: 'done' };
    case 'largest-step':
      return { kind: 'largest-step', step: await findMaxQuantisedValue() };
  }
}

/** Handles a request. The first time that the runtime rejects shared memory, it retries with unshared copies. */
async function handleWithCopyFallback(request: WorkerRequest): Promise<WorkerAnswer> {
  try {
    return await handleRequest(request);
  } catch (error) {
    if (!acceptsShared || !(error instanceof Error) || error.message !== 'Invalid argument') throw error;
    stopSharing();
    return await handleRequest(request);
  }
}

// Fail loudly, or the sender of an unreadable request would wait for ever.
port.on('messageerror', (error) => {
  throw error;
});
leaveRuntime();
let queue = Promise.resolve();
let waiting = 0;
let idle: NodeJS.Timeout | undefined;
port.on('message', ({ id, request }: ThreadRequest<WorkerRequest>) => {
  waiting++;
  clearTimeout(idle);
  queue = queue.then(async () => {
    const reply: Reply<WorkerAnswer> = await inRuntime(async () => await handleWithCopyFallback(request)).then(
      (result) => ({ id, answer: result }),
      (error: unknown) => ({ id, error: error instanceof Error ? error.message : String(error) }),
    );
    port.postMessage(reply);
    await inRuntime(closeIdleSessions);
    if (--waiting > 0) return;
    idle = setTimeout(() => {
      queue = queue.then(async () => await inRuntime(closeIdleSessions));
    }, options.sleepAfterMs);
  });
});
