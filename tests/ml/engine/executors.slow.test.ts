import { afterAll, describe, expect, it } from 'vitest';
import { EngineLender } from '../../../src-enclave/ml/engine/remote/engine-lender.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { ReferenceExecutor } from '../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { loadLibrary } from '../../../src-enclave/ml/engine/tfjs/load-library.ts';
import { TfjsExecutor } from '../../../src-enclave/ml/engine/tfjs/tfjs-executor.ts';
import { WasmExecutor } from '../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { operatorCases } from '../../support/operator-cases.ts';
import { randomGraph } from '../../support/random-graphs.ts';
import { borrow } from '../../support/borrow.ts';
import { operatorProgram } from '../../support/programs.ts';
import { noWeights } from '../../../src-enclave/ml/engine/executor.ts';

const reference = new ReferenceExecutor(noWeights);
const onnx = new OnnxExecutor(noWeights, { threads: 1 });
const tfjs = new TfjsExecutor(noWeights, { threads: 1 });
const wasm = new WasmExecutor(noWeights, { threads: 2 });
const lent = borrow(new EngineLender(onnx).lend());
afterAll(async () => await Promise.all([onnx.dispose(), tfjs.dispose(), wasm.dispose()]));

describe.each([onnx, tfjs, wasm, lent])('$name equals the float64 reference', (executor) => {
  it.each(operatorCases.map((operatorCase) => [operatorCase.name, operatorCase] as const))(
    '%s',
    async (_, operatorCase) => {
      const { program, inputs } = operatorProgram(operatorCase);
      const expected = await (await reference.compile(program)).run(inputs);
      const compiled = await executor.compile(program);
      const actual = await compiled.run(inputs);
      const compare = (a: Float32Array | undefined, b: Float32Array | undefined): void => {
        expect(a?.length).toBe(b?.length);
        for (const [index, value] of (b ?? []).entries()) expect(a?.[index]).toBeCloseTo(value, 5);
      };
      compare(actual.outputs.get('result'), expected.outputs.get('result'));
      compare(actual.outputs.get('loss'), expected.outputs.get('loss'));
      compare(actual.gradients, expected.gradients);
      await compiled.dispose();
    },
  );
});

describe('all executors agree', () => {
  it.each(Array.from({ length: 60 }, (_, seed) => seed))('on random graph %i', async (seed) => {
    const { program, inputs } = operatorProgram(randomGraph(seed));
    const [expected, ...others] = await Promise.all(
      [reference, onnx, tfjs, wasm].map(async (executor) => {
        const compiled = await executor.compile(program);
        const { outputs, gradients } = await compiled.run(inputs);
        await compiled.dispose();
        return [...expectDefined(outputs.get('result'), 'result'), ...gradients];
      }),
    );
    const wanted = expectDefined(expected, 'reference');
    const largest = wanted.reduce((most, value) => Math.max(most, Math.abs(value)), 1);
    expect(largest).toBeLessThan(1e6);
    for (const values of others)
      for (const [index, value] of wanted.entries())
        expect(Math.abs((values[index] ?? Number.NaN) - value) / largest).toBeLessThan(1e-4);
  });
});

describe('TfjsExecutor', () => {
  it.runIf(process.env['CLOISTER_TFJS_NODE'])('loads the native library if its folder is configured', async () => {
    const { name } = await loadLibrary({ backend: null, threads: 1 });
    expect(name).toBe('tfjs-node 4.22.0');
  });

  it('holds no tensor after a run, nor after one that was stopped', async () => {
    const { program, inputs } = operatorProgram(randomGraph(1));
    const compiled = await tfjs.compile(program);
    const before = tfjs.heldTensors;
    await compiled.run(inputs);
    await expect(compiled.run(inputs, AbortSignal.abort())).rejects.toMatchObject({ code: 'cancelled' });
    expect(tfjs.heldTensors).toBe(before);
  });
});

describe.each([
  { open: onnx, Kind: OnnxExecutor },
  { open: wasm, Kind: WasmExecutor },
])('$open.name', ({ open, Kind }) => {
  const [first] = operatorCases;
  it('names an input of the wrong length', async () => {
    const gather = operatorCases.find(({ name }) => name === 'gather');
    if (!gather) throw new Error('no gather case');
    const { program, inputs } = operatorProgram(gather);
    const compiled = await open.compile(program);
    await expect(compiled.run({ ...inputs, inputs: new Map([['ids', new Int32Array(2)]]) })).rejects.toThrow(
      /input ids/,
    );
    await expect(compiled.run({ ...inputs, inputs: new Map() })).rejects.toThrow(/input ids/);
  });

  it('stops when the signal is aborted', async () => {
    if (!first) throw new Error('no cases');
    const { program, inputs } = operatorProgram(first);
    const compiled = await open.compile(program);
    await expect(compiled.run(inputs, AbortSignal.abort())).rejects.toMatchObject({ code: 'cancelled' });
    const controller = new AbortController();
    const running = compiled.run(inputs, controller.signal);
    controller.abort();
    await expect(running).rejects.toMatchObject({ code: 'cancelled' });
    await expect(compiled.run(inputs)).resolves.toBeDefined();
  });

  it('fails every later call after it was closed', async () => {
    if (!first) throw new Error('no cases');
    const executor = new Kind(noWeights, { threads: 1 });
    const { program, inputs } = operatorProgram(first);
    const compiled = await executor.compile(program);
    await executor.dispose();
    await expect(compiled.run(inputs)).rejects.toMatchObject({ code: 'cancelled' });
  });
});
