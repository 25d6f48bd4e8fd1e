// An LRU cache of a model's compiled programs. Each is compiled when it is first requested.

import type { CompiledProgram, Executor, Program } from '../engine/executor.ts';

export class ProgramCache {
  readonly #executor: Executor;
  readonly #capacity: number;
  readonly #programs = new Map<string, CompiledProgram>();

  constructor(executor: Executor, most: number) {
    this.#executor = executor;
    this.#capacity = most;
  }

  async compiled(key: string, build: () => Program): Promise<CompiledProgram> {
    const known = this.#programs.get(key);
    this.#programs.delete(key);
    const program = known ?? (await this.#executor.compile(build()));
    this.#programs.set(key, program);
    const [oldest] = this.#programs.keys();
    if (this.#programs.size > this.#capacity && oldest !== undefined) {
      await this.#programs.get(oldest)?.dispose();
      this.#programs.delete(oldest);
    }
    return program;
  }

  async dispose(): Promise<void> {
    for (const program of this.#programs.values()) await program.dispose();
    this.#programs.clear();
  }
}
