import { Worker } from 'node:worker_threads';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RunInputs } from '../../../../src-enclave/ml/engine/executor.ts';
import { OnnxExecutor } from '../../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { WasmExecutor } from '../../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import type { Multiplier } from '../../../../src-enclave/ml/engine/shielded/multiplier.ts';
import { ShieldedExecutor } from '../../../../src-enclave/ml/engine/shielded/shielded-executor.ts';
import { withInt8Weights } from '../../../../src-enclave/ml/model/checkpoint.ts';
import {
  ModelDefinition,
  type AdapterConfig,
  type HeadConfig,
} from '../../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../../src-enclave/ml/model/weights/weight-source.ts';
import { batchInputs } from '../../../../src-enclave/ml/training/batching/collate.ts';
import { ModelSession } from '../../../../src-enclave/ml/training/model-session.ts';
import { largestDifference, openGolden } from '../../../support/golden-models.ts';
import { PlainMultiplier, Recorder, withoutMasks } from '../../../support/multipliers.ts';
import {
  languageModel,
  lora,
  meanHead,
  someParameters,
  tinyTexts,
  type TinyModel,
} from '../../training/tiny-models.ts';

const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 3, projectionSize: null };
const closing: (() => Promise<void>)[] = [];
afterAll(async () => {
  for (const close of closing) await close();
});

function engines(
  model: TinyModel,
  adapter: AdapterConfig,
  head: HeadConfig,
  Inner: typeof OnnxExecutor | typeof WasmExecutor = OnnxExecutor,
  texts = 4,
) {
  const checkpoint = withInt8Weights(openGolden(model));
  const weights = weightSource(checkpoint.weights);
  const plain = new OnnxExecutor(weights, { threads: 1 });
  const [accelerator, masks] = [new Recorder(new PlainMultiplier()), new Recorder(new PlainMultiplier())];
  const shieldedBy = (multipliers: { readonly accelerator: Multiplier; readonly masks: Multiplier }) =>
    new ShieldedExecutor({ weights, inner: new Inner(weights, { threads: 1 }), ...multipliers });
  const shielded = shieldedBy({ accelerator, masks });
  const unmasked = shieldedBy(withoutMasks(new PlainMultiplier()));
  closing.push(async () => {
    await Promise.all([plain.dispose(), shielded.dispose(), unmasked.dispose()]);
    checkpoint.close();
  });
  const definition = new ModelDefinition(checkpoint.config, adapter, head);
  const session = new ModelSession(definition, plain);
  const batch = batchInputs(tinyTexts(head, texts), session.shape(texts), texts);
  const inputs: RunInputs = {
    inputs: batch.inputs,
    parameters: someParameters(definition),
    dropout: { seed: 4, step: 2 },
  };
  return { plain, shielded, unmasked, accelerator, masks, inputs, program: definition.program(batch.bucket, 'train') };
}

/** Chi-square of the bytes against the uniform distribution, in deviations from what chance gives. */
function surprise(bytes: readonly Uint8Array[]): number {
  const counts = new Float64Array(256);
  for (const piece of bytes) for (const byte of piece) counts[byte] = (counts[byte] ?? 0) + 1;
  const expected = counts.reduce((sum, count) => sum + count, 0) / 256;
  const chiSquare = counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
  return (chiSquare - 255) / Math.sqrt(510);
}

describe('a shielded step', () => {
  it.each([
    ['LoRA on an encoder that classifies', 'bert', { ...lora, dropout: 0.2 }, meanHead(0.1)],
    ['P-tuning v2 on an encoder', 'bert', prefix, meanHead()],
    ['LoRA on a language model', 'llama_tied', lora, languageModel],
    ['P-tuning v2 on a language model', 'llama_tied', prefix, languageModel],
  ] as const)('gives the loss and the gradients of the plain int8 step: %s', async (_name, model, adapter, head) => {
    const { plain, shielded, inputs, program } = engines(
      model,
      adapter,
      head,
      adapter === prefix ? WasmExecutor : OnnxExecutor,
    );
    const expected = await (await plain.compile(program)).run(inputs);
    const compiled = await shielded.compile(program);
    const gradients = expected.gradients.slice();
    const size = Math.hypot(...gradients) / Math.sqrt(gradients.length);
    // Twice: the second run uses memory again, and masks that were prepared.
    for (const prepares of [false, true]) {
      if (prepares) await compiled.prepare();
      const actual = await compiled.run(inputs);
      const losses = [actual, expected].map(({ outputs }) => outputs.get('loss')?.[0] ?? Number.NaN);
      expect(losses[0]).toBeCloseTo(losses[1] ?? 0, 4);
      expect(largestDifference(actual.gradients, gradients)).toBeLessThan(5e-3 * size);
    }
    expect(shielded.costs.exchanges).toBeGreaterThan(0);
  });

  it('requests the rows of a large batch in parts, and gives the gradients of the plain step', async () => {
    const small = engines('bert', lora, meanHead());
    await (await small.shielded.compile(small.program)).run(small.inputs);
    const { plain, shielded, inputs, program } = engines('bert', lora, meanHead(), OnnxExecutor, 32);
    const { gradients } = await (await plain.compile(program)).run(inputs);
    const actual = await (await shielded.compile(program)).run(inputs);
    const size = Math.hypot(...gradients) / Math.sqrt(gradients.length);
    expect(largestDifference(actual.gradients, gradients)).toBeLessThan(5e-3 * size);
    expect(shielded.costs.exchanges).toBeGreaterThan(small.shielded.costs.exchanges);
  });

  it('gives the same bits without pads, which the accuracy measurements rely on', async () => {
    const { shielded, unmasked, inputs, program } = engines('llama_tied', lora, languageModel);
    const [masked, bare] = [await shielded.compile(program), await unmasked.compile(program)];
    for (const step of [2, 3, 4]) {
      const given = { ...inputs, dropout: { seed: 4, step } };
      expect(await bare.run(given)).toEqual(await masked.run(given));
    }
  });

  it('does not clone all parameters for each stage if they are not in shared memory', async () => {
    const { shielded, inputs, program } = engines('bert', lora, meanHead(), WasmExecutor);
    const compiled = await shielded.compile(program);
    const expected = await compiled.run(inputs);
    const posted = vi.spyOn(Worker.prototype, 'postMessage');
    onTestFinished(() => posted.mockRestore());
    const parameters = inputs.parameters.slice();
    expect(await compiled.run({ ...inputs, parameters })).toEqual(expected);
    const sent = posted.mock.calls.flatMap(([message]) => {
      const given: RunInputs = message.request.given;
      return Array.from(given.inputs.values(), ({ buffer }) => buffer);
    });
    expect(sent.length).toBeGreaterThan(10);
    expect(sent.includes(parameters.buffer)).toBe(false);
  });

  it('uses no pad that was prepared for an aborted run', async () => {
    const { shielded, masks, inputs, program } = engines('bert', lora, meanHead());
    const compiled = await shielded.compile(program);
    const expected = (await compiled.run(inputs)).outputs.get('loss');
    await compiled.prepare();
    const stop = new AbortController();
    const broken = compiled.run(inputs, stop.signal);
    stop.abort(new Error('stopped'));
    await expect(broken).rejects.toBeDefined();
    masks.seen.splice(0);
    expect((await compiled.run(inputs)).outputs.get('loss')).toEqual(expected);
    expect(masks.seen.length).toBeGreaterThan(5);
  });

  it('shows each accelerator uniform bytes only, over whole runs', async () => {
    const { shielded, accelerator, masks, inputs, program } = engines('llama_tied', lora, languageModel);
    const compiled = await shielded.compile(program);
    for (let run = 0; run < 3; run++) await compiled.run(inputs);
    for (const { seen } of [accelerator, masks]) {
      expect(seen.length).toBeGreaterThan(30);
      expect(Math.abs(surprise(seen.map(({ question }) => question)))).toBeLessThan(7);
    }
  });
});
