// A study has one positive label, although the finding is rare at some hospitals and common at others.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { CountView } from '../../src-enclave/common/schemas/study/counts.ts';
import { packFiles } from '../../src-enclave/federation/counts/model-files.ts';
import { positiveLabelOf } from '../../src-enclave/federation/counts/model-label.ts';
import { pooledFigures } from '../../src-enclave/federation/counts/pooled-figures.ts';
import { migrateOfficeResults } from '../../src-enclave/migrations/study-results.ts';
import { evaluatorOf, studyEvaluatorOf } from '../../src-enclave/ml/tasks/index.ts';
import { packModel } from '../../src-enclave/ml/training/linear/published-model.ts';
import { withMovedThreshold } from '../../src-enclave/programs/hospital/shared-result.ts';
import { factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import { binaryRows, countsOfRows } from '../support/counted-rows.ts';
import { officeSource } from '../support/screens/paper-samples.ts';

const counted = { task: 'classification' as const, labels: ['no', 'yes'] };
const cedar = binaryRows(48, 60);
const logits = cedar.map((row) => row.logits);
const texts = cedar.map((row) => row.text);
const atCedar = { label: 'yes', cases: 48, sensitivity: { value: 42 / 48 }, specificity: { value: 10 / 12 } };
const ruleForNo = expectDefined(evaluatorOf(counted).fitDecision(logits, texts) ?? undefined, 'decision');

describe('the positive label of a study', () => {
  it.each([
    ['no,yes', 'yes'],
    ['Ja,Nein', 'Ja'],
    ['cancer,other', 'cancer'],
    ['delirium,no delirium', 'delirium'],
    ['routine,notable', 'notable'],
    ['a,b,c', undefined],
  ])('follows from the labels %s if the model has no decision rule', (labels, positive) => {
    expect(positiveLabelOf(labels.split(','), new Map())).toBe(positive);
  });

  it('is that of a trained or a validated model’s decision rule', () => {
    const trained = packModel({ adapter: new Map(), words: null, decision: ruleForNo }, null);
    const given = packFiles(new Map([['decision.json', Buffer.from(JSON.stringify(ruleForNo))]]));
    for (const model of [trained, given]) expect(positiveLabelOf(counted.labels, model)).toBe('no');
    expect(studyEvaluatorOf(counted).judge(logits, texts, ruleForNo).metrics.finding?.label).toBe('no');
  });
});

describe('a hospital where 80% have the finding', () => {
  const { judge, fitDecision } = studyEvaluatorOf(counted);

  it('tests an uncalibrated model for the study’s label', () => {
    expect(judge(logits, texts, null).metrics.finding).toMatchObject(atCedar);
  });

  it('states its own threshold for that label, with the same probabilities and predictions', () => {
    const own = judge(logits, texts, fitDecision(logits, texts));
    const forNo = judge(logits, texts, ruleForNo);
    expect(own.metrics.finding).toMatchObject({ ...atCedar, choices: { cases: 48, others: 12 } });
    expect(own.said).toEqual(forNo.said);
    expect(own.metrics.brier).toBeCloseTo(forNo.metrics.brier ?? 0, 12);
  });

  it('keeps a threshold that its user moved with release 0.3.0', () => {
    const fitted = fitDecision(logits, texts);
    const moved = { ...ruleForNo, finding: ruleForNo.finding && { ...ruleForNo.finding, threshold: 0.01 } };
    expect(withMovedThreshold(fitted, moved)).toBe(moved);
    expect(withMovedThreshold(fitted, ruleForNo)).toBe(fitted);
  });
});

it('corrects the report of results that release 0.3.0 stored with different positive labels', () => {
  const stored = (rows: typeof cedar) =>
    expectDefined(pooledFigures(counted, countsOfRows(counted, rows)) ?? undefined, 'figures');
  expect(stored(cedar).model.finding?.label).toBe('no');
  const done = { state: 'done' as const, fewest: 3, awaited: [], deadline: null };
  const counts: CountView[] = [
    {
      ...done,
      topic: 'results',
      hospitals: ['ash', 'birch', 'cedar'],
      pooled: stored(binaryRows(63, 180)),
      byHospital: [{ hospital: 'cedar', pooled: stored(cedar) }],
    },
    {
      ...done,
      topic: 'validation',
      hospitals: [],
      byHospital: [{ hospital: 'dahlia', pooled: stored(binaryRows(80, 100)) }],
    },
  ];
  const { terms, view } = officeSource();
  const facts = factsOfOffice({
    terms,
    view: migrateOfficeResults({ ...view, counts }),
    threshold: { label: 'yes', probability: 0.313 },
  });
  expect(facts.study?.counts[0]?.byHospital[0]?.pooled.model.finding).toMatchObject(atCedar);
  expect(facts.evaluations[1]?.model).toMatchObject({
    finding: { label: 'yes', cases: 80, ppv: { value: 74 / 76 }, threshold: 0.313 },
    calibration: [
      { rows: 24, predicted: expect.closeTo(0.27, 1), observed: 6 / 24 },
      { rows: 76, predicted: expect.closeTo(0.88, 1), observed: expect.closeTo(74 / 76, 9) },
    ],
  });
});
