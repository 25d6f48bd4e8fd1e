import { describe, expect, it } from 'vitest';
import { withBaseline } from '../../../src-enclave/ml/training/evaluation/baseline.ts';
import { fitDecision } from '../../../src-enclave/ml/tasks/single-label/decision.ts';
import { besideShared, pairedWith } from '../../../src-enclave/ml/training/evaluation/paired.ts';
import { scoredRows } from '../../support/scored-rows.ts';
import { judgeLogits, singleLabelEvaluator } from '../../../src-enclave/ml/tasks/single-label/evaluator.ts';
import { classTarget, classOf } from '../../../src-enclave/ml/model/objectives/objective.ts';

const labels = ['no', 'yes'];
const near = (value: number): unknown => expect.closeTo(value, 9);
const rows = { cases: 37, others: 263, apart: 1.5, seed: 7 };

describe('the metrics of a finding', () => {
  // Of scikit-learn 1.9.1 on the same scores; the interval is SciPy's Wilson interval.
  it.each([
    ['that all differ', (x: number) => x - 1.5, [0.5419210896921929, 0.8393793032576303, 0.595, 0.236]],
    ['with ties', (x: number) => Math.round(x) - 1.5, [0.3605704986818553, 0.7844003699517007, 0.471, 0.158]],
  ] as const)('are scikit-learn’s for scores %s', (_name, logit, [averagePrecision, auroc, roc, precision]) => {
    const { logits, texts } = scoredRows({ ...rows, logit });
    const { metrics } = judgeLogits(logits, texts, labels, null);
    expect(metrics).toMatchObject({
      auroc: near(auroc),
      finding: {
        label: 'yes',
        found: 16,
        falseAlarms: 18,
        averagePrecision: near(averagePrecision),
        f1: near(0.4507042253521127),
        sensitivity: { value: near(16 / 37), low: expect.closeTo(0.286717, 6), high: expect.closeTo(0.590858, 6) },
        specificity: { value: near(0.9315589353612167) },
        ppv: { value: near(0.47058823529411764) },
        npv: { value: near(0.9210526315789473) },
      },
    });
    expect([metrics.finding?.curves?.roc[10], metrics.finding?.curves?.precisionRecall[80]]).toEqual([roc, precision]);
  });

  it('are the same where the finding is the first label', () => {
    const { logits, texts } = scoredRows(rows);
    const turned = texts.map((text) => ({ ...text, target: classTarget(1 - classOf(text)) }));
    const first = judgeLogits(
      logits.map((row) => row.toReversed()),
      turned,
      labels.toReversed(),
      null,
    );
    expect(first.metrics.finding).toEqual(judgeLogits(logits, texts, labels, null).metrics.finding);
  });

  it('give the true and false positives at each selectable threshold', () => {
    const heldOut = scoredRows({ ...rows, seed: 8 });
    const decision = fitDecision(heldOut.logits, heldOut.truth, labels);
    if (!decision?.finding) throw new TypeError('there are enough cases');
    const { logits, texts } = scoredRows(rows);
    const points = judgeLogits(logits, texts, labels, decision).metrics.finding?.choices?.points ?? [];
    expect(points.length).toBeGreaterThan(15);
    for (const { threshold, found, falseAlarms } of points) {
      const moved = { ...decision, finding: { ...decision.finding, threshold } };
      expect(judgeLogits(logits, texts, labels, moved).metrics.finding).toMatchObject({ found, falseAlarms });
    }
  });

  it('come with the share of tokens that was cut off', () => {
    const { logits, texts } = scoredRows(rows);
    expect(judgeLogits(logits, texts, labels, null).metrics).not.toHaveProperty('unread');
    const cut = texts.map((text, row) => (row < 100 ? { ...text, unread: 9 } : text));
    expect(judgeLogits(logits, cut, labels, null).metrics.unread).toBe(0.75);
  });
});

function answers(seed: number, apart: number) {
  const { logits, texts } = scoredRows({ ...rows, apart, seed, logit: (x) => x - 1.5 });
  return { ...judgeLogits(logits, texts, labels, null), texts, labels };
}

describe('two models on the same rows', () => {
  it('differ by the F1 of a rare finding, clearly where one is better', () => {
    const [good, poor] = [answers(1, 3.5), answers(2, 0.5)];
    const paired = pairedWith(good, poor.said);
    const [own = 0, other = 0] = [good, poor].map(({ metrics }) => metrics.finding?.f1);
    expect(paired).toMatchObject({ measure: 'f1', score: near(other), difference: near(own - other) });
    expect(paired.low).toBeGreaterThan(0);
    expect(besideShared(poor, good).besideShared?.paired).toEqual(paired);
  });

  it('rarely differ significantly if they are equally good', () => {
    const pairs = Array.from({ length: 40 }, (_, seed) => pairedWith(answers(seed, 2), answers(100 + seed, 2).said));
    expect(pairs.filter(({ low, high }) => low > 0 || high < 0).length).toBeLessThanOrEqual(4);
  });

  it('do not differ significantly on five rows', () => {
    const good = answers(1, 9);
    expect(
      pairedWith(
        good,
        good.said.map((label, row) => (row < 5 ? 0 : label)),
      ).low,
    ).toBe(0);
  });
});

describe('the baseline', () => {
  it('detects a finding that one word reveals, and beats a model that misses it', async () => {
    const { logits, texts } = scoredRows({ ...rows, apart: 0, logit: () => -1 });
    const test = texts.map((text, row) => ({
      ...text,
      ids: [row],
      source: [`seen on ward ${row % 7} and ${classOf(text) === 1 ? 'delirious' : 'calm'}`],
    }));
    const tested = judgeLogits(logits, test, labels, null);
    const { baseline } = await withBaseline(tested, { train: test, test, evaluator: singleLabelEvaluator(labels) }, {});
    expect(baseline).toMatchObject({
      auroc: 1,
      finding: { found: 37, falseAlarms: 0 },
      paired: { measure: 'f1', score: 1, difference: -1, low: -1 },
    });
    expect(baseline?.paired?.high).toBeCloseTo(-0.9, 1);
  });
});
