// An executor that may fail: a GPU goes away when the computer sleeps or its driver gives up, and a batch may be too large
// for the memory of int16. Another one takes over from the very call that failed, so that a run goes on.

import { Failure } from '../base/failure.ts';
import type { CompiledProgram, Executor, Program, RunInputs, RunOutputs } from './executor.ts';

const hasFailed = (error: unknown): boolean => error instanceof Failure && error.code === 'engine-failed';

export class FallbackExecutor implements Executor {
  #current: Executor;
  #openOther: (() => Executor) | null;
  #before = '';

  constructor(first: Executor, openOther: () => Executor) {
    this.#current = first;
    this.#openOther = openOther;
  }

  get name(): string {
    return `${this.#before}${this.#current.name}`;
  }

  /** @throws the error where there is nothing else to go on with. */
  async #goOn(failed: Executor, error: unknown): Promise<void> {
    if (!hasFailed(error)) throw error;
    if (this.#current !== failed) return;
    if (this.#openOther === null) throw error;
    this.#before = `${failed.name}, which failed; then `;
    this.#current = this.#openOther();
    this.#openOther = null;
    await failed.dispose().catch(() => undefined);
  }

  async #compiled(program: Program): Promise<{ readonly executor: Executor; readonly compiled: CompiledProgram }> {
    const executor = this.#current;
    try {
      return { executor, compiled: await executor.compile(program) };
    } catch (error) {
      await this.#goOn(executor, error);
      return await this.#compiled(program);
    }
  }

  async compile(program: Program): Promise<CompiledProgram> {
    let made = await this.#compiled(program);
    const run = async (inputs: RunInputs, signal?: AbortSignal): Promise<RunOutputs> => {
      if (made.executor !== this.#current) made = await this.#compiled(program);
      const { executor, compiled } = made;
      try {
        return await compiled.run(inputs, signal);
      } catch (error) {
        await this.#goOn(executor, error);
        return await run(inputs, signal);
      }
    };
    return {
      run,
      dispose: async () => {
        // What was compiled elsewhere went with it.
        if (made.executor === this.#current) await made.compiled.dispose();
      },
    };
  }

  async dispose(): Promise<void> {
    this.#openOther = null;
    await this.#current.dispose();
  }
}
