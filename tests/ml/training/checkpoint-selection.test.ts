import { describe, expect, it } from 'vitest';
import { caseFigures } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import { intervalOf } from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/metrics.ts';
import { initialSelection, selectCheckpoint } from '../../../src-enclave/ml/training/checkpoint-selection.ts';

function train(epochs: readonly Metrics[], patience = 0) {
  let state = initialSelection;
  for (const [index, metrics] of epochs.entries()) {
    const epoch = index + 1;
    state = selectCheckpoint(state, metrics, { epoch, isLast: epoch === epochs.length, patience });
    if (state.shouldStop) return { ...state.kept, stoppedAfter: epoch };
  }
  return { ...state.kept, stoppedAfter: null };
}

describe('a span model whose validation loss is lowest long before its F1 is highest', () => {
  // These are the validation figures of a real run with four validation documents.
  const losses = [413, 287, 291, 277, 254, 296, 255, 278, 296, 397, 359, 348, 352, 374, 403, 401];
  const scores = [0, 0, 48, 0, 170, 406, 380, 356, 430, 366, 452, 471, 420, 424, 440, 458];
  const run = (spans: number): Metrics[] =>
    scores.map((score, index) => ({
      examples: 4,
      loss: (losses[index] ?? 0) / 1000,
      microF1: score / 1000,
      microF1Interval: intervalOf({ share: score / 1000, examples: spans }),
    }));

  it('keeps the last epoch, whose F1 is within one standard error of the best', () => {
    expect(train(run(60))).toMatchObject({ epoch: 16, measure: 'microF1', score: 0.458 });
  });

  it('keeps the epoch with the best F1 if there are enough spans to tell them apart', () => {
    expect(train(run(10_000))).toMatchObject({ epoch: 12, score: 0.471 });
  });

  it('stops early by F1, and not while the F1 is 0 and the loss falls', () => {
    expect(train(run(60), 3)).toMatchObject({ epoch: 12, stoppedAfter: 15 });
    expect(train(run(60), 1)).toMatchObject({ epoch: 3, stoppedAfter: 4 });
  });
});

describe('an earlier checkpoint', () => {
  it.each([
    [0.82, 100, 2],
    [0.9, 100, 1],
    [0.82, 1000, 1],
    [0.8, 100, 2],
  ])('with accuracy %f against 0.8 on %i rows leads to keeping epoch %i', (earlier, examples, epoch) => {
    expect(train([earlier, 0.8].map((accuracy) => ({ accuracy, examples, loss: 1 }))).epoch).toBe(epoch);
  });

  it('is judged by the F1 of a rare finding, although missing every case is more accurate', () => {
    const metrics = (found: number, falseAlarms: number): Metrics => ({
      examples: 1000,
      loss: 1,
      accuracy: (960 + found - falseAlarms) / 1000,
      finding: caseFigures({ label: 'yes', cases: 40, others: 960, found, falseAlarms }),
    });
    expect(train([metrics(30, 50), metrics(0, 0)])).toMatchObject({ epoch: 1, measure: 'f1', score: 0.5 });
  });

  it('does not win by one of ten positives', () => {
    const epochs = [1, 0].map((found) => ({
      examples: 250,
      loss: 1,
      accuracy: 0.95,
      finding: caseFigures({ label: 'yes', cases: 10, others: 240, found, falseAlarms: 3 }),
    }));
    expect(train(epochs)).toMatchObject({ epoch: 2, measure: 'f1' });
  });

  it('is judged by macro-F1 where one of several labels dominates', () => {
    const rows = { examples: 1000, loss: 1, commonest: 0.9 };
    const epochs = [
      { ...rows, accuracy: 0.88, macroF1: 0.6 },
      { ...rows, accuracy: 0.9, macroF1: 0.32 },
    ];
    expect(train(epochs)).toMatchObject({ epoch: 1, measure: 'macroF1' });
  });

  it.each([
    [2.01, 2],
    [2.1, 1],
    [Number.NaN, 1],
  ])('of a generative model with loss 2 against %f leads to keeping epoch %i', (last, epoch) => {
    expect(train([2, last].map((loss) => ({ loss, examples: 60 })))).toMatchObject({ epoch, measure: 'loss' });
  });
});
