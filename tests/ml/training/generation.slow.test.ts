// Writing with a cache gives what reading the whole text again for each token gives, for every family of decoders.

import { describe, expect, it, onTestFinished } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { relativeDistance } from '../../../src-enclave/ml/engine/relative-distance.ts';
import { ModelDefinition, type AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { WasmExecutor } from '../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { integerTensor } from '../../support/integer-tensor.ts';
import { TextGenerator } from '../../../src-enclave/ml/training/generation/generation.ts';
import { chooseToken, greedy } from '../../../src-enclave/ml/training/generation/sampling.ts';
import {
  defaultPositions,
  goldenIo,
  goldenModels,
  makeExecutor,
  openGolden,
  runOnce,
} from '../../support/golden-models.ts';
import { languageModel, lora, someParameters } from './tiny-models.ts';

const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 3, projectionSize: null };
const random = createRandom(1, 'test');

function opened(model: string, adapter: AdapterConfig, isInt16 = false) {
  const checkpoint = openGolden(model);
  const executor = isInt16
    ? new WasmExecutor(weightSource(checkpoint.weights), { threads: 2 })
    : makeExecutor('onnx', checkpoint);
  const definition = new ModelDefinition(checkpoint.config, adapter, languageModel);
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  return { checkpoint, executor, definition, generator: new TextGenerator(definition, executor) };
}

async function written(
  generator: TextGenerator,
  prompts: readonly (readonly number[])[],
  parameters: Float32Array,
  stopIds: readonly number[],
  maxNewTokens = 12,
): Promise<readonly (readonly number[])[]> {
  const options = { maxNewTokens, stopIds: new Set(stopIds), sampling: greedy, seed: 1 };
  const answers = prompts.map((): number[] => []);
  for await (const next of generator.generate(prompts, parameters, options))
    for (const [row, id] of next.entries()) if (id !== null) answers[row]?.push(id);
  return answers;
}

const decoders = goldenModels().filter(({ name }) =>
  /^(gemma3|glm4?|gpt2|granite|smollm3|phi3|llama_gqa_untied|llama_rope3|qwen[23])$/.test(name),
);

describe.each(decoders)('$name', ({ name }) => {
  it('generates the same tokens as transformers, in a batch with other prompts', async () => {
    const { definition, generator } = opened(name, { ...lora, targets: 'all-linear' });
    const io = goldenIo(name);
    const prompt = [...integerTensor(io, 'greedy_prompt').values];
    const expected = [...integerTensor(io, 'greedy_output').values].slice(prompt.length);
    const [first, second] = await written(
      generator,
      [prompt, [...prompt, ...expected.slice(0, 3)]],
      new Float32Array(definition.layout.length),
      [],
      expected.length,
    );
    // The reference was kept from ending with token 2.
    const end = first?.includes(2) ? first.indexOf(2) : expected.length;
    expect(end).toBeGreaterThan(3);
    expect(first?.slice(0, end)).toEqual(expected.slice(0, end));
    expect(second?.slice(0, end - 3)).toEqual(expected.slice(3, end));
  });
});

describe('with trained virtual tokens', () => {
  it.each([
    ['llama_gqa_untied', prefix],
    ['gpt2', prefix],
    ['gemma3', prefix],
    ['gemma3', { kind: 'prompt', virtualTokens: 3 }],
    ['qwen3', { kind: 'prompt', virtualTokens: 3 }],
  ] as const)('%s generates the same tokens as when the whole text is recomputed (%j)', async (name, adapter) => {
    const { checkpoint, executor, definition, generator } = opened(name, adapter);
    const parameters = someParameters(definition);
    const prompt = [5, 19, 33];
    const row = [...prompt];
    while (row.length < 8) {
      const shape = { batch: 1, tokens: row.length };
      const { outputs } = await runOnce(
        executor,
        definition.inspection(shape),
        {
          ids: Int32Array.from(row),
          mask: new Int32Array(row.length).fill(1),
          positions: defaultPositions(shape, definition.virtualTokens),
        },
        parameters,
      );
      const logits = (outputs.get('logits') ?? new Float32Array()).slice(-checkpoint.config.vocabSize);
      row.push(chooseToken(logits, greedy, random));
    }
    const [answer] = await written(generator, [prompt], parameters, [], 5);
    expect(answer).toEqual(row.slice(3));
    const stop = row[5] ?? 0;
    expect(await written(generator, [prompt], parameters, [stop], 5)).toEqual([row.slice(3, row.indexOf(stop, 3))]);
  });
});

it('int16 caches keys and values between tokens, and does not mix up the caches of two batches', async () => {
  const logitsOf = async (isInt16: boolean): Promise<Float32Array> => {
    const { definition, generator } = opened('gemma3', prefix, isInt16);
    const open = (...prompts: readonly number[][]) =>
      generator.open(prompts, someParameters(definition), { maxNewTokens: 9 });
    const [one, other] = [open([5, 19, 33], [7]), open([8, 9], [40, 3, 11])];
    const all = [await one.read(null), await other.read(null)];
    for (const [id, texts] of [one, one, one, other, other, other, other, one].entries())
      all.push(await texts.advance([id + 3, id === 2 ? null : 20], null));
    return Float32Array.from(all.flatMap((logits) => [...logits]));
  };
  expect(relativeDistance(await logitsOf(true), await logitsOf(false))).toBeLessThan(1e-3);
});

it('prompts that are prefilled in parts generate the same tokens together as alone', async () => {
  const { definition, generator } = opened('llama_gqa_untied', lora);
  const parameters = someParameters(definition);
  const prompts = Array.from({ length: 67 }, (_, row) => [3 + (row % 29), 4 + (row % 7)].slice(row % 2));
  const together = await written(generator, prompts, parameters, [], 4);
  for (const row of [0, 33, 34, 66])
    expect(await written(generator, prompts.slice(row, row + 1), parameters, [], 4)).toEqual([together[row]]);
});

it.each([false, true])(
  'computes fewer rows as texts end, and gives the others the same logits (int16: %s)',
  async (isInt16) => {
    const { definition, generator } = opened('gemma3', prefix, isInt16);
    const { vocabSize } = definition.config;
    const lengths = [1, 3, 1, 6, 1, 1, 3, 5, 1];
    const prompts = lengths.map((_, row) => [3 + row, 20, 30 - row].slice(row % 3));
    const decoded = async (dropsEnded: boolean) => {
      const texts = generator.open(prompts, someParameters(definition), { maxNewTokens: 9 });
      await texts.read(null);
      const steps = [];
      for (let step = 0; step < 6; step++) {
        const next = lengths.map((length, row) => (step < length ? 5 + step + row : null));
        if (dropsEnded) texts.dropEnded(next);
        const logits = await texts.advance(next, null);
        const open = next.flatMap((id, row) =>
          id === null ? [] : [logits.slice(row * vocabSize, (row + 1) * vocabSize)],
        );
        steps.push({ open, values: texts.cache.inputs.get('pastKey.0')?.length ?? 0 });
      }
      return steps;
    };
    const [whole, shrunk] = [await decoded(false), await decoded(true)];
    expect(shrunk.map(({ open }) => open)).toEqual(whole.map(({ open }) => open));
    expect(shrunk.map(({ values }) => (9 * values) / (whole[0]?.values ?? 0))).toEqual([9, 4, 4, 2, 2, 2]);
  },
);

describe('chooseToken', () => {
  const logits = Float32Array.of(0, 3, 2, -40);
  const drawn = (sampling: { temperature: number; topP: number }): ReadonlySet<number> => {
    const draws = createRandom(7, 'draws');
    return new Set(Array.from({ length: 300 }, () => chooseToken(logits, sampling, draws)));
  };

  it('picks the most likely token at temperature 0, and samples from the top few otherwise', () => {
    expect(drawn(greedy)).toEqual(new Set([1]));
    expect(drawn({ temperature: 1, topP: 1 })).toEqual(new Set([0, 1, 2]));
    expect(drawn({ temperature: 1, topP: 0.8 })).toEqual(new Set([1, 2]));
    expect(drawn({ temperature: 1, topP: 0.01 })).toEqual(new Set([1]));
  });

  it('samples tokens in proportion to their probabilities', () => {
    const draws = createRandom(8, 'draws');
    const count = 4000;
    const hits = Array.from({ length: count }, () => chooseToken(logits, { temperature: 2, topP: 1 }, draws));
    const weights = [...logits].map((logit) => Math.exp(logit / 2));
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    for (const id of [0, 1, 2])
      expect(hits.filter((hit) => hit === id).length / count).toBeCloseTo((weights[id] ?? 0) / total, 1);
  });
});
