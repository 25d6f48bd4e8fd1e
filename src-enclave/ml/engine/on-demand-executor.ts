// Lets a process free an executor's weights while it has no work for it. The next program opens the executor again.

import { collectGarbage } from '../../common/base/collect-garbage.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { CompiledProgram, Executor, Program } from './executor.ts';

export class OnDemandExecutor implements Executor {
  #open: (() => Executor) | null;
  #executor: Executor;
  #isOpen = true;
  /** The number of programs that are being compiled, or have not been disposed of. */
  #programs = 0;

  constructor(open: () => Executor) {
    this.#open = open;
    this.#executor = open();
  }

  get name(): string {
    return this.#executor.name;
  }

  async compile(program: Program): Promise<CompiledProgram> {
    if (this.#open === null) throw failureFor('engine-failed', 'engineDisposed');
    if (!this.#isOpen) this.#executor = this.#open();
    this.#isOpen = true;
    this.#programs++;
    try {
      return this.#counted(await this.#executor.compile(program));
    } catch (error) {
      this.#programs--;
      throw error;
    }
  }

  /** This is a separate method so that its closures do not keep the graph in memory. */
  #counted(compiled: CompiledProgram): CompiledProgram {
    return {
      run: async (inputs, signal) => await compiled.run(inputs, signal),
      dispose: async () => {
        await compiled.dispose();
        this.#programs--;
      },
    };
  }

  /** Closes the executor, unless it still has a program. */
  async releaseIfIdle(): Promise<void> {
    if (this.#programs === 0) await this.#close();
  }

  async dispose(): Promise<void> {
    this.#open = null;
    await this.#close();
  }

  async #close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    await this.#executor.dispose();
    // Shared memory is freed only when this thread has collected its views of it.
    if (this.#open !== null) collectGarbage();
  }
}
