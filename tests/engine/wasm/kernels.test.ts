// Kernels are written for whatever a graph holds, and V8 compiles each twice: at once, and with joined vectors when it has run often.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { ReferenceExecutor } from '../../../src-enclave/engine/reference/reference-executor.ts';
import { relativeDistance } from '../../../src-enclave/engine/relative-distance.ts';
import { WasmExecutor } from '../../../src-enclave/engine/wasm/wasm-executor.ts';
import { goldenPath } from '../../support/golden.ts';
import { noWeights, operatorProgram } from '../../support/programs.ts';
import { randomGraph, wideSizes } from '../../support/random-graphs.ts';
import { isSoak } from '../../support/soak.ts';

const graphs = isSoak ? 400 : 12;
const executor = new WasmExecutor(noWeights, { threads: 2 });
afterAll(async () => await executor.dispose());

it.each(Array.from({ length: graphs }, (_, seed) => seed))('random graph %i with wide rows is right', async (seed) => {
  const { program, inputs } = operatorProgram(randomGraph(seed, 14, wideSizes));
  const wanted = await (await new ReferenceExecutor(noWeights).compile(program)).run(inputs);
  const found = await (await executor.compile(program)).run(inputs);
  expect(relativeDistance(found.gradients, wanted.gradients)).toBeLessThan(1e-4);
});

it.each([
  ['the built-in model and random graphs', [String(graphs)]],
  ['a decoder', ['0', goldenPath('models', 'llama_tied')]],
])('both compilers give the same bits for %s', async (_, given) => {
  const program = join(import.meta.dirname, '../../support/kernel-results.ts');
  const hashesWith = async (...flags: readonly string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [...flags, program, ...given])).stdout;
  const quick = await hashesWith('--liftoff-only');
  expect(quick).toMatch(/^prefix [\da-f]{64}$/m);
  // Function 1 of a module is its kernel; this leaves the assembler to the quick compiler.
  expect(await hashesWith('--wasm-tier-mask-for-testing=2')).toBe(quick);
});
