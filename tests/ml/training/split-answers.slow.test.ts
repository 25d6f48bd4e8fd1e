// A model in two halves answers what the whole one answers: classes, losses, and text word by word.

import { expect, it, onTestFinished } from 'vitest';
import {
  decodeSplitMessage,
  encodeSplitMessage,
  type SplitQuestion,
} from '../../../src-enclave/common/wire/split-messages.ts';
import { ModelDefinition, type HeadConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { cutLimits } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import { greedy } from '../../../src-enclave/ml/training/generation/sampling.ts';
import { ModelSession, type AnsweringModel } from '../../../src-enclave/ml/training/model-session.ts';
import { BackModel } from '../../../src-enclave/ml/training/activations/split-answers.ts';
import { frontModel, type Ask } from '../../../src-enclave/ml/training/activations/front-model.ts';
import { makeExecutor, openGolden } from '../../support/golden-models.ts';
import { languageModel, lora, meanHead, someParameters, tinyTexts } from './tiny-models.ts';

const cut = 1;

/** The whole model, and the same one cut: the front has none of what was trained. */
function opened(model: string, head: HeadConfig) {
  const checkpoint = openGolden(model);
  const executor = makeExecutor('onnx', checkpoint);
  const layersToTransform = Array.from({ length: checkpoint.config.layers - cut }, (_, index) => cut + index);
  const definition = new ModelDefinition(checkpoint.config, { ...lora, layersToTransform }, head);
  const whole = new ModelSession(definition, executor);
  const parameters = someParameters(definition);
  const back = new BackModel(definition, executor, cut, parameters, cutLimits(definition, { maxTokens: 64 }));
  onTestFinished(async () => {
    await back.dispose();
    await whole.dispose();
    await executor.dispose();
    checkpoint.close();
  });
  const frontOf = (hospital: string): AnsweringModel => {
    const ask: Ask = async (question, tensors) => {
      const asked = decodeSplitMessage(encodeSplitMessage(question, tensors));
      const answer = await back.answer(hospital, question, asked.tensors);
      return decodeSplitMessage(encodeSplitMessage(answer.message, answer.tensors));
    };
    return frontModel(whole, executor, cut, new Float32Array(parameters.length), ask);
  };
  return { whole, front: frontOf('ash'), frontOf, back, parameters };
}

it.each([
  ['bert', meanHead()],
  ['llama_tied', languageModel],
] as const)('%s predicts the same when split in two', async (model, head) => {
  const { whole, front, parameters } = opened(model, head);
  const texts = tinyTexts(head, 5);
  const expected = await whole.predict(texts, 8, parameters);
  const given = await front.predictor(parameters)(texts, 8);
  const labelled = expected.batch.labelled;
  const close = (one: Float32Array, other: Float32Array, count: number): void => {
    for (let at = 0; at < count; at++) expect(one[at]).toBeCloseTo(other[at] ?? Number.NaN, 5);
  };
  close(given.rowLosses, expected.rowLosses, labelled);
  if (head.kind === 'classification') close(given.logits, expected.logits, texts.length * head.classes);
});

const prompts = [
  [5, 19, 33],
  [7, 21, 40, 41, 42],
];

async function written(model: AnsweringModel, parameters: Float32Array, stops: readonly number[]) {
  const options = { maxNewTokens: 9, stopIds: new Set(stops), sampling: greedy, seed: 1 };
  const steps: (readonly (number | null)[])[] = [];
  for await (const next of model.generator.generate(prompts, parameters, options)) steps.push(next);
  return steps;
}

it.each(['gpt2', 'qwen3', 'llama_gqa_untied'])('%s generates the same tokens when split in two', async (model) => {
  const { whole, front, parameters } = opened(model, languageModel);
  const expected = await written(whole, parameters, []);
  expect(expected).toHaveLength(9);
  expect(await written(front, parameters, [])).toEqual(expected);
  const stop = expected[1]?.[0] ?? 0;
  expect(await written(front, parameters, [stop])).toEqual(await written(whole, parameters, [stop]));
});

it('generates for several hospitals concurrently what each would get alone', async () => {
  const { front, frontOf, parameters } = opened('gpt2', languageModel);
  const alone = await written(front, parameters, []);
  const order: string[] = [];
  const asking = async (hospital: string) => {
    const model = frontOf(hospital);
    const generate: AnsweringModel['generator']['generate'] = async function* (...given) {
      for await (const next of model.generator.generate(...given)) {
        order.push(hospital);
        yield next;
      }
    };
    return await written({ ...model, generator: { generate } }, parameters, []);
  };
  expect(await Promise.all([asking('birch'), asking('cedar')])).toEqual([alone, alone]);
  // Nobody waits until the other's answer is whole.
  expect(order.indexOf('cedar')).toBeLessThan(order.lastIndexOf('birch'));
  expect(order.indexOf('birch')).toBeLessThan(order.lastIndexOf('cedar'));
});

it('refuses hidden states whose size does not match the request', async () => {
  const { back } = opened('bert', meanHead());
  const tensors = new Map([['hidden', { shape: [4], values: new Float32Array(4) }]]);
  const question: SplitQuestion = { kind: 'predict', texts: [{ tokens: 3, label: 0, answer: [] }] };
  await expect(back.answer('ash', question, tensors)).rejects.toMatchObject({
    code: 'message-unexpected',
  });
  await expect(back.answer('ash', { kind: 'go-on' }, tensors)).rejects.toMatchObject({ code: 'message-unexpected' });
});

it('refuses a request that would exhaust its memory, and tokens beyond the response limit', async () => {
  const { back, whole } = opened('gpt2', languageModel);
  const { maxPositions, hiddenSize } = whole.definition.config;
  const hidden = (rows: number) =>
    new Map([['hidden', { shape: [rows, hiddenSize], values: new Float32Array(rows * hiddenSize) }]]);
  const refused = { code: 'message-unexpected' };
  const sizes = { prompts: [3], maxNewTokens: 2, batch: 1, promptTokens: 1 };
  const write: SplitQuestion = { kind: 'write', ...sizes, stopIds: [], sampling: greedy, seed: 1 };
  const large = { ...write, batch: 64, maxNewTokens: maxPositions };
  await expect(back.answer('ash', large, hidden(64 * 16))).rejects.toMatchObject(refused);
  await expect(back.answer('ash', { ...write, prompts: [maxPositions] }, hidden(16))).rejects.toMatchObject(refused);
  const long: SplitQuestion = { kind: 'predict', texts: [{ tokens: 65, label: -1, answer: [] }] };
  await expect(back.answer('ash', long, hidden(65))).rejects.toMatchObject(refused);
  await back.answer('ash', write, hidden(16));
  await back.answer('ash', { kind: 'go-on' }, hidden(1));
  await expect(back.answer('ash', { kind: 'go-on' }, hidden(1))).rejects.toMatchObject(refused);
});
