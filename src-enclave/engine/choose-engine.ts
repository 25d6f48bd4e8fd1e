// Which engine computes: ONNX Runtime, on the GPU where that was found to be right and faster, else on the CPU;
// TensorFlow.js where it cannot be loaded or computes wrongly. A person may name one, or ask for the first GPU that
// computes right. It loads the engines: import it only where that is meant.

import { join } from 'node:path';
import { z } from 'zod';
import { asFailure, Failure, hasCode } from '../base/failure.ts';
import type { Arithmetic } from '../protocol/results/run-events.ts';
import type { Executor, WeightSource } from './executor.ts';
import { FallbackExecutor } from './fallback-executor.ts';
import { gpuProviderSchema, knownGpu, type GpuProvider } from './gpu-probe-result.ts';
import { keepAnswer, keptAnswer } from './kept-answer.ts';
import { OnnxExecutor } from './onnx/onnx-executor.ts';
import { processorExecutor } from './processor-executor.ts';
import { agreesWithReference, noWeights } from './self-test.ts';
import { TfjsExecutor } from './tfjs/tfjs-executor.ts';

/** Tried in this order. */
const automatic = ['onnx', 'tfjs'] as const;
type EngineKind = (typeof automatic)[number] | GpuProvider;

export type Computing = { readonly engine: EngineKind; readonly arithmetic: Arithmetic };

/** For what has to come out alike on every computer. */
export const plainComputing: Computing = { engine: 'onnx', arithmetic: 'float32' };

/** On so many threads. */
export function createExecutor({ engine, arithmetic }: Computing, weights: WeightSource, threads: number): Executor {
  if (engine === 'tfjs') return new TfjsExecutor(weights, { threads });
  const plain = (): Executor => new OnnxExecutor(weights, { threads });
  if (engine !== 'onnx') return new FallbackExecutor(new OnnxExecutor(weights, { threads, provider: engine }), plain);
  const executor = processorExecutor(arithmetic, weights, { threads });
  return arithmetic === 'int16' ? new FallbackExecutor(executor, plain) : executor;
}

/** Whether an engine loads and passes the self-test; what it threw instead, if it did. */
async function probe(kind: EngineKind): Promise<{ readonly isRight: boolean; readonly error?: unknown }> {
  try {
    const executor =
      kind === 'tfjs'
        ? new TfjsExecutor(noWeights, { threads: 1 })
        : new OnnxExecutor(noWeights, { threads: 1, provider: kind === 'onnx' ? 'cpu' : kind });
    return { isRight: await agreesWithReference(executor) };
  } catch (error) {
    return { isRight: false, error };
  }
}

export type ComputingChoice = {
  readonly engine: EngineKind | 'auto' | 'gpu';
  readonly arithmetic: Arithmetic | 'auto';
  /** Folder of the model store, where is kept what suits this computer. */
  readonly storeRoot: string;
};

/**
 * The engine and the arithmetic that are named, or what suits this computer.
 * @param suiting What `auto` means on the CPU, which depends on the model.
 * @throws Failure engine-failed, option-invalid.
 */
export async function resolveComputing(
  { engine: asked, arithmetic, storeRoot }: ComputingChoice,
  suiting: () => Promise<Arithmetic> = async () => 'float32',
): Promise<Computing> {
  // Whoever names an arithmetic means the CPU; so does a run that goes on as it began there.
  const graphics = asked === 'auto' && arithmetic === 'auto' ? await knownGpu(storeRoot) : null;
  if (graphics) return { engine: graphics, arithmetic: 'float32' };
  const engine = await resolveEngine(asked, storeRoot);
  if (engine === 'onnx') return { engine, arithmetic: arithmetic === 'auto' ? await suiting() : arithmetic };
  if (arithmetic !== 'auto' && arithmetic !== 'float32')
    throw new Failure(
      'option-invalid',
      `--arithmetic ${arithmetic} does not go with ${engine}, which computes here. Leave it out.`,
    );
  return { engine, arithmetic: 'float32' };
}

/** The named engine, with `auto` the chosen one, with `gpu` a GPU. @throws Failure engine-failed when none is right. */
export async function resolveEngine(choice: EngineKind | 'auto' | 'gpu', storeRoot: string): Promise<EngineKind> {
  if (choice === 'gpu') return await chooseGpu();
  return choice === 'auto' ? await chooseEngineOnce(storeRoot) : choice;
}

const answerSchema = z.object({ engine: z.literal(automatic[0]) });

/** The first choice is tried once on a computer; another one is not kept, since what was in the way may be gone next time. */
export async function chooseEngineOnce(storeRoot: string, test: typeof probe = probe): Promise<EngineKind> {
  const file = join(storeRoot, '.engine.json');
  const known = await keptAnswer(file, answerSchema);
  if (known !== null) return known.engine;
  const engine = await chooseEngine(test);
  if (engine === automatic[0]) await keepAnswer(file, { engine });
  return engine;
}

/** The first GPU that the runtime knows and that computes right. `test` stands in for the self-test. */
export async function chooseGpu(test: typeof probe = probe): Promise<GpuProvider> {
  const { listSupportedBackends } = await import('onnxruntime-node');
  const known = new Set(listSupportedBackends().map(({ name }) => name));
  for (const kind of gpuProviderSchema.options) if (known.has(kind) && (await test(kind)).isRight) return kind;
  throw new Failure(
    'engine-failed',
    'No graphics processor of this computer can be used, or computes right. Leave --engine out to compute on the processor.',
  );
}

/**
 * The first engine that computes right on this computer. `test` stands in for the self-test.
 * @throws Failure engine-failed when none does.
 */
export async function chooseEngine(test: typeof probe = probe): Promise<EngineKind> {
  let error: unknown;
  for (const kind of automatic) {
    const result = await test(kind);
    if (result.isRight) return kind;
    error ??= result.error;
  }
  if (hasCode(error, 'ERR_DLOPEN_FAILED')) throw asFailure(error, 'loading the engine');
  throw new Failure(
    'engine-failed',
    'No engine computes right on this computer. Run cloister doctor, and install Cloister again with its optional packages.',
    { cause: error },
  );
}
