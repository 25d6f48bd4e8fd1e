// The folds of a cross-validation have different thresholds.

import { expect, it } from 'vitest';
import { noLeakedRows } from '../../../src-enclave/data/rows/leakage/dataset-leakage.ts';
import { classOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { singleLabelEvaluator } from '../../../src-enclave/ml/tasks/single-label/evaluator.ts';
import { foldsOf } from '../../../src-enclave/ml/training/evaluation/folds.ts';
import { crossValidated } from '../../../src-enclave/workflows/runs/evaluation/cross-validation.ts';
import type { RunContext } from '../../../src-enclave/workflows/runs/run-context.ts';
import { counted, scoredTexts } from '../../support/pooled-scores.ts';

it('counts at each fold’s threshold, but does not shift the probabilities by it', () => {
  const train = scoredTexts(Array.from({ length: 40 }, (_, row) => ({ isCase: row < 10, score: 0 })));
  const assigned = foldsOf(train, 2, 1);
  // Both folds give log-odds of ±1, and the first has so low a threshold that it flags every row.
  const folds = [-3, 0].map((threshold, fold) => {
    const model = Float32Array.from(
      train.flatMap((text, row) => (assigned[row] === fold ? [0, 2 * classOf(text) - 1 - threshold] : [])),
    );
    return { model, words: model, thresholds: Float32Array.of(0, threshold, 0, threshold, 0, 0) };
  });
  const prepared = {
    labels: counted.labels,
    evaluator: singleLabelEvaluator(counted.labels),
    texts: { train, validation: [], test: [] },
    plan: { recipe: { seed: 1, task: 'classification', labels: counted.labels }, adapter: {}, folds: 2 },
    leakage: { inFolds: () => noLeakedRows },
  };
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Pooling the folds reads only these parts of a run.
  const context = { prepared, state: { folds, decision: null } } as unknown as RunContext;
  expect(crossValidated(context, 'head-only').metrics).toMatchObject({
    auroc: 1,
    brier: expect.closeTo(2 / (1 + Math.E) ** 2, 6),
    finding: { found: 10, falseAlarms: 15, averagePrecision: 1 },
    baseline: { auroc: 1 },
  });
});
