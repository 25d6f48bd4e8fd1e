import { afterAll, describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { noWeights, type CompiledProgram, type Executor } from '../../../src-enclave/ml/engine/executor.ts';
import { EngineLender } from '../../../src-enclave/ml/engine/remote/engine-lender.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { borrow } from '../../support/borrow.ts';
import { operatorProgram } from '../../support/programs.ts';
import { randomGraph } from '../../support/random-graphs.ts';

const own = new OnnxExecutor(noWeights, { threads: 1 });
afterAll(async () => await own.dispose());

/** Counts what is compiled and not given back. */
function counted(executor: Executor): Executor & { readonly held: () => number } {
  let held = 0;
  return {
    name: executor.name,
    held: () => held,
    compile: async (program): Promise<CompiledProgram> => {
      const compiled = await executor.compile(program);
      held++;
      return {
        run: compiled.run.bind(compiled),
        dispose: async () => {
          held--;
          await compiled.dispose();
        },
      };
    },
    dispose: async () => await executor.dispose(),
  };
}

describe('a lent engine', () => {
  it('gives each of several concurrent borrowers its own results', async () => {
    const lender = new EngineLender(own);
    const seeds = [3, 4, 5, 6];
    const asked = await Promise.all(
      seeds.map(async (seed) => {
        const { program, inputs } = operatorProgram(randomGraph(seed));
        const compiled = await borrow(lender.lend()).compile(program);
        return { program, inputs, compiled };
      }),
    );
    const runs = await Promise.all(
      Array.from({ length: 5 }, async () =>
        Promise.all(asked.map(async ({ compiled, inputs }) => await compiled.run(inputs))),
      ),
    );
    for (const [index, { program, inputs }] of asked.entries()) {
      const { outputs, gradients } = await (await own.compile(program)).run(inputs);
      for (const run of runs) {
        const found = expectDefined(run[index], 'run');
        expect([...found.gradients]).toEqual([...gradients]);
        expect(found.outputs.get('result')).toEqual(new Float32Array(outputs.get('result') ?? []));
      }
    }
  });

  it('releases a borrower’s programs when the borrower ends or closes its engine', async () => {
    const executor = counted(own);
    const lender = new EngineLender(executor);
    const { program } = operatorProgram(randomGraph(1));
    const [killed, closing] = [lender.lend(), borrow(lender.lend())];
    await borrow(killed).compile(program);
    await closing.compile(program);
    await closing.compile(operatorProgram(randomGraph(2)).program);
    await borrow(killed).compile(operatorProgram(randomGraph(3)).program);
    // The program that both borrowers sent is compiled once, and is kept until both have released it.
    expect(executor.held()).toBe(3);
    await killed.end();
    expect(executor.held()).toBe(2);
    await closing.dispose();
    expect(executor.held()).toBe(0);
  });

  it('writes outputs into the borrower’s buffers, and stops waiting when aborted', async () => {
    const { program, inputs } = operatorProgram(randomGraph(2));
    const compiled = await borrow(new EngineLender(own).lend()).compile(program);
    const { outputs } = await compiled.run(inputs);
    const result = expectDefined(outputs.get('result'), 'result');
    const target = new Float32Array(result.length);
    await compiled.run({ ...inputs, targets: new Map([['result', target]]) });
    expect(target).toEqual(result);
    await expect(compiled.run(inputs, AbortSignal.abort())).rejects.toMatchObject({ code: 'cancelled' });
    const stop = new AbortController();
    const running = compiled.run(inputs, stop.signal);
    stop.abort();
    await expect(running).rejects.toMatchObject({ code: 'cancelled' });
  });

  it('refuses a malformed request and an unknown program', async () => {
    const engine = new EngineLender(own).lend();
    await expect(engine.answer({ kind: 'compile', program: { nodes: 'all' } })).rejects.toThrow('nodes');
    const run = {
      kind: 'run',
      program: 7,
      inputs: new Map(),
      parameters: new Float32Array(),
      dropout: { seed: 0, step: 0 },
    };
    await expect(engine.answer(run)).rejects.toThrow('program');
    const nodes = [[{ kind: 'neg' }, [[4, 0]]]];
    const none = { nodes, tables: new Map(), outputs: new Map(), parameters: [], gradients: [] };
    await expect(engine.answer({ kind: 'compile', program: none })).rejects.toThrow('no tensor 4.0');
  });
});
