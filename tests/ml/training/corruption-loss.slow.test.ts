// The loss against corrupted references changes the gradients by its formula, in every way that a step can be computed.

import { expect, it, onTestFinished } from 'vitest';
import { cutTextSchema } from '../../../src-enclave/common/wire/split-messages.ts';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import type { AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import type { Corruption } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { areWithin, textsBehindCut, withoutWords } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { largestDifference, openGolden } from '../../support/golden-models.ts';
import { languageModel, lora, someParameters, tinySession } from './tiny-models.ts';

const textOf = (ids: readonly number[], corruptions?: readonly Corruption[]): EncodedText => ({
  ids,
  typeIds: ids.map(() => 0),
  target: { kind: 'completion', start: 2, ...(corruptions && { corruptions }) },
});

const plain = [textOf([9, 8, 7, 6, 5]), textOf([20, 21, 22, 23])];
const corrupted = [textOf([9, 8, 7, 6, 5], [[3, 40, 41]]), textOf([20, 21, 22, 23], [[2, 41]])];
const noDropout = { seed: 0, step: 0 };

async function stepOf(session: ModelSession, texts: readonly EncodedText[]) {
  const { loss, gradients } = await session.step(texts, 4, 1, someParameters(session.definition), noDropout);
  return { loss, gradients: gradients.slice() };
}

const relativeError = (found: Float32Array, expected: Float32Array): number =>
  largestDifference(found, expected) / Math.max(...expected.map(Math.abs));

/** Computes the gradients from plain steps alone, by using the logits' differences, which are differences of losses. */
async function expectedGradients(session: ModelSession): Promise<Float32Array> {
  const { gradients } = await stepOf(session, plain);
  for (const { ids, target } of corrupted)
    for (const [position, ...wrongIds] of (target.kind === 'completion' && target.corruptions) || []) {
      const before = Array.from(ids).slice(0, position);
      const endingIn = (id: number) => stepOf(session, [textOf([...before, id])]);
      const right = await endingIn(ids[position] ?? 0);
      const wrong = [];
      for (const id of wrongIds) wrong.push(await endingIn(id));
      const total = wrong.reduce((sum, { loss }) => sum + Math.exp(right.loss - loss), 1);
      for (const one of wrong) {
        const weight = (3 * Math.exp(right.loss - one.loss)) / total;
        for (const [at, value] of one.gradients.entries())
          gradients[at] = (gradients[at] ?? 0) + weight * ((right.gradients[at] ?? 0) - value);
      }
    }
  return gradients;
}

const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 3, projectionSize: null };

it.each([
  ['LoRA', 'onnx', lora],
  ['LoRA', 'tfjs', lora],
  ['P-tuning v2', 'reference', prefix],
] as const)('follows its formula with %s on %s, and reports the plain loss', async (_, kind, adapter) => {
  const session = tinySession('llama_tied', languageModel, adapter, { kind });
  const [found, without] = [await stepOf(session, corrupted), await stepOf(session, plain)];
  expect(found.loss).toBeCloseTo(without.loss, 4);
  expect(largestDifference(found.gradients, without.gradients)).toBeGreaterThan(1e-3);
  expect(relativeError(found.gradients, await expectedGradients(session))).toBeLessThan(1e-3);
});

it('follows it in 16-bit integers', async () => {
  const inFloats = tinySession('llama_tied', languageModel);
  const executor = cpuExecutor('int16', weightSource(openGolden('llama_tied').weights), { threads: 1 });
  onTestFinished(async () => await executor.dispose());
  const found = await stepOf(new ModelSession(inFloats.definition, executor), corrupted);
  expect(relativeError(found.gradients, await expectedGradients(inFloats))).toBeLessThan(1e-2);
});

it('is part of the gradient that differential privacy clips', async () => {
  const session = tinySession('llama_tied', languageModel);
  const first = corrupted.slice(0, 1);
  const { gradients } = await stepOf(session, first);
  const length = Math.hypot(...gradients);
  const clipping = { batchSize: 4, clipNorm: 0.01 };
  const found = await session.stepByPerson(first, [0], clipping, someParameters(session.definition));
  const clipped = gradients.map((value) => (value * clipping.clipNorm) / length);
  expect(relativeError(found.gradients, clipped)).toBeLessThan(1e-3);
});

it('reaches the server of a split model, which refuses tokens outside the vocabulary', () => {
  const sent = corrupted.map((text) => cutTextSchema.parse(withoutWords(text)));
  expect(textsBehindCut(sent).map(({ target }) => target)).toEqual(corrupted.map(({ target }) => target));
  const limits = { width: 8, maxTokens: 16, classes: 0 };
  expect([41, 42].map((vocabulary) => areWithin(sent, { ...limits, vocabulary }))).toEqual([false, true]);
});
