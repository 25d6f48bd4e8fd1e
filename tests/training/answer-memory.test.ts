import { expect, it } from 'vitest';
import {
  fittingTexts,
  inParts,
  mostStepBytes,
  tokensWithin,
} from '../../src-enclave/training/generation/answer-memory.ts';
import { labelledCount } from '../../src-enclave/training/batching/collate.ts';
import { languageModel, meanHead, someParameters, tinySession, tinyTexts } from './tiny-models.ts';

const smolLm2 = { layers: 30, heads: 9, hiddenSize: 576, intermediateSize: 1536, vocabSize: 49_152 };

it('holds a long letter by itself, and short texts in whole batches', () => {
  const config = { ...tinySession('llama_tied', languageModel).definition.config, ...smolLm2 };
  expect(tokensWithin(config, mostStepBytes)).toBe(3456);
  expect(tokensWithin(config, 1e9)).toBe(1920);
  expect(fittingTexts({ config, head: languageModel }, 3456)).toBe(1);
  expect(fittingTexts({ config, head: languageModel }, 8192)).toBe(1);
  expect(fittingTexts({ config, head: languageModel }, 128)).toBeGreaterThanOrEqual(16);
  expect(fittingTexts({ config, head: meanHead() }, 8192)).toBe(Infinity);
});

it('comes to the gradients of the whole batch in parts', async () => {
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
