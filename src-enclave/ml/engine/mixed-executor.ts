// Computes gradients on one executor and everything else on another. A model can then be trained in int8, but calibrated and tested in the
// arithmetic in which it will be used. The executor for gradients is opened on first use, because many runs never need it.

import { sharedFailure } from '../../common/i18n/shared-failure.ts';
import type { CompiledProgram, Executor, Program } from './executor.ts';

export class MixedExecutor implements Executor {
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
    if (this.#openTraining === null) throw sharedFailure('engine-failed', 'engineDisposed');
    this.#training ??= this.#openTraining();
    return await this.#training.compile(program);
  }

  async dispose(): Promise<void> {
    this.#openTraining = null;
    await Promise.all([this.#training?.dispose(), this.#inference.dispose()]);
  }
}
