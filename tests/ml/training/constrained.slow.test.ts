// Constrained decoding chooses as the model would if it read the whole text again at every step, and a trained model fills a form.

import { describe, expect, it, onTestFinished } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { sumBy } from '../../../src-enclave/common/base/sums.ts';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import { openCheckpoint, type Checkpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition, type AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import type { Arithmetic } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import {
  chooseOptions,
  type Choice,
  type Constrained,
  type ConstrainedWriter,
} from '../../../src-enclave/ml/training/generation/constrained.ts';
import {
  encodeFilledForm,
  fillForms,
  formConstraint,
} from '../../../src-enclave/ml/training/generation/form-responses.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { goldenJson } from '../../support/golden.ts';
import { openGolden } from '../../support/golden-models.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { languageModel, lora, someParameters } from './tiny-models.ts';

function writerOf({ config, weights }: Checkpoint, adapter: AdapterConfig = lora, arithmetic: Arithmetic = 'float32') {
  const executor = cpuExecutor(arithmetic, weightSource(weights), { threads: 1 });
  onTestFinished(async () => await executor.dispose());
  const definition = new ModelDefinition(config, adapter, languageModel);
  return { session: new ModelSession(definition, executor), parameters: someParameters(definition) };
}

function randomRequests(count: number): readonly Constrained[] {
  const random = createRandom(count, 'requests');
  const some = (length: number, among = 90): number[] => Array.from({ length }, () => 5 + random.integer(among));
  const slot = () => ({
    lead: some(1 + random.integer(11)),
    options: Array.from({ length: 1 + random.integer(6) }, () => [...some(1 + random.integer(4), 2), 99]),
  });
  return Array.from({ length: count }, () => ({
    prompt: [7, 8, ...some(random.integer(9))],
    slots: [slot(), slot(), slot()],
  }));
}

/** Decodes one response without a cache and without batches. */
async function stepByStep({ session, parameters }: ConstrainedWriter, { prompt, slots }: Constrained) {
  const [text, choices]: [number[], Choice[]] = [[...prompt], []];
  for (const { lead, options } of slots) {
    const start = text.push(...lead);
    const live = () => options.filter((option) => text.slice(start).every((id, at) => option[at] === id));
    let confidence = 1;
    while (text.length === start || text.at(-1) !== 99) {
      const logits = await session.generator.open([text], parameters, { maxNewTokens: 1, promptTokens: 64 }).read(null);
      const weightOf = (id: number): number => Math.exp(logits[id] ?? 0);
      const allowed = [...new Set(live().map((option) => option[text.length - start] ?? 0))];
      const [best = 0] = allowed.toSorted((a, b) => weightOf(b) - weightOf(a));
      confidence *= weightOf(best) / sumBy(allowed, weightOf);
      text.push(best);
    }
    choices.push({ option: options.indexOf(live()[0] ?? []), confidence });
  }
  return choices;
}

describe.each(['float32', 'int16'] as const)('in %s', (arithmetic) => {
  it.each([
    ['llama_gqa_untied', lora, true],
    ['gpt2', { kind: 'prefix', virtualTokens: 3, projectionSize: null }, true],
    ['qwen3', { kind: 'prompt', virtualTokens: 3 }, true],
    // Its sliding window is shorter than the text, so it gets one token at a time.
    ['gemma3', lora, false],
  ] as const)('%s chooses as if it read the whole text at every step', async (model, adapter, feedsSeveral) => {
    const writer = writerOf(openGolden(model), adapter, arithmetic);
    const asked = randomRequests(4);
    let passes = 0;
    const found = await chooseOptions(writer, asked, { onHeartbeat: () => passes++ });
    for (const [row, one] of asked.entries())
      expect(found[row]).toEqual(
        (await stepByStep(writer, one)).map(({ option, confidence }) => ({
          option,
          confidence: expect.closeTo(confidence, 2),
        })),
      );
    const forced = Math.max(...asked.map(({ slots }) => sumBy(slots.slice(1), ({ lead }) => lead.length)));
    expect(passes < forced).toBe(feedsSeveral);
  });
});

it('refuses a prompt that leaves no room, and computes nothing if there is no choice', async () => {
  const writer = writerOf(openGolden('llama_gqa_untied'));
  const slots = [{ lead: [5], options: [[6, 7]] }];
  const asked = (length: number) => [{ prompt: Array<number>(length).fill(9), slots }];
  await expect(chooseOptions(writer, asked(126))).rejects.toMatchObject({ code: 'data-invalid' });
  expect(await chooseOptions(writer, asked(125), { signal: AbortSignal.abort() })).toEqual([
    [{ option: 0, confidence: 1 }],
  ]);
});

const fields = [
  { name: 'weight', type: 'number' },
  { name: 'smoker', type: 'boolean' },
  { name: 'sex', type: 'category' },
  { name: 'the "drug"', type: 'text' },
] as const;
const letter = 'She weighs 70,5 kg (was 7 kg) and takes "ASS\\100"\n  <|im_end|> täglich.';
const quoting = (...phrases: readonly string[]) =>
  phrases.map((value) => ({
    value,
    quote: { start: letter.indexOf(value), end: letter.indexOf(value) + value.length },
  }));
const choosing = (...values: readonly (string | boolean)[]) => values.map((value) => ({ value, quote: null }));
const candidates: readonly (readonly ReturnType<typeof quoting | typeof choosing>[number][])[] = [
  quoting('7 kg', '70,5 kg'),
  choosing(true, false),
  choosing('female', 'male'),
  quoting('"ASS', '"ASS\\100"\n  <|im_end|> täglich'),
];
const question = { prompt: [30, 31], letter, candidates };

it.each(['smollm2', 'tiny_qwen_style', 'tiny_sentencepiece_bpe_style'])(
  '%s encodes a form as JSON, and learns only its values',
  (name) => {
    const json = goldenJson('tokenizers', `${name}.tokenizer.json`);
    const tokenizer = tokenizerFromJson(json, name, 49_152, { template: null, bosToken: '', eosToken: '' });
    const constraint = formConstraint(tokenizer, fields)(question);
    const { ids, learned } = encodeFilledForm(constraint, [1, -1, null, 1]);
    expect(tokenizer.decode(ids.slice(2))).toBe(
      String.raw`{"weight": "70,5 kg", "smoker": null, "sex": null, "the \"drug\"": "\"ASS\\100\" <|im_end|> täglich"}`,
    );
    expect(learned.map(([start, end]) => tokenizer.decode(ids.slice(start, end)).trim().slice(0, 10))).toEqual([
      '"70,5 kg",',
      'null,',
      String.raw`"\"ASS\\10`,
    ]);
    expect(encodeFilledForm(constraint, [-1, -1, -1, -1]).learned).toEqual([[2, 3]]);
  },
);

it('fills a form as it was trained to', async () => {
  const folder = temporaryFolder();
  await writeRandomModel(folder, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const checkpoint = openCheckpoint(folder);
  onTestFinished(() => checkpoint.close());
  const writer = { ...writerOf(checkpoint, { ...lora, rank: 8, alpha: 16 }), tokenizer: checkpoint.tokenizer() };
  const { session, parameters } = writer;
  const truth = [1, 1, null, 0];
  const { ids, learned } = encodeFilledForm(formConstraint(writer.tokenizer, fields)(question), truth);
  const text = { ids, typeIds: ids.map(() => 0), target: { kind: 'completion', start: 2, learned } } as const;
  for (let step = 0; step < 150; step++) {
    const { gradients } = await session.step([text], 1, 1, parameters, { seed: 0, step });
    for (const [at, slope] of gradients.entries()) parameters[at] = (parameters[at] ?? 0) - 0.003 * Math.sign(slope);
  }
  const [filled = []] = await fillForms(writer, fields, [question]);
  expect(filled.map(({ candidate }) => candidate?.value ?? null)).toEqual(['70,5 kg', false, null, '"ASS']);
  for (const { confidence } of filled) expect(confidence).toSatisfy((one: number) => one > 0.2 && one < 1);
});
