import { expect, it } from 'vitest';
import {
  fittingTexts,
  inParts,
  maxStepBytes,
  stepMemoryBudget,
  tokensWithin,
  trainedAtOnce,
} from '../../../src-enclave/ml/training/batching/step-memory.ts';
import { labelledCount } from '../../../src-enclave/ml/training/batching/collate.ts';
import { ModelDefinition, type HeadConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { expectRowSpace } from '../../../src-enclave/workflows/runs/plan/row-space.ts';
import { longRunMessage } from '../../../src-enclave/workflows/runs/plan/long-run.ts';
import { openGolden } from '../../support/golden-models.ts';
import { languageModel, meanHead, someParameters, tinySession, tinyTexts } from './tiny-models.ts';
import { expectMemory } from '../../../src-enclave/workflows/runs/plan/memory-check.ts';
import { layerOf } from '../../../src-enclave/ml/model/adapters/lora.ts';
import { holdingOfRun, splitHolding } from '../../../src-enclave/workflows/runs/plan/memory-need.ts';

const smolLm2 = { layers: 30, heads: 9, hiddenSize: 576, intermediateSize: 1536, vocabSize: 49_152 };
const textOf = (tokens: number, start: number) =>
  ({ ids: new Uint16Array(tokens), typeIds: [], target: { kind: 'completion', start } }) as const;

it('fits one long letter in a step, or a whole batch of short texts', () => {
  const config = { ...tinySession('llama_tied', languageModel).definition.config, ...smolLm2 };
  expect(tokensWithin(config, maxStepBytes)).toBe(3456);
  expect(tokensWithin(config, 1e9)).toBe(1920);
  const fitting = (head: HeadConfig, tokens: number, start: number, room = maxStepBytes): number =>
    fittingTexts({ config, head }, [textOf(tokens, start)], room);
  expect(fitting(languageModel, 3456, 3300)).toBe(1);
  expect(fitting(languageModel, 8192, 8000)).toBe(1);
  expect(fitting(languageModel, 128, 64)).toBeGreaterThanOrEqual(16);
  // Plain text has logits for every token.
  expect([fitting(languageModel, 1024, 900), fitting(languageModel, 1024, 0)]).toEqual([5, 2]);
  expect([fitting(meanHead(), 1024, 0), fitting(meanHead(), 1024, 0, 0.6e9)]).toEqual([8, 2]);
  expect(
    [16e9, 4e9, 1.2e9].map((memory) =>
      Math.round(stepMemoryBudget({ ...config, keyValueHeads: 3, headDim: 64 }, memory) / 1e7),
    ),
  ).toEqual([240, 100, 26]);
});

it('accumulates the gradients of the whole batch from its parts', async () => {
  const session = tinySession('llama_tied', languageModel);
  const texts = tinyTexts(languageModel, 5);
  const parameters = someParameters(session.definition);
  const step = async (some: Readonly<typeof texts>) =>
    await session.step(some, 8, labelledCount(texts, languageModel), parameters, { seed: 0, step: 0 });
  const parts = await inParts(texts, 2, step);
  const whole = await step(texts);
  expect(parts.tokens).toBe(whole.tokens);
  expect(parts.loss).toBeCloseTo(whole.loss, 4);
  for (const [index, value] of whole.gradients.entries()) expect(parts.gradients[index]).toBeCloseTo(value, 4);
});

it('trains on a long plain text as on its separate windows', async () => {
  const session = tinySession('llama_tied', languageModel);
  const parameters = someParameters(session.definition);
  const windows = tinyTexts(languageModel, 3).map((text) => ({
    ...text,
    target: { kind: 'completion', start: 0 } as const,
  }));
  const ids = windows.flatMap((window) => Array.from(window.ids));
  const long = [{ ...textOf(0, 0), ids, windows: windows.map((window) => window.ids.length) }];
  expect(labelledCount(long, languageModel)).toBe(ids.length - 3);
  const step = async (texts: typeof windows | typeof long) =>
    await session.step(texts, 2, 9, parameters, { seed: 0, step: 0 });
  expect((await step(long)).loss).toBeCloseTo((await step(windows)).loss, 5);
  const clipping = { batchSize: 4, clipNorm: 0.01 };
  const atOnce = (await session.stepByPerson(windows, [0, 0, 0], clipping, parameters)).gradients.slice();
  const { gradients } = await session.stepByPerson(long, [0], clipping, parameters);
  expect(Math.hypot(...gradients)).toBeCloseTo(0.01, 5);
  for (const [index, value] of atOnce.entries()) expect(gradients[index]).toBeCloseTo(value, 6);
});

it('refuses a run that does not fit in memory, and suggests what would fit', () => {
  const { definition } = tinySession('llama_tied', languageModel);
  const checkpoint = openGolden('llama_tied');
  checkpoint.close();
  const tensors = new Map([['all', { name: 'all', shape: [80_000, 100_000], format: 'BF16', region: null } as const]]);
  const large = { name: 'large', parameters: 8e9, weights: { ...checkpoint.weights, tensors } };
  const fit =
    (tokens: number, memory: number, arithmetic: 'float32' | 'int16' = 'float32', rowBytes = 0) =>
    () =>
      expectMemory(large, definition, [textOf(tokens, tokens - 9)], arithmetic, { memory, rowBytes });
  expect(fit(128, 64e9)).not.toThrow();
  expect(() => expectMemory(large, definition, [], 'float32', { memory: 16e9, isStudy: true })).toThrow(
    'a smaller model in new terms from the study office',
  );
  expect(fit(128, 16e9)).toThrow(
    /needs at least 32\.4 GB .* Only 16(\.0)? GB can be used here\. It would fit with --weights int8, or with a smaller/,
  );
  expect(fit(128, 20e9)).toThrow(/It would fit with --arithmetic int16, or with --weights int8/);
  expect(fit(128, 20e9, 'int16')).not.toThrow();
  expect(fit(128, 16e9, 'int16')).toThrow(/needs at least 16\.4 GB/);
  expect(fit(128, 17e9, 'int16', 1e9)).toThrow(/at least 17\.4 GB .* GB for the rows .* or with fewer rows/);
  const onThreads = (threads: number) => () =>
    expectMemory(large, definition, [], 'int16', { memory: 16.8e9, threads });
  expect(onThreads(64)).toThrow(/at least 17\.2 GB .* It would fit with --threads 32,/);
  expect(onThreads(32)).not.toThrow();
  expect(fit(128, 8e9)).toThrow(/It would fit with --weights int4,/);
  expect(fit(128, 4e9)).toThrow(/It would fit with a smaller model/);
  expect(fit(60_000, 40e9)).toThrow(/It would fit with --max-tokens \d+,/);
});

const smolLm2Large = {
  layers: 24,
  heads: 32,
  keyValueHeads: 32,
  headDim: 64,
  hiddenSize: 2048,
  intermediateSize: 8192,
  vocabSize: 49_152,
};

it('divides a large model’s batch evenly, so that no layer needs recomputing', () => {
  const config = { ...tinySession('llama_tied', languageModel).definition.config, ...smolLm2Large };
  const atOnce = (texts: number, tokens: number, cut = 0): number =>
    Math.min(
      texts,
      trainedAtOnce(
        { config, head: languageModel },
        Array.from({ length: texts }, () => textOf(tokens, tokens - 9)),
        cut,
      ),
    );
  expect([atOnce(4, 80), atOnce(4, 100), atOnce(4, 400)]).toEqual([4, 2, 1]);
  expect(atOnce(4, 100, 12)).toBe(4);
  const uneven = [50, 50, 200, 300].map((tokens) => textOf(tokens, 9));
  expect(trainedAtOnce({ config, head: languageModel }, uneven)).toBe(1);
});

it('counts only what each party of the paper’s methods holds, and names the ratio of SPF that would fit', () => {
  const tiny = tinySession('llama_tied', languageModel).definition;
  const config = { ...tiny.config, ...smolLm2Large };
  const plain = new ModelDefinition(config, tiny.adapterConfig, languageModel);
  const withRatio = (ratio: number) => {
    const sites = plain.linears.filter(({ path }) => (layerOf(path) ?? 0) >= 12 && !/(o|down)_proj/.test(path));
    const rows = sites.map(
      ({ path, outputSize }) => [path, Array.from({ length: ratio * outputSize }, (_, row) => row)] as const,
    );
    return new ModelDefinition(config, tiny.adapterConfig, languageModel, new Map(rows));
  };
  const golden = openGolden('llama_tied');
  golden.close();
  const stored = (format: 'BF16' | 'INT8_ROWS') => {
    const tensors = new Map([['all', { name: 'all', shape: [17_000, 100_000], format, region: null }]]);
    return { ...golden, config, parameters: 1.7e9, weights: { ...golden.weights, tensors } };
  };
  const split = (party: 'server' | 'sender', ratio: number, memory: number) => () =>
    expectMemory(stored('BF16'), withRatio(ratio), [], 'int16', { memory, holding: splitHolding(party, config, 12) });
  expect(split('server', 0.5, 8e9)).toThrow(/It would fit with --spf 0\.35,/);
  expect(split('server', 0.35, 8e9)).not.toThrow();
  expect(split('sender', 0.5, 2.5e9)).not.toThrow();

  const shielded =
    (...accelerator: string[]) =>
    () => {
      const holding = holdingOfRun(stored('INT8_ROWS'), { shielding: 'two-accelerators', accelerator }, undefined);
      expectMemory(stored('INT8_ROWS'), plain, [], 'float32', { memory: 1.5e9, holding });
    };
  expect(shielded('127.0.0.1:1', '127.0.0.1:2')).not.toThrow();
  expect(shielded()).toThrow(/needs at least [67]\.\d GB/);

  const bert = openGolden('bert');
  bert.close();
  const encoder = { ...stored('INT8_ROWS'), config: bert.config };
  const copiesOfEncoder = (shielding: 'book' | 'two-accelerators'): number =>
    Math.round(holdingOfRun(encoder, { shielding, accelerator: [] }, undefined).weights);
  expect([copiesOfEncoder('book'), copiesOfEncoder('two-accelerators')]).toEqual([5, 4]);
});

it('checks that the rows fit in the heap and the temporary folder', async () => {
  const space = (rows: number, free: number) =>
    expectRowSpace(
      { rows, tokens: 500 * rows, windows: 20 * rows },
      { width: 384, words: true },
      { heapBytes: 4e9, freeBytes: () => Promise.resolve(free) },
    );
  expect((await space(500, 0)).notes).toEqual([]);
  expect((await space(500_000, 30e9)).notes).toMatchObject([{ code: 'rows-on-disk', args: { gigabytes: 20 } }]);
  await expect(space(500_000, 5e9)).rejects.toThrow(/For 500,000 rows, the temporary folder .* only 5\.0 GB free/);
  await expect(space(5e6, 1e12)).rejects.toThrow(/has 5,000,000 rows, .* Use fewer rows/);
});

it('estimates the duration only for a long training run', async () => {
  const { definition } = tinySession('llama_tied', languageModel);
  const model = { head: languageModel, config: { ...definition.config, ...smolLm2, keyValueHeads: 3, headDim: 64 } };
  const computer = { storeRoot: '', threads: 1, engine: 'onnx', arithmetic: 'int16' } as const;
  const hours = async (passes: number, tokens = 50) => {
    const texts = Array.from({ length: 100_000 / tokens }, () => textOf(tokens, 0));
    return await longRunMessage(model, texts, passes, computer, () => Promise.resolve(3e-11));
  };
  // Attention grows with the square.
  expect(await hours(30, 2000)).toMatch(/roughly 5\.2 hours/);
  expect(await hours(1)).toBeNull();
  expect(await hours(6)).toMatch(/roughly 40 minutes on/);
  expect(await hours(30)).toMatch(/100,000 tokens takes roughly 3\.1 hours/);
});
