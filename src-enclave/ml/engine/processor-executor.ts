// Creates the CPU executor for an arithmetic: our WebAssembly kernels for int16, otherwise ONNX Runtime.

import type { Arithmetic, PreciseArithmetic } from '../../common/schemas/results/run-events.ts';
import type { Executor, WeightSource } from './executor.ts';
import { FallbackExecutor } from './fallback-executor.ts';
import { MixedExecutor } from './mixed-executor.ts';
import { OnnxExecutor, type OnnxExecutorOptions } from './onnx/onnx-executor.ts';
import { WasmExecutor, type WasmExecutorOptions } from './wasm/wasm-executor.ts';

/** @param options The int16 executor uses only `threads` and `stepBytes`. */
export function cpuExecutor(
  arithmetic: Arithmetic,
  weights: WeightSource,
  options: Omit<OnnxExecutorOptions, 'arithmetic' | 'provider'> & Pick<WasmExecutorOptions, 'stepBytes'>,
): Executor {
  return arithmetic === 'int16'
    ? new WasmExecutor(weights, options)
    : new OnnxExecutor(weights, { ...options, arithmetic });
}

export type Arithmetics = {
  readonly arithmetic: Arithmetic;
  /** If given, `arithmetic` computes only the gradients, and this arithmetic computes everything else. */
  readonly inferenceArithmetic?: PreciseArithmetic | undefined;
};

/** Creates the CPU executor of a run. If int16 fails, it continues in float32. */
export function cpuRunExecutor(
  { arithmetic, inferenceArithmetic }: Arithmetics,
  weights: WeightSource,
  options: Pick<WasmExecutorOptions, 'threads' | 'stepBytes'>,
): Executor {
  const open = (one: Arithmetic): Executor => {
    const executor = cpuExecutor(one, weights, options);
    if (one !== 'int16') return executor;
    return new FallbackExecutor(executor, () => new OnnxExecutor(weights, { threads: options.threads }));
  };
  if (inferenceArithmetic === undefined) return open(arithmetic);
  return new MixedExecutor(open(inferenceArithmetic), () => open(arithmetic));
}
