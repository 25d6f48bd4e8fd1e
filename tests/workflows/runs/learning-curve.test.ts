import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { aurocInterval } from '../../../src-enclave/common/schemas/results/auroc.ts';
import {
  checkpointsAround,
  measureAuroc,
  measureGain,
  pairedGain,
  verdictOf,
} from '../../../src-enclave/workflows/runs/labelling/learning-curve.ts';

it('measures at checkpoints that grow by half', () => {
  const lasts = [39, 40, 59, 60, 100, 150, 299, 300].map((labels) => checkpointsAround(labels).last);
  expect(lasts).toEqual([0, 40, 40, 60, 90, 135, 200, 300]);
  expect(checkpointsAround(60).next).toBe(90);
});

it('keeps an interval open at a perfect AUROC, and narrows it with more rows', () => {
  const [few, many] = [aurocInterval(1, 3, 20), aurocInterval(1, 100, 100)];
  expect(few.high).toBe(1);
  expect(few.low).toBeLessThan(0.7);
  expect(many.low).toBeGreaterThan(0.97);
});

it('rarely recommends more labels when two models are equally good', () => {
  const random = createRandom(1, 'equal models');
  const noise = (): number => random.integer(1000) / 1000;
  const truth = Array.from({ length: 50 }, (_, row) => row < 15);
  const measure = () =>
    measureAuroc(
      truth.map((isPositive) => noise() + (isPositive ? 0.4 : 0)),
      truth,
    );
  const gains = Array.from({ length: 400 }, () => pairedGain(measure(), measure()));
  expect(gains.filter(({ difference }) => difference >= 0.01).length).toBeGreaterThan(140);
  expect(gains.filter(({ low }) => low > 0).length).toBeLessThan(20);
});

it.each([
  ['too-few', 9, [0.9, 0.97], [0.05, 0.3]],
  ['helping', 10, [0.9, 0.97], [0.01, 0.3]],
  ['unclear', 10, [0.9, 0.97], [-0.05, 0.1]],
  ['level', 10, [0.9, 0.97], [-0.02, 0.04]],
  ['unclear', 10, [0.6, 0.75], [-0.02, 0.04]],
  ['not-learning', 10, [0.5, 0.65], [-0.1, 0.1]],
] as const)('says %s with %i cases, an AUROC of %j and a gain of %j', (verdict, cases, [auroc, top], [low, high]) => {
  const gain = { difference: (low + high) / 2, low, high };
  expect(verdictOf(cases, { auroc, low: auroc - 0.2, high: top }, gain)).toBe(verdict);
});

const texts = (count: number, every: number) =>
  Array.from({ length: count }, (_, row) => {
    const isPositive = row % every === 0;
    return {
      vectors: Float32Array.of(1, row % 5),
      source: [isPositive ? 'fever' : 'well'],
      labels: [isPositive ? 0 : 1],
    };
  });

it('fits the curve on growing parts of the labels, and counts the positives that it rests on', async () => {
  const [shape, labelled] = [{ width: 2, classes: 2, isMultiLabel: false }, texts(48, 3)];
  const enough = await measureGain({ labelled, aside: texts(30, 3) }, shape);
  expect(enough).toMatchObject({ verdict: 'level', measuredAt: 78, aside: 30, cases: 10 });
  expect(enough.curve).toMatchObject([12, 24, 48].map((labels) => ({ labels, auroc: 1 })));
  const rare = await measureGain({ labelled, aside: texts(30, 30) }, shape);
  expect(rare).toMatchObject({ verdict: 'too-few', cases: 1, curve: [], doubling: null });
});
