// What a person can begin: every kind of LoRA starts as the base model, and each trained tensor, a prompt's too, moves.

import { expect, it } from 'vitest';
import { defineModel, initialParameters } from '../../../src-enclave/workflows/runs/run-model.ts';
import { initAdamW, updateAdamW } from '../../../src-enclave/ml/training/optimizer/adamw.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { makeExecutor, openGolden } from '../../support/golden-models.ts';
import { languageModel, tinyTexts } from '../../ml/training/tiny-models.ts';

const choices = {
  adapter: 'lora',
  rank: 2,
  alpha: 4,
  dropout: 0,
  targets: ['q', 'v'],
  rslora: false,
  virtualTokens: 3,
  projection: false,
} as const;

it.each([
  ['LoRA', 'llama_tied', {}],
  ['LoRA on embeddings', 'llama_tied', { targets: ['q', 'embeddings'] }],
  ['DoRA', 'llama_tied', { dora: true }],
  ['DoRA on embeddings', 'llama_tied', { dora: true, targets: ['embeddings'] }],
  ['LoRA with biases', 'qwen2', { biases: true }],
  ['DoRA with biases', 'gpt2', { dora: true, biases: true }],
  ['a prompt', 'llama_tied', { adapter: 'prompt' }],
] as const)('%s on %s', async (_, model, change) => {
  const checkpoint = openGolden(model);
  const executor = makeExecutor('onnx', checkpoint);
  const task = { task: 'generation', classes: 0 } as const;
  const definition = defineModel(checkpoint, { ...choices, ...change }, task);
  const session = new ModelSession(definition, executor);
  const parameters = initialParameters(definition, 1, checkpoint);
  const texts = tinyTexts(languageModel, 4);
  const lossOf = async (of: ModelSession, values: Float32Array): Promise<number> =>
    (await of.predict(texts, 4, values)).rowLosses.reduce((sum, loss) => sum + loss, 0);

  const loss = await lossOf(session, parameters);
  const plain = defineModel(checkpoint, choices, task);
  const ofBase = await lossOf(new ModelSession(plain, executor), new Float32Array(plain.layout.length));
  expect(Math.abs(loss - ofBase)).toBeLessThan(
    definition.adapterConfig.kind === 'prompt' ? Number.POSITIVE_INFINITY : 1e-4,
  );
  const before = parameters.slice();
  const state = initAdamW(parameters.length);
  const segments = [{ start: 0, end: parameters.length, learningRate: 1e-2 }];
  for (let step = 0; step < 3; step++) {
    const { gradients } = await session.step(texts, 4, 4, parameters, { seed: 1, step });
    updateAdamW(state, parameters, gradients, { segments });
  }
  expect(await lossOf(session, parameters)).toBeLessThan(loss);
  for (const { name, offset, length } of definition.layout.entries)
    expect(parameters.subarray(offset, offset + length), name).not.toEqual(before.subarray(offset, offset + length));
  await session.dispose();
  await executor.dispose();
  checkpoint.close();
});

it.each([
  [{ adapter: 'prompt' }, /--adapter prompt/],
  [{ targets: ['embeddings'] }, /--targets embeddings/],
] as const)('refuses %j in split training', (change, message) => {
  const checkpoint = openGolden('llama_tied');
  const split = { task: 'generation', classes: 0, split: { cut: 1 } } as const;
  expect(() => defineModel(checkpoint, { ...choices, ...change }, split)).toThrow(message);
  checkpoint.close();
});
