import { afterAll, expect, it, onTestFinished } from 'vitest';
import { OnnxExecutor } from '../../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import type { Executor } from '../../../../src-enclave/ml/engine/executor.ts';
import { ShieldedExecutor } from '../../../../src-enclave/ml/engine/shielded/shielded-executor.ts';
import { withInt8Weights } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../../src-enclave/ml/model/weights/weight-source.ts';
import { ModelSession } from '../../../../src-enclave/ml/training/model-session.ts';
import { Trainer, type TrainerOptions } from '../../../../src-enclave/ml/training/trainer.ts';
import { openGolden } from '../../../support/golden-models.ts';
import { PlainMultiplier } from '../../../support/multipliers.ts';
import { lora, meanHead, someParameters, tinyTexts } from '../../training/tiny-models.ts';

const checkpoint = withInt8Weights(openGolden('bert'));
const weights = weightSource(checkpoint.weights);
const inner = (): Executor => new OnnxExecutor(weights, { threads: 1 });
const plain = inner();
const shielded = new ShieldedExecutor({
  weights,
  inner: inner(),
  accelerator: new PlainMultiplier(),
  masks: new PlainMultiplier(),
});
afterAll(async () => {
  await Promise.all([plain.dispose(), shielded.dispose()]);
  checkpoint.close();
});

const options: TrainerOptions = {
  seed: 5,
  stream: 0,
  epochs: 10,
  firstEpoch: 0,
  batchSize: 4,
  microBatchSize: 4,
  learningRate: 2e-3,
  headLearningRate: 5e-3,
  weightDecay: 0,
  maxGradientNorm: 1,
  schedule: { kind: 'constant' },
};

it('shielded training follows the loss of plain int8 training within 1e-3 over 50 steps', async () => {
  const head = meanHead(0.1);
  const definition = new ModelDefinition(checkpoint.config, { ...lora, dropout: 0.1 }, head);
  const curves: number[][] = [];
  for (const executor of [plain, shielded]) {
    const session = new ModelSession(definition, executor);
    const trainer = new Trainer(session, tinyTexts(head, 20), options, { initial: someParameters(definition) });
    const losses: number[] = [];
    for await (const { loss } of trainer.run()) losses.push(loss);
    curves.push(losses);
  }
  const [expected = [], actual = []] = curves;
  expect(expected).toHaveLength(50);
  const differences = actual.map((loss, step) => Math.abs(loss - (expected[step] ?? Number.NaN)));
  expect(Math.max(...differences)).toBeLessThan(1e-3);
});

it.each([true, false])('reading texts reaches the accelerator only if readsInside is off: %s', async (readsInside) => {
  const multipliers = { accelerator: new PlainMultiplier(), masks: new PlainMultiplier() };
  const executor = new ShieldedExecutor({ weights, inner: inner(), ...multipliers, readsInside });
  onTestFinished(async () => await executor.dispose());
  const head = meanHead(0);
  const definition = new ModelDefinition(checkpoint.config, lora, head);
  const [texts, parameters] = [tinyTexts(head, 4), someParameters(definition)];
  const session = new ModelSession(definition, executor);
  const [read = []] = await session.vectors(texts, parameters);
  const [expected = []] = await new ModelSession(definition, plain).vectors(texts, parameters);
  expect([...read]).toEqual([...expected].map((value): unknown => expect.closeTo(value, 3)));
  expect(executor.costs.exchanges === 0).toBe(readsInside);

  executor.costs.exchanges = 0;
  await session.step(texts, 4, 4, parameters, { seed: 0, step: 0 });
  expect(executor.costs.exchanges).toBeGreaterThan(0);
});
