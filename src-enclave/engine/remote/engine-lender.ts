// Lends the engine of this process to others on this computer, so that the base model and the memory of a step are held once. Whoever
// borrows it tells this process its numbers.

import { createInTurn } from '../../base/in-turn.ts';
import { expectDefined } from '../../base/expect.ts';
import type { CompiledProgram, Executor, RunInputs } from '../executor.ts';
import { engineRequestSchema, readProgram, type EngineAnswer } from './messages.ts';

/** For one borrower. */
export type RemoteEngine = {
  /** @throws what the engine throws; ZodError and RangeError for what is no request. */
  readonly answer: (request: unknown) => Promise<EngineAnswer>;
  /** Gives back what was compiled for it. */
  readonly end: () => Promise<void>;
};

export class EngineLender {
  readonly #executor: Executor;
  /** Gradients are the executor's until its next run. */
  readonly #inTurn = createInTurn();
  #memory = new SharedArrayBuffer(0);

  constructor(executor: Executor) {
    this.#executor = executor;
  }

  lend(): RemoteEngine {
    const programs = new Map<number, CompiledProgram>();
    let next = 0;
    return {
      answer: async (asked) => {
        const request = engineRequestSchema.parse(asked);
        switch (request.kind) {
          case 'compile': {
            const program = next++;
            programs.set(program, await this.#executor.compile(readProgram(request.program)));
            return { kind: 'compiled', program };
          }
          case 'run': {
            const program = expectDefined(programs.get(request.program), 'program');
            return await this.#inTurn(async () => {
              const { outputs, gradients } = await program.run({ ...this.#share(request), dropout: request.dropout });
              return { kind: 'ran', outputs: new Map(outputs), gradients: gradients.slice() };
            });
          }
          case 'release': {
            const program = programs.get(request.program);
            programs.delete(request.program);
            await program?.dispose();
            return { kind: 'released' };
          }
        }
      },
      end: async () => {
        const left = [...programs.values()];
        programs.clear();
        for (const program of left) await program.dispose();
      },
    };
  }

  /** The same numbers where the engine's thread reads them without a copy of its own; until the next call. */
  #share({ inputs, parameters }: Pick<RunInputs, 'inputs' | 'parameters'>): Pick<RunInputs, 'inputs' | 'parameters'> {
    const bytes = [parameters, ...inputs.values()].reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (bytes > this.#memory.byteLength) this.#memory = new SharedArrayBuffer(bytes);
    let end = 0;
    const place = ({ byteLength }: Float32Array | Int32Array): number => (end += byteLength) - byteLength;
    const floats = (values: Float32Array): Float32Array => {
      const shared = new Float32Array(this.#memory, place(values), values.length);
      shared.set(values);
      return shared;
    };
    const integers = (values: Int32Array): Int32Array => {
      const shared = new Int32Array(this.#memory, place(values), values.length);
      shared.set(values);
      return shared;
    };
    return {
      parameters: floats(parameters),
      inputs: new Map(
        [...inputs].map(([name, values]) => [name, values instanceof Float32Array ? floats(values) : integers(values)]),
      ),
    };
  }
}
