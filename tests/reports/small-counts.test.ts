// The small-count rule in the report for a journal and on model cards. Most tests change a small count, and expect the same document.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { casesIn } from '../../src-enclave/common/schemas/results/case-figures.ts';
import type { Metrics } from '../../src-enclave/common/schemas/results/metrics.ts';
import { suppressSmall } from '../../src-enclave/common/schemas/results/small-counts.ts';
import { isSmallCount } from '../../src-enclave/common/schemas/study/count-terms.ts';
import type { CountView, Figures } from '../../src-enclave/common/schemas/study/counts.ts';
import { factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperFacts } from '../../src-enclave/reports/journal/facts.ts';
import { blocksOf, writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { describeFinding, describeModels } from '../../src-enclave/workflows/runs/release/run-result.ts';
import { officeSource } from '../support/screens/paper-samples.ts';

const source = officeSource();

function study(model: Figures, named: Readonly<Record<string, Figures>> = {}): PaperFacts {
  const byHospital = Object.entries(named).map(([hospital, own]) => ({ hospital, pooled: { model: own } }));
  const counts = source.view.counts?.flatMap((count): CountView[] =>
    count.topic === 'results' ? [{ ...count, pooled: { model, baseline: model }, byHospital }] : [],
  );
  return factsOfOffice({ ...source, view: { ...source.view, counts } });
}

const pageOf = (facts: PaperFacts): string => renderHtml(writeManuscript(facts, {}, 'en'));
const rowsOf = (facts: PaperFacts, caption: RegExp): string[] =>
  blocksOf(writeManuscript(facts, {}, 'en')).flatMap((block) =>
    block.kind === 'table' && caption.test(block.caption) ? block.rows.map((row) => row.slice(0, 2).join(' ')) : [],
  );

function binary(cases: number, examples = 60): Metrics {
  const counts = [
    [examples - cases - 1, 1],
    [0, cases],
  ];
  return { examples, loss: 0, accuracy: 1 - 1 / examples, finding: casesIn({ labels: ['no', 'yes'], counts }, 1) };
}

it('leaves neither a small count nor a small or single remainder of the total', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(12), { maxLength: 6 }), (some) => {
      const counts = [...some, 20, 30];
      const shown = suppressSmall(counts);
      const hidden = counts.filter((_, at) => shown[at] === null);
      expect([...shown, sumOf(hidden)].filter((count) => isSmallCount(count ?? 0))).toEqual([]);
      expect(Math.min(2, hidden.length)).toBe(counts.some(isSmallCount) ? 2 : 0);
    }),
  );
});

it('writes the same report whether one or four test patients have a label', () => {
  const withRare = (hiv: number): PaperFacts => {
    const byLabel = Object.entries({ no: 35, yes: 25 - hiv, hiv }).map(([label, cases]) => ({
      label,
      cases,
      found: cases,
      falseAlarms: 0,
      f1: 1,
    }));
    return study({ examples: 60, accuracy: 1, macroF1: 1 / hiv, byLabel });
  };
  expect(pageOf(withRare(1))).toBe(pageOf(withRare(4)));
  expect(rowsOf(withRare(1), /by label/)).toEqual(['no 35', 'hiv *', 'yes *']);
  expect(rowsOf(withRare(5), /by label/)).toEqual(['no 35', 'yes 20', 'hiv 5']);
});

it('gives no measure or curve of a few positives or negatives, in a report or on a card', () => {
  const paired = { measure: 'f1', score: 0, difference: 0, low: 0, high: 0 } as const;
  const published = (cases: number): readonly string[] => {
    const test = { ...binary(cases), linearStage: { ...binary(cases), macroF1: 0, auroc: null, paired } };
    return [pageOf(study(test)), [...describeFinding({ test }), ...describeModels(test)].join()];
  };
  for (const cases of [4, 58]) expect(published(cases)).toEqual(published(1));
  for (const text of published(1)) expect(text).toContain('results are suppressed');
  for (const text of published(5)) expect(text).toContain('5 of 5');
});

it('suppresses a field that few letters state', () => {
  const withRare = (load: number): PaperFacts => {
    const fields = Object.entries({ age: 59, weight: 20 - load, load }).map(([name, stated]) => ({
      name,
      stated,
      right: 60 - stated,
      missed: stated,
      invented: 0,
      baselineRight: 0,
    }));
    return study({ examples: 60, form: { right: 0, baselineRight: 0, toReview: 0, wrongUnmarked: 0, fields } });
  };
  expect(pageOf(withRare(1))).toBe(pageOf(withRare(4)));
  expect(rowsOf(withRare(1), /by label/)).toEqual(['age 1.7%', 'load *', 'weight *']);
});

it('lets no hospital’s small count follow from the pooled result', () => {
  const others = { birch: binary(10, 50), cedar: binary(19, 70) };
  for (const named of [others, { ...others, ash: binary(1) }])
    expect(rowsOf(study(binary(30, 180), named), /by hospital/)).toEqual(['cedar 70', 'Pooled test sets 180']);
  expect(rowsOf(study(binary(34, 180), { ...others, ash: binary(5) }), /by hospital/)).toHaveLength(4);

  const pooled = study(binary(30, 180));
  const withOwn = (cases: number): string =>
    pageOf({
      ...pooled,
      evaluations: [...pooled.evaluations, { kind: 'own', hospitals: [], model: binary(cases), others: [] }],
    });
  expect(withOwn(29)).toBe(withOwn(26));
  expect(withOwn(25)).toContain('25 of 25');
});

it('leaves no small remainder in a calibration table', () => {
  const calibration = [
    { rows: 40, predicted: 0.05, observed: 0 },
    { rows: 19, predicted: 0.95, observed: 1 },
  ];
  expect(rowsOf(study({ ...binary(20), calibration }), /^Calibration/)).toEqual([
    '0–10% 40',
    'Other bins 20',
    'All documents 60',
  ]);
});
