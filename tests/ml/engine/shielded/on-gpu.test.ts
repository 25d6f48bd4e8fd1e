// Tests the accelerator on WebGPU, if the environment names a driver. CI has one in software (.ci/tools/software-gpu).

import { InferenceSession } from 'onnxruntime-node';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { OnnxExecutor } from '../../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { Accelerator } from '../../../../src-enclave/ml/engine/shielded/accelerator.ts';
import { GpuProduct } from '../../../../src-enclave/ml/engine/shielded/gpu-product.ts';
import type { Multiplier } from '../../../../src-enclave/ml/engine/shielded/multiplier.ts';
import { openRing } from '../../../../src-enclave/ml/engine/shielded/ring-choice.ts';
import { ShieldedExecutor } from '../../../../src-enclave/ml/engine/shielded/shielded-executor.ts';
import { withInt8Weights } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../../src-enclave/ml/model/weights/weight-source.ts';
import { ModelSession } from '../../../../src-enclave/ml/training/model-session.ts';
import { startAccelerators } from '../../../../src-enclave/workflows/host/accelerator-host.ts';
import { openGolden } from '../../../support/golden-models.ts';
import { PlainMultiplier, Recorder, ringProduct, wordsOf } from '../../../support/multipliers.ts';
import { languageModel, lora, someParameters, tinyTexts } from '../../training/tiny-models.ts';

const hasGpu = process.env['VK_DRIVER_FILES'] !== undefined;

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Counts wrong results. The first rows and columns have the extremes of signed bytes, and so give the largest sums. */
async function wrongResults(ring: Multiplier, rows: number, inner: number, outer: number): Promise<number> {
  onTestFinished(async () => await ring.dispose());
  const scattered = (i: number): number => Math.imul(i + 1, 0x9e_37_79_b9);
  const values = new Int8Array(inner * outer).map((_, i) => [127, -127, -128][i % outer] ?? scattered(i) >> 24);
  const extremes = [0x7f_7f_7f_7f, 0x7f_7f_7f_80, -1, 2 ** 31];
  const x = new Int32Array(rows * inner).map((_, i) => extremes[Math.floor(i / inner)] ?? scattered(i));
  await ring.load(3, { values, inner, outer });
  const answer = new Uint8Array(4 * rows * outer).fill(7);
  await ring.multiply(3, new Uint8Array(x.buffer), answer);
  const expected = ringProduct(x, { values, inner, outer });
  return wordsOf(answer).filter((word, i) => word !== expected[i]).length;
}

/** Returns the losses and gradients of two training steps. */
async function shieldedSteps(accelerator: Multiplier) {
  const checkpoint = withInt8Weights(openGolden('llama_tied'));
  const weights = weightSource(checkpoint.weights);
  const inner = new OnnxExecutor(weights, { threads: 1 });
  const executor = new ShieldedExecutor({ weights, inner, accelerator, masks: new PlainMultiplier() });
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  const definition = new ModelDefinition(checkpoint.config, lora, languageModel);
  const session = new ModelSession(definition, executor);
  const steps = [];
  for (const batch of [2, 4]) {
    const texts = tinyTexts(languageModel, batch);
    const dropout = { seed: 1, step: batch };
    const { loss, gradients } = await session.step(texts, batch, batch, someParameters(definition), dropout);
    steps.push({ loss, gradients: gradients.slice() });
  }
  return steps;
}

// The CPU also runs both graphs, because CUDA's int8 form has no software device.
describe.each([
  ['cpu', 'int8'],
  ['cpu', 'float32'],
  ['webgpu', 'float32'],
] as const)('the GPU’s graph on %s in %s', (provider, form) => {
  it.skipIf(provider !== 'cpu' && !hasGpu).each([
    [1, 16, 16],
    [7, 1024 + 48, 80],
    [5, 2 ** 14 + 16, 16],
    [33, 16, 2 ** 14 + 16],
  ])('is exact for %i rows and a matrix of %i by %i', { timeout: 120_000 }, async (rows, inner, outer) => {
    expect(await wrongResults(new GpuProduct(provider, form), rows, inner, outer)).toBe(0);
  });
});

describe.skipIf(!hasGpu)('an accelerator on WebGPU', { timeout: 600_000 }, () => {
  it('gives the CPU’s training steps bit for bit, and uploads each matrix once', async () => {
    vi.stubEnv('CLOISTER_GPU', 'webgpu');
    const processor = await openRing(1, 'processor');
    expect(processor.name).toContain('cpu');
    const expected = await shieldedSteps(processor);
    const gpu = new Recorder(await openRing(1, 'any'));
    const created = vi.spyOn(InferenceSession, 'create');
    const sessions: InferenceSession = Reflect.get(InferenceSession, 'prototype');
    const ran = vi.spyOn(sessions, 'run');
    expect(await shieldedSteps(gpu)).toEqual(expected);

    const onGpuOnly = { executionProviders: ['webgpu'], extra: { session: { disable_cpu_ep_fallback: '1' } } };
    expect(gpu.matrices.size).toBeGreaterThan(8);
    expect(created).toHaveBeenCalledTimes(gpu.matrices.size);
    for (const [, options] of created.mock.calls) expect(options).toMatchObject(onGpuOnly);
    // Every product reaches the device, and carries nothing but its padded rows.
    const inputs = ran.mock.calls.flatMap(([feeds]) => Object.values(feeds));
    expect(inputs.map(({ size }) => size)).toEqual(gpu.seen.map(({ question }) => question.length));
  });

  it('refuses an operator that the device lacks, instead of running it on the CPU', async () => {
    await expect(wrongResults(new GpuProduct('webgpu', 'int8'), 1, 16, 16)).rejects.toThrow(/fallback to CPU/);
  });

  it('also runs in a process that a training starts', async () => {
    vi.stubEnv('CLOISTER_GPU', 'webgpu');
    const { addresses, stop } = await startAccelerators(1, 1);
    onTestFinished(stop);
    const accelerator = new Accelerator(addresses[0] ?? '');
    expect(await wrongResults(accelerator, 6, 48, 32)).toBe(0);
    expect(accelerator.name).toMatch(/webgpu, float32 products$/);
  });
});
