// Each format read back, by Cloister's own readers and by ONNX Runtime, gives what the engine gives with the adapter. The programs
// that they are for: other-programs.test.ts.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { InferenceSession, Tensor } from 'onnxruntime-node';
import { describe, expect, it } from 'vitest';
import { trainedTemplate } from '../../../src-enclave/workflows/export/trained-template.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { splittingName } from '../../../src-enclave/ml/model/tokenizer/gguf-tokenizer.ts';
import { openGguf } from '../../../src-enclave/ml/model/weights/gguf.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { completionStart } from '../../../src-enclave/ml/model/objectives/next-token.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { decide } from '../../../src-enclave/ml/tasks/multi-label/decision.ts';
import { largestDifference } from '../../support/golden-models.ts';
import { engineLogits, exported, lora, opened, severalLabels, trainedModel, type Training } from './trained-models.ts';

const ids = [5, 19, 33, 70, 41, 8];
const ia3 = {
  kind: 'ia3',
  targets: [
    { module: 'model.layers.0.self_attn.k_proj', scales: 'outputs' },
    { module: 'model.layers.1.mlp.down_proj', scales: 'inputs' },
  ],
} as const;
const sparse = new Map([['model.layers.1.self_attn.q_proj', [0, 3, 9]]]);

describe('a merged model gives the same logits as the adapter', () => {
  it.each<[string, string, Training]>([
    ['LoRA', 'llama_rope3', {}],
    ['LoRA', 'gpt2', {}],
    ['LoRA', 'glm', {}],
    ['LoRA', 'glm4', {}],
    ['LoRA', 'granite', {}],
    ['LoRA', 'smollm3', {}],
    ['LoRA', 'phi3', {}],
    ['LoRA on tied embeddings', 'gemma3', { adapter: { ...lora, targets: ['embed_tokens', 'q_proj'] } }],
    ['DoRA on SPF', 'llama_tied', { adapter: { ...lora, usesDora: true }, sparse }],
    ['rsLoRA with biases', 'qwen2', { adapter: { ...lora, isRankStabilized: true, trainsBiases: true } }],
    ['IA3', 'qwen2', { adapter: ia3 }],
  ])('%s on %s', async (_, family, training) => {
    const adapter = await trainedModel(family, training);
    const expected = await engineLogits({ adapter }, ids);
    const gguf = join(await exported(adapter, { format: 'gguf', precision: 'f32' }), 'model.gguf');
    for (const model of [gguf, await exported(adapter, { format: 'safetensors' })])
      expect(largestDifference(await engineLogits({ model }, ids), expected)).toBeLessThan(1e-4);
  });

  it.each(['bert', 'roberta', 'qwen3'])('a classifier on %s', async (family) => {
    const adapter = await trainedModel(family, { pooling: 'published' });
    const model = await exported(adapter, { format: 'safetensors' });
    expect(largestDifference(await engineLogits({ model }, ids), await engineLogits({ adapter }, ids))).toBeLessThan(
      1e-5,
    );
  });
});

it.each([
  ['gguf', 'f16', 'F16', 2 ** -11],
  ['gguf', 'q8_0', 'Q8_0', 1 / 220],
  ['safetensors', 'bf16', 'BF16', 2 ** -8],
] as const)('%s in %s is rounded to the nearest', async (format, precision, type, step) => {
  const adapter = await trainedModel('llama_tied');
  const name = 'model.layers.0.self_attn.k_proj.weight';
  const [exact, rounded] = await Promise.all(
    (['f32', precision] as const).map(async (own) => {
      const out = await exported(adapter, { format, precision: own });
      const { weights } = openCheckpoint(format === 'gguf' ? join(out, 'model.gguf') : out);
      const found = { format: weights.tensors.get(name)?.format, values: weights.read(name) };
      weights.close();
      return found;
    }),
  );
  expect(rounded?.format).toBe(type);
  const values = exact?.values ?? new Float32Array();
  expect(largestDifference(rounded?.values, values)).toBeLessThan(step * Math.max(...values.map(Math.abs)));
});

it('a GGUF LoRA folds the rsLoRA scale into B, and permutes the rows of q into pairs', async () => {
  const adapter = await trainedModel('llama_tied', { adapter: { ...lora, isRankStabilized: true } });
  const { parameters, checkpoint } = await opened({ adapter });
  checkpoint.close();
  const own = parameters.get('base_model.model.model.layers.0.self_attn.q_proj.lora_B.weight')?.values ?? [];
  const file = openGguf(join(await exported(adapter, { format: 'gguf-lora' }), 'adapter.gguf'));
  // Heads of 8 rows and a rank of 4: the file's second row is the fifth.
  expect([...file.read('blk.0.attn_q.weight.lora_b').subarray(4, 8)]).toEqual(
    Array.from(own.slice(16, 20), (value) => 2 * value),
  );
  expect(file.metadata.get('adapter.lora.alpha')).toBe(8);
  file.close();
});

it.each(['llama_rope3', 'qwen3', 'gemma3', 'phi3'])(
  'the GGUF file of %s tokenises texts and formats prompts as in training',
  async (family) => {
    const adapter = await trainedModel(family);
    const { checkpoint } = await opened({ adapter });
    const file = openCheckpoint(join(await exported(adapter, { format: 'gguf' }), 'model.gguf'));
    const text = "She didn't take 1250 mg of Metformin.\n\n  Größe: 发热<|end|>\nSo.";
    const [theirs, ours] = [file, checkpoint].map(
      (one) => one.tokenizer().encode(text, { addSpecialTokens: true }).ids,
    );
    expect(theirs).toEqual(ours);
    const { before, between } = checkpoint.tokenizer().chat();
    const { prompt } = trainedTemplate({ checkpoint: file, sidecar: null });
    expect(prompt('user').replace(/SAID\w{4}/, '')).toBe(before + between);
    for (const one of [file, checkpoint]) one.close();
  },
);

it.each<[string, Training['sidecar']]>([
  ['qwen3', { task: 'chat' }],
  ['qwen3', { task: 'chat', system: 'Say "no" {% if %}\n\\ größer' }],
  ['gemma3', { task: 'generation', system: 'Be brief.' }],
])('the template for %s trained as %j gives the same token ids as in training', async (family, sidecar = {}) => {
  const trained = await opened({
    adapter: await trainedModel(family, { sidecar: { ...sidecar, maxTokens: 120, whole: true } }),
  });
  const { checkpoint } = trained;
  const tokenizer = checkpoint.tokenizer();
  const example = { row: 0, first: 'Why?', second: null, label: null, answer: 'So.' };
  const [text] = encodeExamples(
    [example],
    tokenizer,
    checkpoint.config,
    expectDefined(trained.sidecar ?? undefined, 'sidecar'),
  ).texts;
  const prompt = trainedTemplate(trained)
    .prompt('user')
    .replace(/SAID\w{4}/, 'Why?');
  expect(tokenizer.encode(prompt, { addSpecialTokens: false }).ids).toEqual(text?.ids.slice(0, completionStart(text)));
  checkpoint.close();
});

it('a pre-tokenizer that llama.cpp does not know gets no name', () => {
  expect(splittingName({ type: 'ByteLevel', add_prefix_space: false, use_regex: true }, false)).toBe('gpt-2');
  expect(splittingName({ type: 'ByteLevel', add_prefix_space: true, use_regex: true }, false)).toBeNull();
  expect(splittingName({ type: 'Whitespace' }, false)).toBeNull();
});

it.each<[string, Training]>([
  ['bert', { pooling: 'pooler', adapter: { ...lora, usesDora: true } }],
  ['distilbert', { pooling: 'mean', adapter: { kind: 'prefix', virtualTokens: 3, projectionSize: null } }],
  ['mpnet', { pooling: 'mean' }],
  ['deberta', { pooling: 'own' }],
  ['modernbert', { pooling: 'own' }],
])('ONNX of %s takes any batch and length, with padding', async (family, training) => {
  const decision = {
    schema: 1,
    rows: 50,
    scale: 3,
    finding: { label: 1, shift: 0.4, threshold: 0.3, fitted: 0.3, cases: 9, points: [] },
  } as const;
  const adapter = await trainedModel(family, {
    ...training,
    decision: { ...decision, finding: { ...decision.finding, points: [] } },
  });
  const session = await InferenceSession.create(join(await exported(adapter, { format: 'onnx' }), 'model.onnx'), {
    intraOpNumThreads: 1,
  });
  for (const texts of [[ids.slice(0, 2)], [[...ids, ...ids, 9], ids]]) {
    const tokens = texts[0]?.length ?? 0;
    const grid = (valueOf: (id: number) => number): Tensor => {
      const rows = texts.flatMap((text) =>
        Array.from({ length: tokens }, (_, at) => (at < text.length ? valueOf(text[at] ?? 0) : 0)),
      );
      return new Tensor('int64', BigInt64Array.from(rows, BigInt), [texts.length, tokens]);
    };
    const all = Object.entries({
      input_ids: grid((id) => id),
      attention_mask: grid(() => 1),
      token_type_ids: grid(() => 0),
    });
    const outputs = await session.run(Object.fromEntries(all.filter(([name]) => session.inputNames.includes(name))));
    for (const [row, text] of texts.entries()) {
      const [no = 0, yes = 0] = await engineLogits({ adapter }, text);
      const found = (name: string, label: number) => Number(outputs[name]?.data[2 * row + label]);
      expect([found('logits', 0), found('logits', 1)]).toEqual([expect.closeTo(no, 4), expect.closeTo(yes, 4)]);
      expect(found('probabilities', 1)).toBeCloseTo(1 / (1 + Math.exp(3 * (no - yes) - 0.4)), 4);
    }
  }
  await session.release();
});

const bent = [-9, -3, -1, 0, 1, 9].map((x): [number, number] => [x, Math.cbrt(x) + 1]);

it.each([{}, { curve: bent }])('ONNX of a multi-label model applies a sigmoid to each label: %j', async (more) => {
  const decision = { ...expectDefined(severalLabels.decision ?? undefined, 'decision'), ...more };
  const adapter = await trainedModel('bert', { ...severalLabels, decision });
  const session = await InferenceSession.create(join(await exported(adapter, { format: 'onnx' }), 'model.onnx'));
  const row = (values: readonly number[]) => new Tensor('int64', BigInt64Array.from(values, BigInt), [1, ids.length]);
  const inputs = { input_ids: row(ids), attention_mask: row(ids.map(() => 1)), token_type_ids: row(ids.map(() => 0)) };
  const { probabilities } = await session.run(inputs);
  const expected = decide(await engineLogits({ adapter }, ids), decision).probabilities;
  expect([0, 1].map((label) => probabilities?.data[label])).toEqual(
    Array.from(expected, (share) => expect.closeTo(share, 5)),
  );
  await session.release();
});

it.each(['onnx', 'safetensors'] as const)(
  '%s exports the settings of a per-statement model under the names that its loaders expect',
  async (format) => {
    const sidecar = { maxTokens: 4096, whole: true, window: 16, statements: 'separate' } as const;
    const out = await exported(
      await trainedModel('bert', { pooling: format === 'onnx' ? 'mean' : 'pooler', sidecar }),
      { format },
    );
    const stored: unknown = JSON.parse(readFileSync(join(out, 'cloister.json'), 'utf8'));
    expect(stored).toMatchObject({ schema: 3, statements: 'separate', maxTextTokens: 4096, maxStatementTokens: 16 });
    expect(stored).not.toHaveProperty('window');
  },
);
