// An executor that forwards its work to an engine lent by another process (engine-lender.ts). It loads no runtime and no weights.

import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { CompiledProgram, Executor, Program, RunInputs, RunOutputs } from '../executor.ts';
import { unlessCancelled } from '../unless-cancelled.ts';
import { engineAnswerSchema, writeProgram, type EngineAnswer, type EngineRequest } from './messages.ts';

/** Sends a request to the lender and returns the response. @throws Failure engine-failed with the engine's error message. */
export type AskLender = (request: EngineRequest) => Promise<unknown>;

export class RemoteExecutor implements Executor {
  readonly name = 'the engine of another process';
  readonly #askLender: AskLender;
  readonly #programs = new Set<number>();

  constructor(askLender: AskLender) {
    this.#askLender = askLender;
  }

  async #ask<Kind extends EngineAnswer['kind']>(
    request: EngineRequest,
    kind: Kind,
  ): Promise<Extract<EngineAnswer, { kind: Kind }>> {
    const answer = engineAnswerSchema.parse(await this.#askLender(request));
    if (!isOf(answer, kind)) throw new TypeError(`unexpected response ${answer.kind}`);
    return answer;
  }

  async #release(program: number): Promise<void> {
    if (this.#programs.delete(program)) await this.#ask({ kind: 'release', program }, 'released');
  }

  async compile(given: Program): Promise<CompiledProgram> {
    const { program } = await this.#ask({ kind: 'compile', program: writeProgram(given) }, 'compiled');
    this.#programs.add(program);
    return {
      run: async ({ targets, inputs, parameters, dropout }: RunInputs, signal?: AbortSignal): Promise<RunOutputs> => {
        throwIfCancelled(signal);
        const { outputs, gradients } = await unlessCancelled(
          this.#ask({ kind: 'run', program, parameters, dropout, inputs: new Map(inputs) }, 'ran'),
          signal,
        );
        for (const [name, target] of targets ?? []) target.set(outputs.get(name) ?? []);
        return { outputs, gradients };
      },
      dispose: async () => await this.#release(program),
    };
  }

  async dispose(): Promise<void> {
    for (const program of this.#programs) await this.#release(program);
  }
}

function isOf<Kind extends EngineAnswer['kind']>(
  answer: EngineAnswer,
  kind: Kind,
): answer is Extract<EngineAnswer, { kind: Kind }> {
  return answer.kind === kind;
}
