// Texts in windows through a model: their logits are pooled, their gradients are those of the pooled loss, and a person counts once.

import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { gradientNorm } from '../../../src-enclave/ml/training/optimizer/clip.ts';
import { areWithin, cutLimits, withoutWords } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { openSession } from '../../../src-enclave/ml/training/activations/activation-cache.ts';
import { windowsOf } from '../../../src-enclave/ml/training/batching/windows.ts';
import { makeExecutor, openGolden } from '../../support/golden-models.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { lora, meanHead, someParameters, tinyTexts } from './tiny-models.ts';

const head = meanHead();
const dropout = { seed: 0, step: 0 };

function inWindows(parts: readonly EncodedText[], label: number): EncodedText {
  return {
    ids: parts.flatMap(({ ids }) => [...ids]),
    typeIds: parts.flatMap(({ typeIds }) => [...typeIds]),
    windows: parts.map(({ ids }) => ids.length),
    target: classTarget(label),
  };
}

const parts = tinyTexts(head, 46);
/** More windows than a batch holds, a few, and a text without. */
const texts = [inWindows(parts.slice(0, 40), 1), inWindows(parts.slice(40, 45), 0), ...parts.slice(45)];

function opened(kept = 0) {
  const checkpoint = openGolden('bert');
  const executor = makeExecutor('onnx', checkpoint);
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  const layersToTransform = Array.from({ length: checkpoint.config.layers - 1 }, (_, index) => 1 + index);
  const config = { ...checkpoint.config, hiddenDropout: 0 };
  const definition = new ModelDefinition(config, { ...lora, layersToTransform }, head);
  return { session: openSession(definition, executor, kept, [texts]), parameters: someParameters(definition) };
}

it('gives a text the log-mean-exp of its windows’ separate logits', async () => {
  const { session, parameters } = opened();
  const text = expectDefined(texts[1], 'text');
  const { logits: alone } = await session.predict(windowsOf(text), 8, parameters);
  const { logits } = await session.predict([text], 1, parameters);
  const classes = logits.length;
  for (const [label, logit] of logits.entries()) {
    const sum = windowsOf(text).reduce((all, _, row) => all + Math.exp(4 * (alone[row * classes + label] ?? 0)), 0);
    expect(logit).toBeCloseTo(Math.log(sum / 5) / 4, 5);
  }
});

it.each([0, 1])('has the gradient of the pooled loss, with %i frozen layers', async (kept) => {
  const { session, parameters } = opened(kept);
  const lossAt = async (values: Float32Array): Promise<number> =>
    (await session.predict(texts, 4, values)).rowLosses.reduce((sum, loss) => sum + loss, 0) / texts.length;
  const step = await session.step(texts, 4, texts.length, parameters, dropout);
  const gradients = step.gradients.slice();
  expect(step.loss).toBeCloseTo(await lossAt(parameters), 4);
  // Tensor by tensor, along its gradient; windows with a twentieth of the slopes between them are left out.
  for (const { offset, length } of session.definition.layout.entries) {
    const norm = gradientNorm(gradients.subarray(offset, offset + length));
    const moved = (by: number): Float32Array =>
      parameters.map((value, at) =>
        at >= offset && at < offset + length ? value + (by * (gradients[at] ?? 0)) / norm : value,
      );
    const slope = ((await lossAt(moved(0.01))) - (await lossAt(moved(-0.01)))) / 0.02;
    expect(Math.abs(slope / norm - 1)).toBeLessThan(0.15);
  }
});

it('clips all windows of all texts of a person as one', async () => {
  const { session, parameters } = opened();
  const sumOf = async (some: readonly EncodedText[], people: readonly number[]): Promise<Float32Array> =>
    (await session.stepByPerson(some, people, { batchSize: 4, clipNorm: 0.01 }, parameters)).gradients.slice();
  const [both, other] = [await sumOf(texts, [0, 0, 1]), await sumOf(texts.slice(2), [0])];
  expect(gradientNorm(both.map((value, at) => value - (other[at] ?? 0)))).toBeCloseTo(0.01, 5);
});

it('a server accepts windows only if the terms allow them and none is too long', () => {
  const { definition } = opened().session;
  const about = texts.slice(0, 2).map(withoutWords);
  const isTaken = (window?: number): boolean => areWithin(about, cutLimits(definition, { maxTokens: 9000, window }));
  expect([isTaken(64), isTaken(2), isTaken()]).toEqual([true, false, false]);
});
