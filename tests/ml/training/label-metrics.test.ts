import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { findingOf } from '../../../src-enclave/common/schemas/results/run-finding.ts';
import { findingLines } from '../../../src-enclave/common/i18n/finding-messages.ts';
import { labelMetrics, type Matches } from '../../../src-enclave/ml/training/evaluation/label-metrics.ts';
import { pairedWith } from '../../../src-enclave/ml/training/evaluation/paired.ts';

const random = createRandom(1, 'label metrics');
/** Of 1 to 6 labels each is found 7 times in 10; as many are given. */
const drawn = (rows: number, tenths = 7): Matches[] =>
  Array.from({ length: rows }, () => {
    const wanted = 1 + random.integer(6);
    const right = Array.from({ length: wanted }).filter(() => random.integer(10) < tenths).length;
    return { right, wanted, given: wanted };
  });

it('gives an interval that holds the true micro-F1 about 95 times in 100', () => {
  const intervals = Array.from({ length: 400 }, () => labelMetrics([], drawn(60)).microF1Interval);
  const held = intervals.filter(({ low, high }) => low <= 0.7 && high >= 0.7).length;
  expect(held / 400).toBeGreaterThan(0.92);
  expect(held / 400).toBeLessThan(0.985);
});

it('compares two models by micro-F1, and says which labels are rare or never found', () => {
  const [better, worse] = [drawn(200, 9), drawn(200, 5)];
  const labels = [
    { label: 'I10', cases: 90, found: 80, falseAlarms: 5 },
    { label: 'Q90', cases: 3, found: 0, falseAlarms: 0 },
  ];
  const metrics = { examples: 200, loss: 1, commonest: 0.4, ...labelMetrics(labels, better) };
  const paired = pairedWith(
    {
      labels: ['I10', 'Q90'],
      texts: better.map(() => ({ target: { kind: 'labels', labels: [] } })),
      said: better,
      metrics,
    },
    worse,
  );
  expect(paired.measure).toBe('microF1');
  expect(paired.score).toBe(labelMetrics([], worse).microF1);
  expect(paired.low).toBeGreaterThan(0.3);
  const lines = findingLines(findingOf({ test: metrics }), 'en');
  expect(lines[0]).toMatch(/^Micro-F1 is \d\d\.\d% on 200 test rows/);
  expect(lines.at(-1)).toMatch(/1 of 2 labels .*\(Q90\)\. The model found no case of these labels: Q90\.$/);
  expect(findingOf({ test: { ...metrics, commonest: 0.9 } }).kind).toBe('guessing');
});
