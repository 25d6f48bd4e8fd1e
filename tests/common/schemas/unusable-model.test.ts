import { expect, it } from 'vitest';
import { caseFigures } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/metrics.ts';
import { isUnusable } from '../../../src-enclave/common/schemas/results/unusable-model.ts';
import { intervalOfF1, withF1 } from '../../../src-enclave/ml/training/evaluation/label-metrics.ts';

function binary(found: number, cases: number, falseAlarms: number, others: number, auroc: number): Metrics {
  const examples = cases + others;
  return {
    examples,
    loss: 0.7,
    accuracy: (found + others - falseAlarms) / examples,
    commonest: Math.max(cases, others) / examples,
    auroc,
    finding: caseFigures({ label: 'yes', cases, others, found, falseAlarms }),
  };
}

function entities(found: number, cases: number, falseAlarms: number): Metrics {
  const label = withF1({ label: 'drug', cases, found, falseAlarms });
  const microF1Interval = intervalOfF1(label.f1, cases + found + falseAlarms, 0);
  return { examples: 40, loss: 0.7, microF1: label.f1, microF1Interval, byLabel: [label] };
}

function form(missed: number): Metrics {
  const right = 40 - missed;
  const fields = [{ name: 'dose', stated: 30, right, missed, invented: 0, baselineRight: 10 }];
  return { examples: 40, loss: 0.7, form: { right, baselineRight: 10, toReview: 0, wrongUnmarked: missed, fields } };
}

const generative = (trained: number, examples: number): Metrics => ({
  examples,
  loss: Math.log(trained),
  perplexity: trained,
  besideUntrained: { trained, untrained: 12 },
});

const responding = (trained: number, rouge1: number): Metrics => ({
  ...generative(trained, 30),
  answers: 30,
  rouge1,
  trivialResponses: { copy: { exactMatch: 0, rouge1: 0.2, rouge2: 0.1, rougeL: 0.2 } },
});

it.each<[string, Metrics]>([
  ['guesses', binary(16, 30, 14, 30, 0.55)],
  ['guesses on a small test set', binary(8, 15, 7, 15, 0.52)],
  ['has learned the opposite', binary(2, 30, 28, 30, 0.05)],
  ['never predicts the finding, although it ranks the rows well', binary(0, 12, 0, 100, 0.9)],
  ['always predicts the finding', binary(20, 20, 20, 20, 0.7)],
  ['finds no entity', entities(0, 60, 0)],
  ['marks random words as entities', entities(2, 60, 300)],
  ['leaves every field empty', form(30)],
  ['generates worse than before training', generative(400, 30)],
  ['responds no better than a copy of the input', responding(6, 0.1)],
])('refuses a model that %s', (_, metrics) => {
  expect(isUnusable(metrics)).toBe(true);
});

it.each<[string, Metrics]>([
  ['is wrong on a tiny test set', binary(1, 6, 4, 6, 0.3)],
  ['misses the only three cases of a rare finding', binary(0, 3, 0, 200, 0.5)],
  ['may still be good, although its result is not significant', binary(6, 10, 4, 10, 0.68)],
  ['is weak, but clearly better than chance', binary(300, 500, 200, 500, 0.63)],
  ['ranks well at a poor threshold', binary(1, 30, 0, 30, 0.9)],
  ['finds exactly one entity in each text', entities(40, 40, 0)],
  ['finds a third of the entities', entities(20, 60, 20)],
  ['fills in some fields', form(10)],
  ['generates better than before training', generative(6, 30)],
  ['did not improve on three rows', generative(12, 3)],
  ['responds well, although continued training did not improve it', responding(12, 0.4)],
])('accepts a model that %s', (_, metrics) => {
  expect(isUnusable(metrics)).toBe(false);
});
