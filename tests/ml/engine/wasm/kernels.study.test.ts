// Kernels are written for whatever a graph holds, and V8 compiles each twice: at once, and with joined vectors when it has run often.

import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import wabt from 'wabt';
import { layOutParameters } from '../../../../src-enclave/ml/engine/parameter-layout.ts';
import { ReferenceExecutor } from '../../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { relativeDistance } from '../../../../src-enclave/ml/engine/relative-distance.ts';
import { softmaxKernel } from '../../../../src-enclave/ml/engine/wasm/kernels/softmax-kernel.ts';
import { WasmExecutor } from '../../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { Graph } from '../../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../../src-enclave/ml/tensor/operators.ts';
import { goldenPath } from '../../../support/golden.ts';
import { operatorProgram } from '../../../support/programs.ts';
import { noWeights } from '../../../../src-enclave/ml/engine/executor.ts';
import { randomGraph, wideSizes } from '../../../support/random-graphs.ts';
import { caseCount } from '../../../support/soak.ts';

const graphs = caseCount({ usual: 12, soak: 400 });
const executor = new WasmExecutor(noWeights, { threads: 2 });
afterAll(async () => await executor.dispose());

it.each(Array.from({ length: graphs }, (_, seed) => seed))('random graph %i with wide rows is right', async (seed) => {
  const { program, inputs } = operatorProgram(randomGraph(seed, 14, wideSizes));
  const wanted = await (await new ReferenceExecutor(noWeights).compile(program)).run(inputs);
  const found = await (await executor.compile(program)).run(inputs);
  expect(relativeDistance(found.gradients, wanted.gradients)).toBeLessThan(1e-4);
});

it('computes logarithms over the whole float32 range', async () => {
  const edges = [0, -0, -1, Infinity, -Infinity, Number.NaN, 1, 1e-45, 1e-40, 3.4e38];
  const x = Float32Array.from([...edges, ...Array.from({ length: 4000 }, (_, place) => 1.043 ** (place - 2000))]);
  const graph = new Graph();
  const outputs = new Map([['log', operators(graph).log(graph.input('x', [x.length]))]]);
  const compiled = await executor.compile({ graph, outputs, layout: layOutParameters([]), gradients: [] });
  const given = { inputs: new Map([['x', x]]), parameters: new Float32Array(), dropout: { seed: 0, step: 0 } };
  const found = [...((await compiled.run(given)).outputs.get('log') ?? [])];
  const wanted = Array.from(x, Math.log);
  expect(found.slice(0, 7)).toEqual(wanted.slice(0, 7));
  const errors = wanted.map((log, place) => Math.abs((found[place] ?? 0) - log) / Math.max(Math.abs(log), 1e-9));
  expect(Math.max(...errors.slice(7))).toBeLessThan(3e-7);
});

it.each([
  ['the built-in model and random graphs', [String(graphs)]],
  ['a decoder', ['0', goldenPath('models', 'llama_tied')]],
])('both compilers give the same bits for %s', async (_, given) => {
  const program = join(import.meta.dirname, '../../../support/kernel-results.ts');
  const hashesWith = async (...flags: readonly string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [...flags, program, ...given])).stdout;
  const quick = await hashesWith('--liftoff-only');
  expect(quick).toMatch(/^prefix [\da-f]{64}$/m);
  // Function 0 of a module is its kernel; this leaves the assembler to the quick compiler.
  expect(await hashesWith('--wasm-tier-mask-for-testing=1')).toBe(quick);
});

const hasAvx2 = existsSync('/proc/cpuinfo') && readFileSync('/proc/cpuinfo', 'utf8').includes(' avx2');

it.runIf(hasAvx2).each(['forward', 'backward'] as const)('V8 revectorises the %s softmax', async (pass) => {
  const text = softmaxKernel({ kind: 'softmax', pass });
  const features = { threads: true, relaxed_simd: true, multi_memory: true };
  const { buffer } = (await wabt()).parseWat('softmax', text, features).toBinary({});
  const flags = ['--experimental-wasm-revectorize', '--no-liftoff', '--no-wasm-lazy-compilation', '--print-wasm-code'];
  const compiling = `new WebAssembly.Module(Uint8Array.of(${buffer.join()}))`;
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, '--input-type=commonjs', '-e', compiling]);
  expect(new Set(stdout.match(/(?<=vfmadd\d+ps )[xy]mm/g))).toEqual(new Set(['ymm']));
});
