// A model gets the same prompt in training, in `predict` and from its exported files.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { conversationText, type Message } from '../../../src-enclave/data/rows/conversation.ts';
import { trainedTemplate } from '../../../src-enclave/workflows/export/trained-template.ts';
import { openCheckpoint, type Checkpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { completionStart } from '../../../src-enclave/ml/model/objectives/next-token.ts';
import { renderChat } from '../../../src-enclave/ml/model/tokenizer/chat-template.ts';
import { openGguf } from '../../../src-enclave/ml/model/weights/gguf.ts';
import { readCases } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { profileOf, writeProfile } from '../../../src-enclave/workflows/runs/predict/text-profile.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import type { EncodedText, EncodeOptions } from '../../../src-enclave/ml/training/batching/encode.ts';
import { chatTemplates } from '../../support/chat-templates.ts';
import { exported, opened, trainedModel } from './trained-models.ts';

const question: readonly Message[] = [{ role: 'user', content: 'Why?' }];
const dialogue: readonly Message[] = [...question, { role: 'assistant', content: 'So.' }, ...question];
const limits = { maxTokens: 200, whole: true } as const;

const promptOf = (text?: EncodedText): readonly number[] =>
  text === undefined ? [] : Array.from(text.ids).slice(0, completionStart(text));
const idsOf = (model: Checkpoint, text: string) => model.tokenizer().encode(text, { addSpecialTokens: false }).ids;
const served = (model: Checkpoint, template: string, messages: readonly Message[]) =>
  idsOf(model, renderChat(template, { messages, add_generation_prompt: true, bos_token: '', eos_token: '<|im_end|>' }));

function encodedPrompt(model: Checkpoint, options: EncodeOptions, turns: readonly Message[], answer: string | null) {
  const first = options.task === 'chat' ? conversationText(turns) : 'Why?';
  const example = { row: 0, first, second: null, label: null, answer };
  return promptOf(
    encodeExamples([example], model.tokenizer(), { ...model.config, maxPositions: 512 }, options).texts[0],
  );
}

it.each([...Object.entries(chatTemplates), ['none', null] as const])(
  'the template %s gives one prompt for every task, system prompt and reasoning setting',
  async (name, template) => {
    const adapter = await trainedModel('qwen3', { template, sidecar: { task: 'chat', ...limits } });
    const { checkpoint, sidecar } = await opened({ adapter });
    onTestFinished(() => checkpoint.close());
    const systems = ['alternates', 'dropsSystem', 'round_numbers'].includes(name)
      ? [undefined]
      : [undefined, 'Say "no".'];
    const settings = (['chat', 'generation'] as const).flatMap((task) =>
      systems.flatMap((system) => [false, true].map((thinking) => ({ task, system, thinking }))),
    );
    for (const setting of settings) {
      const trained = { ...expectDefined(sidecar ?? undefined, 'sidecar'), ...setting };
      const { jinja } = trainedTemplate({ checkpoint, sidecar: trained });
      for (const turns of setting.task === 'chat' ? [question, dialogue] : [question]) {
        const prompts = [null, 'Rest.', '5 mg.', '⟦reasoning⟧\nHm.\n⟦assistant⟧\nRest.'].map((answer) =>
          encodedPrompt(checkpoint, trained, turns, answer),
        );
        expect(prompts, JSON.stringify(setting)).toEqual(prompts.map(() => served(checkpoint, jinja, turns)));
      }
    }

    const training = encodedPrompt(checkpoint, { task: 'chat', ...limits }, question, 'Rest.');
    const computing = { engine: 'onnx', arithmetic: 'float32', threads: 1 } as const;
    const model = await openPredictor({ adapter, model: null, weights: 'stored', storeRoot: adapter, ...computing });
    onTestFinished(model.dispose);
    const [read] = await readCases(model, [{ text: conversationText(question), pair: null }]);
    expect(read?.kind === 'read' && promptOf(read.encoded)).toEqual(training);
    const path = join(await exported(adapter, { format: 'gguf' }), 'model.gguf');
    const [file, gguf] = [openGguf(path), openCheckpoint(path)];
    expect(served(gguf, String(file.metadata.get('tokenizer.chat_template')), question)).toEqual(training);
    for (const one of [file, gguf]) one.close();
  },
);

it.each([
  ['needsDate', false, 'Ward round of January 01, 2026', ''],
  ['hasModes', false, '01 Jan 26, fast:', '<think></think>'],
  ['hasModes', true, '01 Jan 26, slow:', ''],
] as const)('the template %s gets a fixed date, with reasoning set to %s', async (name, thinking, start, end) => {
  const sidecar = { task: 'chat', ...(thinking && { thinking }) } as const;
  const trained = await opened({ adapter: await trainedModel('qwen3', { template: chatTemplates[name], sidecar }) });
  onTestFinished(() => trained.checkpoint.close());
  expect(renderChat(trainedTemplate(trained).jinja, { messages: question, add_generation_prompt: true })).toBe(
    `${start}<|im_start|>user\nWhy?<|im_end|><|im_start|>assistant\n${end}`,
  );
});

it.each([
  [{}, 'assistant\n<think>\n\n</think>\n\n'],
  [{ thinking: true }, 'assistant\n'],
])('every format ends the prompt of an adapter saved with %j in %j', async (setting, ending) => {
  const sidecar = { task: 'chat', ...setting } as const;
  const adapter = await trainedModel('qwen3', { template: chatTemplates.emptyBlock, sidecar });
  const read = async (format: 'gguf' | 'gguf-lora' | 'safetensors', name: string): Promise<string> =>
    readFileSync(join(await exported(adapter, { format }), name), 'utf8');
  for (const format of ['gguf-lora', 'safetensors'] as const)
    expect(
      renderChat(await read(format, 'chat_template.jinja'), { messages: question, add_generation_prompt: true }),
    ).toBe(`<|im_start|>user\nWhy?<|im_end|>\n<|im_start|>${ending}`);
  expect(await read('gguf', 'Modelfile')).toContain(
    `{{ if $isLast }}{{ ${JSON.stringify(`<|im_end|>\n<|im_start|>${ending}`)} }}`,
  );
});

it.each([
  ['message.content | trim', true],
  ['message.content', false],
])('the Modelfile of a template that writes %s trims each message: %s', async (content, trims) => {
  const template = `{% for message in messages %}<|im_start|>{{ message.role }}\n{{ ${content} }}<|im_end|>\n{% endfor %}{% if add_generation_prompt %}<|im_start|>assistant\n{% endif %}`;
  const adapter = await trainedModel('qwen3', { template, sidecar: { task: 'chat' } });
  const modelfile = readFileSync(join(await exported(adapter, { format: 'gguf' }), 'Modelfile'), 'utf8');
  expect(modelfile.includes('{{ template "trim" .Content }}')).toBe(trims);
});

const prose = 'She has had a dry cough for two weeks. She takes 5 mg of ramipril daily, and does not smoke.';

it.each([
  ['drafts', prose, '1.1'],
  ['drafts', JSON.stringify({ cough: 'dry', weeks: 2, drug: 'ramipril', smokes: 'no' }), '1'],
  ['drafts', 'no', '1'],
  ['drafts', null, '1'],
  ['summary', null, '1.1'],
  [undefined, prose, '1'],
] as const)(
  'a GGUF export with the decoding %s and responses like %s has a penalty of %s',
  async (decoding, answer, penalty) => {
    const adapter = await trainedModel('qwen3', { sidecar: { task: 'chat', ...(decoding && { decoding }) } });
    const { checkpoint } = await opened({ adapter });
    onTestFinished(() => checkpoint.close());
    const rows = Array.from({ length: answer === null ? 0 : 50 }, (_, row) => ({
      row,
      first: 'Why?',
      second: null,
      label: null,
      answer,
    }));
    const { texts } = encodeExamples(
      rows,
      checkpoint.tokenizer(),
      { ...checkpoint.config, maxPositions: 512 },
      { task: 'generation', ...limits },
    );
    await writeProfile(adapter, profileOf(texts, false, checkpoint.tokenizer()));
    const folder = await exported(adapter, { format: 'gguf' });
    expect(readFileSync(join(folder, 'Modelfile'), 'utf8')).toContain(`repeat_penalty ${penalty}\n`);
    const [file, key] = [readFileSync(join(folder, 'model.gguf')), 'general.sampling.penalty_repeat'];
    // A key is followed by four bytes for the type of its value.
    expect(file.readFloatLE(file.indexOf(key) + key.length + 4)).toBeCloseTo(Number(penalty));
  },
);

it('a model that continues plain text gets no chat markup', async () => {
  const trained = await opened({ adapter: await trainedModel('llama_rope3', { sidecar: { task: 'pretraining' } }) });
  const { jinja, start } = trainedTemplate(trained);
  expect(served(trained.checkpoint, jinja, question)).toEqual(
    trained.checkpoint.tokenizer().encode('Why?', { addSpecialTokens: true }).ids,
  );
  expect(start?.text).toBe('<|begin_of_text|>');
  trained.checkpoint.close();
});

it('a safetensors export decodes greedily in vLLM, composes accents, and warns of Gemma in f16', async () => {
  const folder = await exported(await trainedModel('gemma3'), { format: 'safetensors', precision: 'f16' });
  expect(JSON.parse(readFileSync(join(folder, 'generation_config.json'), 'utf8'))).toMatchObject({ temperature: 0 });
  expect(readFileSync(join(folder, 'README.md'), 'utf8')).toMatch(/vLLM does not run[^]*HTML and RTF[^]*NFC/);
  const model = openCheckpoint(folder);
  expect(idsOf(model, 'größer'.normalize('NFD'))).toEqual(idsOf(model, 'größer'));
  model.close();
});

it('line breaks that a tokenizer lists as added tokens are normal tokens in GGUF, with the same ids', async () => {
  const adapter = await trainedModel('gemma3');
  const path = join(await exported(adapter, { format: 'gguf' }), 'model.gguf');
  const [file, gguf, { checkpoint }] = [openGguf(path), openCheckpoint(path), await opened({ adapter })];
  const id = expectDefined(checkpoint.tokenizer().tokenId('\n\n') ?? undefined, 'token');
  expect(file.metadata.get('tokenizer.ggml.token_type')).toHaveProperty([id], 1);
  expect(idsOf(gguf, 'a\n\nb\nc')).toEqual(idsOf(checkpoint, 'a\n\nb\nc'));
  expect(idsOf(gguf, 'a\n\nb')).toContain(id);
  for (const one of [file, gguf, checkpoint]) one.close();
});
