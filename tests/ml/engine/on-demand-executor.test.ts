// An executor that is closed while it has no program, and opened again for the next.

import { expect, it } from 'vitest';
import type { Executor } from '../../../src-enclave/ml/engine/executor.ts';
import { OnDemandExecutor } from '../../../src-enclave/ml/engine/on-demand-executor.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';

const program = { graph: new Graph(), outputs: new Map(), layout: layOutParameters([]), gradients: [] };

function recorded() {
  const calls: string[] = [];
  const open = (): Executor => {
    calls.push('open');
    const result = { outputs: new Map(), gradients: new Float32Array() };
    return {
      name: 'recorded',
      compile: () => Promise.resolve({ run: () => Promise.resolve(result), dispose: () => Promise.resolve() }),
      dispose: () => Promise.resolve(void calls.push('close')),
    };
  };
  return { calls, executor: new OnDemandExecutor(open) };
}

it('stays open while a program is being compiled or is in use', async () => {
  const { calls, executor } = recorded();
  const compiling = executor.compile(program);
  await executor.releaseIfIdle();
  const compiled = await compiling;
  await executor.releaseIfIdle();
  expect(calls).toEqual(['open']);
  await compiled.dispose();
  await executor.releaseIfIdle();
  await executor.releaseIfIdle();
  expect(calls).toEqual(['open', 'close']);
});

it('opens again for the next program, but not after it has been disposed of', async () => {
  const { calls, executor } = recorded();
  await executor.releaseIfIdle();
  await executor.compile(program);
  await executor.dispose();
  await expect(executor.compile(program)).rejects.toMatchObject({ code: 'engine-failed' });
  expect(calls).toEqual(['open', 'close', 'open', 'close']);
});
