// Wraps an executor that may fail: a GPU can disappear when the computer sleeps or its driver crashes, and a batch can be too large for the
// int16 executor's memory. A second executor takes over and retries the failed call, so that the run continues.

import { deserialize, serialize } from 'node:v8';
import { Failure } from '../../common/base/failure.ts';
import type { CompiledProgram, Executor, Program, RunInputs, RunOutputs } from './executor.ts';
import { readProgram, writeProgram } from './remote/messages.ts';

type Made = { readonly executor: Executor; readonly compiled: CompiledProgram };

const hasFailed = (error: unknown): boolean => error instanceof Failure && error.code === 'engine-failed';

const failedMark = ', which failed; then ';

/** True if a fallback has taken over from this executor, or from one that it wraps. */
export const hasFallenBack = ({ name }: Pick<Executor, 'name'>): boolean => name.includes(failedMark);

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

  /** Switches to the fallback executor. Rethrows the error if it is not an engine failure or if no fallback is left. */
  async #fallBack(failed: Executor, error: unknown): Promise<void> {
    if (!hasFailed(error)) throw error;
    if (this.#current !== failed) return;
    if (this.#openOther === null) throw error;
    this.#before = `${failed.name}${failedMark}`;
    this.#current = this.#openOther();
    this.#openOther = null;
    await failed.dispose().catch(() => undefined);
  }

  async #compiled(program: Program): Promise<Made> {
    const executor = this.#current;
    try {
      return { executor, compiled: await executor.compile(program) };
    } catch (error) {
      await this.#fallBack(executor, error);
      return await this.#compiled(program);
    }
  }

  async compile(program: Program): Promise<CompiledProgram> {
    return this.#retrying(await this.#compiled(program), serialize(writeProgram(program)));
  }

  /** @param stored The program for the fallback executor. It is serialised, because a graph takes many times as much memory. */
  #retrying(first: Made, stored: Uint8Array): CompiledProgram {
    let made = first;
    const run = async (inputs: RunInputs, signal?: AbortSignal): Promise<RunOutputs> => {
      if (made.executor !== this.#current) made = await this.#compiled(readProgram(deserialize(stored)));
      const { executor, compiled } = made;
      try {
        return await compiled.run(inputs, signal);
      } catch (error) {
        await this.#fallBack(executor, error);
        return await run(inputs, signal);
      }
    };
    return {
      run,
      dispose: async () => {
        // A program compiled by the failed executor was already disposed of with that executor.
        if (made.executor === this.#current) await made.compiled.dispose();
      },
    };
  }

  async dispose(): Promise<void> {
    this.#openOther = null;
    await this.#current.dispose();
  }
}
