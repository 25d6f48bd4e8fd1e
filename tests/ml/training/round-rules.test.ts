// What the terms of a round ask of a hospital's training: factors that are held, values that stay near the shared ones, losses
// adjusted by the mix of labels.

import { describe, expect, it } from 'vitest';

import { labelOffsets } from '../../../src-enclave/ml/aggregation/label-mix.ts';
import { isFrozenInRound } from '../../../src-enclave/ml/aggregation/lora-factors.ts';
import { splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { Trainer, type RoundRules } from '../../../src-enclave/ml/training/trainer.ts';
import { openGolden } from '../../support/golden-models.ts';
import { lora, meanHead, someParameters, tinySession, tinyTexts } from './tiny-models.ts';

const [head, classes] = [meanHead(0), 3];
const { config } = openGolden('bert');
const definition = new ModelDefinition(config, lora, head);
const { layout } = definition;
const initial = someParameters(definition);

async function trained(roundRules?: RoundRules, texts = tinyTexts(head, 8)): Promise<Float32Array> {
  const session = tinySession('bert', head);
  const trainer = new Trainer(
    session,
    texts,
    {
      seed: 1,
      stream: 0,
      epochs: 4,
      firstEpoch: 0,
      batchSize: 4,
      microBatchSize: 4,
      learningRate: 0.01,
      headLearningRate: 0.02,
      weightDecay: 0,
      maxGradientNorm: 1,
      schedule: { kind: 'linear', totalSteps: 8, warmupSteps: 0 },
      ...(roundRules ? { roundRules } : {}),
    },
    { initial },
  );
  for await (const step of trainer.run()) expect(step.loss).toBeGreaterThanOrEqual(0);
  return trainer.parameters;
}

const distance = (values: Float32Array): number =>
  Math.sqrt(values.reduce((sum, value, index) => sum + (value - (initial[index] ?? 0)) ** 2, 0));

describe('rules of a round', () => {
  it('freeze one LoRA factor bit for bit, and train the other', async () => {
    const [before, after] = [initial, await trained({ isHeld: (name) => isFrozenInRound(name, 'b', 1) })].map((flat) =>
      splitParameters(layout, flat),
    );
    for (const [name, { values }] of after ?? []) {
      const moved = values.some((value, index) => value !== before?.get(name)?.values[index]);
      expect([name, moved]).toEqual([name, !name.includes('.lora_A.')]);
    }
  });

  it('keep the parameters closer to the shared ones the stronger the proximal term is', async () => {
    const free = distance(await trained());
    const near = distance(await trained({ proximal: { start: initial, strength: 10 } }));
    const nearer = distance(await trained({ proximal: { start: initial, strength: 1000 } }));
    expect(near).toBeLessThan(free);
    expect(nearer).toBeLessThan(near);
  });

  it('change nothing if the local label frequencies equal the global ones', async () => {
    const offsets = labelOffsets(
      Array.from({ length: classes }, () => 5),
      null,
    );
    const [plain, adjusted] = [await trained(), await trained({ labelOffsets: offsets })];
    for (const [index, value] of adjusted.entries()) expect(value).toBeCloseTo(plain[index] ?? Number.NaN, 5);
  });

  it('leave the rows of a label that the hospital lacks as they were', async () => {
    const texts = tinyTexts(head, 8).map((text, index) => ({ ...text, target: classTarget(index % 2) }));
    const counts = Array.from({ length: classes }, (_, label) => (label < 2 ? 4 : 0));
    const name = [...definition.headParameterNames].find((own) => own.endsWith('.weight')) ?? '';
    const rows = (flat: Float32Array): readonly Float32Array[] => {
      const { shape, values } = splitParameters(layout, flat).get(name) ?? {
        shape: [0, 0],
        values: new Float32Array(),
      };
      const [count = 0, width = 0] = shape;
      return Array.from({ length: count }, (_, row) => values.slice(row * width, (row + 1) * width));
    };
    const [before, plain, adjusted] = [
      rows(initial),
      rows(await trained(undefined, texts)),
      rows(await trained({ labelOffsets: labelOffsets(counts, null) }, texts)),
    ];
    expect(adjusted[2]).toEqual(before[2]);
    expect(plain[2]).not.toEqual(before[2]);
    expect(adjusted[0]).not.toEqual(before[0]);
  });
});
