// Counts that add up over hospitals: their figures equal those of a centralised evaluation.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { packFiles, unpackFiles } from '../../src-enclave/federation/counts/model-files.ts';
import { pooledFigures } from '../../src-enclave/federation/counts/pooled-figures.ts';
import {
  feasibilityIn,
  feasibilityOf,
  rowCounts,
  withoutSmallCounts,
} from '../../src-enclave/federation/counts/row-counts.ts';
import {
  rareLabelsOf,
  readTestCounts,
  testCounts,
  testCountsLength,
  type Counted,
} from '../../src-enclave/federation/counts/test-counts.ts';
import { addTo } from '../../src-enclave/security/secagg/masks.ts';
import { countsOfRows, judged, madeUpRows } from '../support/counted-rows.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

describe('pooled metrics', () => {
  it.each([
    ['classification', 2, ['accuracy', 'macroF1', 'commonest']],
    ['classification', 5, ['accuracy', 'macroF1', 'commonest']],
    ['multi-label', 4, ['microF1', 'macroF1', 'microPrecision', 'microRecall']],
    ['spans', 2, ['microF1', 'macroF1', 'microPrecision', 'microRecall']],
  ] as const)('of %s with %i labels equal those of a centralised evaluation', (task, size, exact) => {
    const counted = { task, labels: Array.from({ length: size }, (_, at) => `label ${at}`) };
    const hospitals = [7, 60, 233].map((rows) => madeUpRows(counted, rows, rows));
    const sum = new Uint32Array(testCountsLength(counted));
    for (const rows of hospitals) addTo(sum, countsOfRows(counted, rows));
    const pooled = pooledFigures(counted, sum)?.model;
    const { metrics } = judged(counted, hospitals.flat());
    expect(pooled?.examples).toBe(300);
    for (const name of exact) expect(pooled?.[name], name).toBe(metrics[name] ?? Number.NaN);
    expect(pooled?.loss).toBeCloseTo(metrics.loss, 6);
    expect(pooled?.brier ?? 0).toBeCloseTo(metrics.brier ?? 0, 6);
    expect(pooled?.microF1Interval?.low ?? 0).toBeCloseTo(metrics.microF1Interval?.low ?? 0, 9);
    expect(metrics.finding ?? {}).toMatchObject(pooled?.finding ?? {});
    expect(Math.abs((pooled?.auroc ?? 0) - (metrics.auroc ?? 0))).toBeLessThanOrEqual(
      (pooled?.aurocError ?? 0) + 1e-12,
    );
    expect(pooled?.aurocError ?? 0).toBeLessThan(0.001);
  });

  it('have Newcombe’s interval', () => {
    const counted = { task: 'classification', labels: ['no', 'yes'] } as const;
    const rows = [-2, -1, 0.5, 1.5, 1, 2, 3, -0.5].map((score, at) => ({
      logits: [0, score],
      text: {
        ids: Int32Array.of(1),
        typeIds: Int32Array.of(0),
        target: { kind: 'class', label: at < 4 ? 0 : 1 },
      } as const,
    }));
    const two = { ...counted, labels: [...counted.labels] };
    const { auroc, aurocInterval } = pooledFigures(two, countsOfRows(two, rows))?.model ?? {};
    expect(auroc).toBe(13 / 16);
    const low = aurocInterval?.low ?? 0;
    const variance = (low * (1 - low) * (1 + 3 * ((1 - low) / (2 - low) + low / (1 + low)))) / 16;
    expect(low + 1.96 * Math.sqrt(variance)).toBeCloseTo(13 / 16, 4);
  });

  it('of generated text are means over responses and tokens, not over hospitals', () => {
    const counted = { task: 'generation' as const, labels: [] };
    const of = (rows: number, lossRows: number, loss: number, rouge1: number): Uint32Array => {
      const texts = Array.from({ length: rows }, () => ({ target: { kind: 'completion', start: 1 } as const }));
      const metrics = { loss, answers: rows, rouge1 };
      return testCounts(
        counted,
        { texts, lossRows },
        { model: { metrics, confusion: null, probabilities: [], said: [] } },
      );
    };
    const sum = of(10, 100, 2, 0.25);
    addTo(sum, of(30, 700, 1, 0.75));
    expect(pooledFigures(counted, sum)).toMatchObject({
      model: { examples: 40, answers: 40, rouge1: 0.625, perplexity: Math.exp(900 / 800) },
    });
  });

  it('leave out a baseline that one hospital has not tested', () => {
    const counted = { task: 'classification' as const, labels: ['no', 'yes'] };
    const rows = madeUpRows(counted, 20, 1);
    const model = judged(counted, rows);
    const sum = testCounts(counted, { texts: rows.map(({ text }) => text), lossRows: 20 }, { model, baseline: model });
    expect(pooledFigures(counted, sum)).toHaveProperty('baseline');
    addTo(sum, countsOfRows(counted, rows));
    expect(pooledFigures(counted, sum)).not.toHaveProperty('baseline');
  });
});

describe('counts with small-count suppression', () => {
  const binary: Counted = { task: 'classification', labels: ['no', 'yes'] };
  const several: Counted = { task: 'multi-label', labels: ['a', 'b', 'c'] };
  type Rows = ReturnType<typeof madeUpRows>;
  function hiddenCounts(counted: Counted, rows: Rows, hidesRare = false): Uint32Array {
    const model = judged(counted, rows);
    const hiding = { groupsScores: true, hidden: rareLabelsOf(hidesRare ? model : null) };
    return testCounts(counted, { texts: rows.map(({ text }) => text), lossRows: rows.length }, { model }, hiding);
  }

  it.each([binary, several])('have no bin with fewer than five rows: $task', (counted) => {
    for (const size of [5, 9, 13, 69, 400]) {
      const { histograms } = readTestCounts(counted, hiddenCounts(counted, madeUpRows(counted, size, size)), 'model');
      for (const { cases, others } of histograms) {
        const bins = cases.map((count, bin) => count + (others[bin] ?? 0)).filter((rows) => rows > 0);
        expect(bins.reduce((sum, rows) => sum + rows)).toBe(size);
        expect(Math.min(...bins)).toBeGreaterThanOrEqual(5);
      }
    }
  });

  it.each([
    [20, 0.06],
    [100, 0.005],
    [1000, 0.0005],
  ])('give the AUROC of three hospitals with %i test rows each within %f', (size, tolerance) => {
    const hospitals = [1, 2, 3].map((seed) => madeUpRows(binary, size, seed));
    const sum = new Uint32Array(testCountsLength(binary));
    for (const rows of hospitals) addTo(sum, hiddenCounts(binary, rows));
    const { auroc, aurocError = 0, accuracy } = pooledFigures(binary, sum, 3)?.model ?? {};
    const { metrics } = judged(binary, hospitals.flat());
    expect(Math.abs((auroc ?? 0) - (metrics.auroc ?? 1))).toBeLessThan(Math.min(tolerance, aurocError));
    expect(aurocError).toBeCloseTo(2.5 / size, 9);
    expect(accuracy).toBe(metrics.accuracy);
  });

  it('omit the rows of a rare class from a hospital’s named results, so that their number cannot be derived', () => {
    const rows = madeUpRows(binary, 200, 1);
    const of = (label: number): Rows =>
      rows.filter(({ text: { target } }) => target.kind === 'class' && target.label === label);
    const byLabel = (cases: number) => {
      const { model } =
        pooledFigures(binary, hiddenCounts(binary, [...of(0).slice(0, 20), ...of(1).slice(0, cases)], true)) ?? {};
      return [model?.examples, ...(model?.byLabel ?? []).map((label) => label.cases)];
    };
    expect([byLabel(1), byLabel(4), byLabel(5)]).toEqual([
      [20, 20, 0],
      [20, 20, 0],
      [25, 20, 5],
    ]);
  });

  it('omit a rare label of a multi-label task from a hospital’s named results, but keep its rows', () => {
    const rows = madeUpRows(several, 12, 1).map(({ text, logits }, row) => ({
      logits,
      text: { ...text, target: { kind: 'labels' as const, labels: row < 2 ? [0, 1] : row < 7 ? [0] : [2] } },
    }));
    const { sum, byLabel, histograms } = readTestCounts(several, hiddenCounts(several, rows, true), 'model');
    expect([sum('rows'), ...byLabel.map(({ cases }) => cases)]).toEqual([12, 7, 0, 5]);
    expect(histograms.map(({ cases }) => cases.some((count) => count > 0))).toEqual([true, false, true]);
  });

  it('round the feasibility counts without bias, and only at a hospital that has a small count', () => {
    const { uniform } = createRandom(1);
    const terms = sampleTerms({ counts: { feasibility: true, hidesSmallCounts: true } });
    const exact = withoutSmallCounts(Uint32Array.of(50, 234, 203, 31, 33, 27, 6), uniform);
    expect(feasibilityIn(terms, exact)).toMatchObject({ test: { rows: 33, byLabel: [27, 6] }, isRounded: false });
    const sent = Array.from({ length: 2000 }, () =>
      withoutSmallCounts(Uint32Array.of(50, 234, 203, 31, 33, 31, 2), uniform),
    );
    const [others, cases] = [sent.map((words) => words[5] ?? 0), sent.map((words) => words[6] ?? 0)];
    expect([new Set(others), new Set(cases)]).toEqual([new Set([30, 35]), new Set([0, 5])]);
    expect(meanOf(cases)).toBeCloseTo(2, 0);
    addTo(exact, sent[0] ?? exact);
    expect(feasibilityIn(terms, exact)).toMatchObject({ people: 100, test: { rows: 66 }, isRounded: true });
  });
});

describe('the feasibility result', () => {
  const rows = (others: number, cases: number) =>
    Array.from({ length: others + cases }, (_, at) => ({
      label: at < others ? 0 : 1,
      answer: null,
      person: `${at % 50}`,
    }));

  it('is exact where no count is small', () => {
    expect(feasibilityOf(rowCounts({ train: rows(203, 31), validation: rows(20, 2), test: rows(28, 5) }, 2))).toEqual({
      training: { rows: 256, byLabel: [223, 33] },
      test: { rows: 33, byLabel: [28, 5] },
      people: 50,
      isRounded: false,
    });
  });

  it('suppresses a small count, which cannot be derived from the other counts', () => {
    const withCases = (cases: number) =>
      feasibilityOf(rowCounts({ train: rows(203, 31), validation: [], test: rows(33 - cases, cases) }, 2));
    expect(withCases(3).test).toEqual({ rows: 30, byLabel: [30, null] });
    expect(withCases(1)).toEqual(withCases(3));
  });

  it('counts a row once for each of its labels', () => {
    const row = { label: null, answer: null, annotations: [{ label: 1 }, { label: 1 }, { label: 2 }] };
    expect([...rowCounts({ train: [row], validation: [], test: [] }, 3)]).toEqual([1, 1, 0, 1, 1, 0, 0, 0, 0]);
  });
});

it('packs and unpacks an adapter’s files byte for byte, and drops other files', () => {
  for (const length of [0, 1, 2, 3, 1000]) {
    const bytes = Buffer.from(Array.from({ length }, (_, at) => 255 - (at % 7)));
    const packed = packFiles(new Map(['decision.json', 'other.txt'].map((name) => [name, bytes])));
    expect(unpackFiles(packed)).toEqual(new Map([['decision.json', bytes]]));
  }
});
