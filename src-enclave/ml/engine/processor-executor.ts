// Creates the CPU executor for an arithmetic: our WebAssembly kernels for int16, otherwise ONNX Runtime.

import type { Arithmetic } from '../../common/schemas/results/run-events.ts';
import type { Executor, WeightSource } from './executor.ts';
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
