// Creates the CPU executor for an arithmetic: our WebAssembly kernels for int16, otherwise ONNX Runtime.

import type { Arithmetic, PreciseArithmetic } from '../../common/schemas/results/run-plan.ts';
import type { Executor, WeightSource, CompiledProgram, Program } from './executor.ts';
import { FallbackExecutor } from './fallback-executor.ts';
import { OnnxExecutor, type OnnxExecutorOptions } from './onnx/onnx-executor.ts';
import { WasmExecutor, type WasmExecutorOptions } from './wasm/wasm-executor.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

/**
 * Computes gradients on one executor and everything else on another. A model can then be trained in int8, but calibrated and tested in the
 * arithmetic in which it will be used. The executor for gradients is opened on first use, because many runs never need it.
 */
class MixedExecutor implements Executor {
  readonly #inference: Executor;
  #openTraining: (() => Executor) | null;
  #training: Executor | undefined;

  constructor(inference: Executor, openTraining: () => Executor) {
    this.#inference = inference;
    this.#openTraining = openTraining;
  }

  get name(): string {
    return [...new Set([(this.#training ?? this.#inference).name, this.#inference.name])].join(' and ');
  }

  async compile(program: Program): Promise<CompiledProgram> {
    if (program.gradients.length === 0) return await this.#inference.compile(program);
    if (this.#openTraining === null) throw failureFor('engine-failed', 'engineDisposed');
    this.#training ??= this.#openTraining();
    return await this.#training.compile(program);
  }

  async dispose(): Promise<void> {
    this.#openTraining = null;
    await Promise.all([this.#training?.dispose(), this.#inference.dispose()]);
  }
}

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
