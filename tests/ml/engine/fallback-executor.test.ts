import { expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { noWeights, type Executor, type Program, type RunInputs } from '../../../src-enclave/ml/engine/executor.ts';
import { FallbackExecutor } from '../../../src-enclave/ml/engine/fallback-executor.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { TfjsExecutor } from '../../../src-enclave/ml/engine/tfjs/tfjs-executor.ts';
import { FallbackWatch } from '../../../src-enclave/workflows/runs/compute/fallback-warning.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';

const program: Program = { graph: new Graph(), outputs: new Map(), layout: layOutParameters([]), gradients: [] };
const inputs: RunInputs = { inputs: new Map(), parameters: new Float32Array(), dropout: { seed: 0, step: 0 } };

/** Answers with its number, until it has run so often. */
function numbered(answer: number, mostRuns = Infinity, error = new Failure('engine-failed', 'The device is gone.')) {
  const told: string[] = [];
  let runs = 0;
  const executor: Executor = {
    name: `number ${answer}`,
    compile: async () => {
      told.push('compile');
      return {
        run: async () => {
          if (++runs > mostRuns) throw error;
          return { outputs: new Map([['answer', Float32Array.of(answer)]]), gradients: new Float32Array() };
        },
        dispose: async () => void told.push('release'),
      };
    },
    dispose: async () => void told.push('dispose'),
  };
  return { executor, told };
}

it('switches every program to the fallback engine, starting with the call that failed', async () => {
  const [first, other] = [numbered(1, 2), numbered(2)];
  const executor = new FallbackExecutor(first.executor, () => other.executor);
  const steps = [await executor.compile(program), await executor.compile(program)];
  const answers: (number | undefined)[] = [];
  for (let round = 0; round < 2; round++)
    for (const step of steps) answers.push((await step.run(inputs)).outputs.get('answer')?.[0]);
  expect(answers).toEqual([1, 1, 2, 2]);
  expect(first.told).toEqual(['compile', 'compile', 'dispose']);
  expect(other.told).toEqual(['compile', 'compile']);
  expect(executor.name).toBe('number 1, which failed; then number 2');
});

it('rethrows a cancellation, and an error of the fallback engine', async () => {
  const cancelled = numbered(1, 0, new Failure('cancelled', 'Stopped on request.'));
  const stopped = await new FallbackExecutor(cancelled.executor, () => numbered(2).executor).compile(program);
  await expect(stopped.run(inputs)).rejects.toMatchObject({ code: 'cancelled' });
  const broken = await new FallbackExecutor(numbered(1, 0).executor, () => numbered(2, 0).executor).compile(program);
  await expect(broken.run(inputs)).rejects.toMatchObject({ code: 'engine-failed' });
});

it('warns once after a fallback, and of TensorFlow.js unless the user chose it', async () => {
  const executor = new FallbackExecutor(numbered(1, 1).executor, () => numbered(2).executor);
  const [step, watch] = [await executor.compile(program), new FallbackWatch()];
  const codes: (string | undefined)[] = [];
  for (let run = 0; run < 3; run++) {
    await step.run(inputs);
    codes.push(watch.check(executor)?.code);
  }
  expect(codes).toEqual([undefined, 'engine-fallback', undefined]);
  const tensorFlow = new TfjsExecutor(noWeights, { threads: 1 });
  expect(new FallbackWatch().check(tensorFlow, 'auto')?.message).toContain('TensorFlow.js');
  expect(new FallbackWatch().check(tensorFlow, 'tfjs')).toBeNull();
});
