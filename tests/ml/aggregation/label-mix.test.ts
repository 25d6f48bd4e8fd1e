import { describe, expect, it } from 'vitest';

import { isFrozenInRound } from '../../../src-enclave/ml/aggregation/lora-factors.ts';
import { labelOffsets } from '../../../src-enclave/ml/aggregation/label-mix.ts';

describe('labelOffsets', () => {
  it('are the logarithms of how much more common a label is here than everywhere', () => {
    const [no = 0, yes = 0] = labelOffsets([90, 10], [100, 300]);
    expect(no).toBeCloseTo(Math.log(0.9 / 0.25), 6);
    expect(yes).toBeCloseTo(Math.log(0.1 / 0.75), 6);
  });

  it('take labels for equally common where nothing is known', () => {
    expect([...labelOffsets([5, 5], null)]).toEqual([0, 0]);
    expect(labelOffsets([3, 1], null)[0]).toBeCloseTo(Math.log(1.5), 6);
  });

  it('take a label that the hospital lacks out of its loss', () => {
    const [, missing = 0] = labelOffsets([7, 0], [70, 30]);
    expect(Math.fround(Math.exp(missing + 50))).toBe(0);
  });
});

describe('isHeldBack', () => {
  const [a, b, other] = ['x.lora_A.weight', 'x.lora_B.weight', 'base_model.model.classifier.weight'];
  it.each([
    ['b', 1, [true, false, false]],
    ['b', 2, [true, false, false]],
    ['in-turn', 1, [true, false, false]],
    ['in-turn', 2, [false, true, false]],
  ] as const)('%s in round %i', (trained, round, wanted) => {
    expect([a, b, other].map((name) => isFrozenInRound(name, trained, round))).toEqual(wanted);
  });
  it('knows the factors of embeddings', () => {
    expect(isFrozenInRound('base_model.model.x.lora_embedding_A', 'b', 1)).toBe(true);
    expect(isFrozenInRound('base_model.model.x.lora_embedding_B', 'b', 1)).toBe(false);
  });
});
