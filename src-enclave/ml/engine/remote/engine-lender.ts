// Lends this process's engine to other processes on the same computer, so that the base model and the working memory of a step exist only
// once. This process sees the inputs and parameters of every borrower.

import { createHash } from 'node:crypto';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import type { CompiledProgram, Executor, RunInputs } from '../executor.ts';
import { engineRequestSchema, readProgram, type EngineAnswer, type SentProgram } from './messages.ts';

/** The lender's side of the connection to one borrower. */
export type RemoteEngine = {
  /** Handles a request. @throws Any error from the engine; ZodError or RangeError for a malformed request. */
  readonly answer: (request: unknown) => Promise<EngineAnswer>;
  /** Releases all programs compiled for this borrower. */
  readonly end: () => Promise<void>;
};

function digestOf({ tables, outputs, ...rest }: SentProgram): string {
  const hash = createHash('sha256').update(JSON.stringify([rest, [...outputs], [...tables.keys()]]));
  for (const values of tables.values()) hash.update(values.constructor.name).update(values);
  return hash.digest('hex');
}

export class EngineLender {
  readonly #executor: Executor;
  /** Serialises runs, because the executor overwrites its gradients on the next run. */
  readonly #inTurn = createSerialQueue();
  readonly #compiled = new Map<string, { readonly program: Promise<CompiledProgram>; users: number }>();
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
            programs.set(program, await this.#compile(request.program));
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

  /** Compiles a program once for all borrowers that send it. It is released when the last of them releases it. */
  async #compile(sent: SentProgram): Promise<CompiledProgram> {
    const key = digestOf(sent);
    const shared = this.#compiled.get(key) ?? { program: this.#executor.compile(readProgram(sent)), users: 0 };
    this.#compiled.set(key, shared);
    shared.users++;
    try {
      const program = await shared.program;
      return {
        run: async (inputs) => await program.run(inputs),
        dispose: async () => {
          if (--shared.users > 0) return;
          this.#compiled.delete(key);
          await program.dispose();
        },
      };
    } catch (error) {
      this.#compiled.delete(key);
      throw error;
    }
  }

  /** Copies the arrays into shared memory, so that the engine's thread needs no further copy. The result is valid until the next call. */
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
