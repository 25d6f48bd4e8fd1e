// Chooses the engine: ONNX Runtime on the GPU that gpu-probe-result.ts has selected, otherwise on the CPU, and TensorFlow.js if ONNX
// Runtime fails to load or gives wrong results. The user can also name an engine or ask for any working GPU. Importing this module
// loads the engines, so import it only where they are needed.

import { join } from 'node:path';
import { z } from 'zod';
import { asFailure, Failure, hasCode } from '../../common/base/failure.ts';
import { isTfjsNodeRequested } from '../../common/base/tfjs-node.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { gpuProvidersOn } from '../../common/options/gpu-providers.ts';
import type { Arithmetic } from '../../common/schemas/results/run-plan.ts';
import { noWeights, type Executor, type WeightSource } from './executor.ts';
import { FallbackExecutor } from './fallback-executor.ts';
import { knownGpu, type GpuProvider } from './gpu-probe-result.ts';
import { writeProbeCache, readProbeCache } from './probe-cache.ts';
import { OnnxExecutor } from './onnx/onnx-executor.ts';
import { cpuRunExecutor, type Arithmetics } from './processor-executor.ts';
import { agreesWithReference } from './self-test.ts';
import { TfjsExecutor } from './tfjs/tfjs-executor.ts';

/** The engines that `auto` tries, in order. */
const automatic = ['onnx', 'tfjs'] as const;
type EngineKind = (typeof automatic)[number] | GpuProvider;

export type Computing = Arithmetics & { readonly engine: EngineKind };

/** The setting for computations that must give the same result on every computer. */
export const plainComputing: Computing = { engine: 'onnx', arithmetic: 'float32' };

/**
 * Creates the executor for an engine and arithmetic. GPU and int16 executors fall back to float32 on the CPU if they fail.
 * @param stepBytes The memory that an int16 training step should stay within.
 */
export function createExecutor(
  { engine, ...arithmetics }: Computing,
  weights: WeightSource,
  threads: number,
  stepBytes?: number,
): Executor {
  if (engine === 'onnx') return cpuRunExecutor(arithmetics, weights, { threads, stepBytes });
  if (engine === 'tfjs') return new TfjsExecutor(weights, { threads });
  const onGpu = new OnnxExecutor(weights, { threads, provider: engine });
  return new FallbackExecutor(onGpu, () => new OnnxExecutor(weights, { threads }));
}

/** Returns whether an engine loads and passes the self-test, with the error if it threw one. */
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

export type ComputingChoice = Pick<Computing, 'inferenceArithmetic'> & {
  readonly engine: EngineKind | 'auto' | 'gpu';
  readonly arithmetic: Arithmetic | 'auto';
  /** The model store's folder, where this computer's self-tests are cached. */
  readonly storeRoot: string;
};

/**
 * Resolves the requested engine and arithmetic, replacing `auto` with the best choice for this computer.
 * @param suiting Returns the arithmetic that `auto` selects on the CPU, which depends on the model.
 * @throws Failure engine-failed, option-invalid.
 */
export async function resolveComputing(
  { engine: asked, arithmetic, inferenceArithmetic, storeRoot }: ComputingChoice,
  suiting: () => Promise<Arithmetic> = async () => 'float32',
): Promise<Computing> {
  // An explicit arithmetic implies the CPU. This also keeps a resumed run on the CPU if it started there.
  const graphics = asked === 'auto' && arithmetic === 'auto' ? await knownGpu(storeRoot) : null;
  if (graphics) return { engine: graphics, arithmetic: 'float32' };
  const engine = await resolveEngine(asked, storeRoot);
  if (engine === 'onnx')
    return {
      engine,
      arithmetic: arithmetic === 'auto' ? await suiting() : arithmetic,
      ...(inferenceArithmetic && { inferenceArithmetic }),
    };
  if (arithmetic !== 'auto' && arithmetic !== 'float32')
    throw failureFor('option-invalid', 'arithmeticUnsupported', { arithmetic, engine });
  return { engine, arithmetic: 'float32' };
}

/**
 * Resolves `auto` to the best CPU engine and `gpu` to a working GPU provider. A named engine is returned unchanged.
 * @throws Failure engine-failed if no candidate passes the self-test.
 */
export async function resolveEngine(choice: EngineKind | 'auto' | 'gpu', storeRoot: string): Promise<EngineKind> {
  if (choice === 'gpu') return await chooseGpu(probe, (await knownGpu(storeRoot)) ?? null);
  return choice === 'auto' ? await chooseEngineOnce(storeRoot) : choice;
}

const cacheSchema = z.object({ engine: z.literal(automatic[0]) });

/**
 * Calls `chooseEngine`, and caches the result for this computer if it is the preferred engine. A fallback is not cached, because the
 * problem may be temporary.
 */
export async function chooseEngineOnce(storeRoot: string, test: typeof probe = probe): Promise<EngineKind> {
  const file = join(storeRoot, '.engine.json');
  const known = await readProbeCache(file, cacheSchema);
  if (known !== null) return known.engine;
  const engine = await chooseEngine(test);
  if (engine === automatic[0]) await writeProbeCache(file, { engine });
  return engine;
}

/** Returns the first GPU provider that passes the self-test, starting with `preferred`. Tests can replace the self-test with `test`. */
export async function chooseGpu(
  test: typeof probe = probe,
  preferred: GpuProvider | null = null,
): Promise<GpuProvider> {
  for (const kind of new Set([...(preferred ? [preferred] : []), ...gpuProvidersOn(process.platform)]))
    if ((await test(kind)).isRight) return kind;
  throw failureFor('engine-failed', 'noGpu');
}

/**
 * Returns the first engine that passes the self-test on this computer. Tests can replace the self-test with `test`.
 * @throws Failure engine-failed if none passes.
 */
export async function chooseEngine(test: typeof probe = probe): Promise<EngineKind> {
  let error: unknown;
  for (const kind of automatic) {
    const result = await test(kind);
    if (result.isRight) return kind;
    if (kind === 'tfjs' && isTfjsNodeRequested() && result.error instanceof Failure) throw result.error;
    error ??= result.error;
  }
  if (hasCode(error, 'ERR_DLOPEN_FAILED')) throw asFailure(error, 'loading the engine');
  throw failureFor('engine-failed', 'noEngine', {}, { cause: error });
}
