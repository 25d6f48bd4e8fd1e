// The executor that has an arithmetic on the CPU.

import type { Arithmetic } from '../protocol/results/run-events.ts';
import type { Executor, WeightSource } from './executor.ts';
import { OnnxExecutor, type OnnxExecutorOptions } from './onnx/onnx-executor.ts';
import { WasmExecutor } from './wasm/wasm-executor.ts';

/** @param options Of them, int16 knows `threads` alone. */
export function processorExecutor(
  arithmetic: Arithmetic,
  weights: WeightSource,
  options: Omit<OnnxExecutorOptions, 'arithmetic' | 'provider'>,
): Executor {
  return arithmetic === 'int16'
    ? new WasmExecutor(weights, options)
    : new OnnxExecutor(weights, { ...options, arithmetic });
}
