import { describe, expect, it } from 'vitest';

import { isFrozenInRound } from '../../../src-enclave/ml/aggregation/lora-factors.ts';
import { labelOffsets } from '../../../src-enclave/ml/aggregation/label-mix.ts';

describe('labelOffsets', () => {
  it('are the log ratios of a label’s local frequency to its global frequency', () => {
    const [no = 0, yes = 0] = labelOffsets([90, 10], [100, 300]);
    expect(no).toBeCloseTo(Math.log(0.9 / 0.25), 6);
    expect(yes).toBeCloseTo(Math.log(0.1 / 0.75), 6);
  });

  it('assume equally frequent labels when the global counts are unknown', () => {
    expect([...labelOffsets([5, 5], null)]).toEqual([0, 0]);
    expect(labelOffsets([3, 1], null)[0]).toBeCloseTo(Math.log(1.5), 6);
  });

  it('exclude a label that the hospital lacks from its loss', () => {
    const [, missing = 0] = labelOffsets([7, 0], [70, 30]);
    expect(Math.fround(Math.exp(missing + 50))).toBe(0);
  });
});

describe('isFrozenInRound', () => {
  const [a, b, other] = ['x.lora_A.weight', 'x.lora_B.weight', 'base_model.model.classifier.weight'];
  it.each([
    ['b', 1, [true, false, false]],
    ['b', 2, [true, false, false]],
    ['in-turn', 1, [true, false, false]],
    ['in-turn', 2, [false, true, false]],
  ] as const)('%s in round %i', (trained, round, wanted) => {
    expect([a, b, other].map((name) => isFrozenInRound(name, trained, round))).toEqual(wanted);
  });
  it('recognises the LoRA factors of embeddings', () => {
    expect(isFrozenInRound('base_model.model.x.lora_embedding_A', 'b', 1)).toBe(true);
    expect(isFrozenInRound('base_model.model.x.lora_embedding_B', 'b', 1)).toBe(false);
  });
});
