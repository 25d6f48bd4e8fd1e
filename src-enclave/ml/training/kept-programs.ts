// An LRU cache of a model's compiled programs. Each is compiled when it is first requested.

import { markUsed } from '../../common/base/recently-used.ts';
import type { CompiledProgram, Executor, Program } from '../engine/executor.ts';
import { isEncoder, type ModelConfig } from '../model/config.ts';

/**
 * Fine-tuning on the windows of long texts uses about 170 shapes of batch. For a small encoder, compiling them again and again would be most
 * of the main thread's work. A larger model's programs take more memory, and its steps take far longer than compiling.
 */
export const programsToKeep = (config: ModelConfig): number =>
  isEncoder(config) && config.hiddenSize <= 384 && config.layers <= 6 ? 192 : 64;

export class ProgramCache {
  readonly #executor: Executor;
  readonly #capacity: number;
  readonly #programs = new Map<string, CompiledProgram>();

  constructor(executor: Executor, most: number) {
    this.#executor = executor;
    this.#capacity = most;
  }

  async compiled(key: string, build: () => Program): Promise<CompiledProgram> {
    const program = this.#programs.get(key) ?? (await this.#executor.compile(build()));
    await markUsed(this.#programs, key, program, this.#capacity)?.dispose();
    return program;
  }

  async dispose(): Promise<void> {
    for (const program of this.#programs.values()) await program.dispose();
    this.#programs.clear();
  }
}
