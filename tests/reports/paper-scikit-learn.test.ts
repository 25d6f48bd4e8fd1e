// The numbers and the drawn points of the report for a journal, against scikit-learn on the predictions of a real run.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { exactCurves, maxCurvePoints } from '../../src-enclave/common/schemas/results/exact-curves.ts';
import { drawCurves, panels, panelSize } from '../../src-enclave/reports/journal/curve-plots.ts';
import { curvesOf } from '../../src-enclave/reports/journal/curves.ts';
import { ink, svgOf, type Point } from '../../src-enclave/reports/render/drawing.ts';
import { estimateOf } from '../../src-enclave/reports/journal/measures.ts';
import { wordingIn } from '../../src-enclave/reports/journal/wording.ts';
import { findingCurves } from '../../src-enclave/ml/tasks/single-label/finding-curves.ts';
import { classificationMetrics } from '../../src-enclave/ml/training/evaluation/metrics.ts';
import { casesIn } from '../../src-enclave/common/schemas/results/case-figures.ts';
import { pooledOf } from '../support/screens/paper-samples.ts';
import { studyView } from '../support/screens/study-views.ts';

const points = z.array(z.tuple([z.number(), z.number()]));
const golden = z
  .object({
    isCase: z.array(z.number()),
    cases: z.array(
      z.object({
        name: z.string(),
        probabilities: z.array(z.number()),
        auroc: z.number(),
        averagePrecision: z.number(),
        brier: z.number(),
        roc: points,
        precisionRecall: points,
        calibration: points,
      }),
    ),
  })
  .parse(JSON.parse(readFileSync(new URL('../fixtures/golden/metrics/paper-curves.json', import.meta.url), 'utf8')));
const labels = ['no', 'yes'];

function figuresOf(probabilities: readonly number[]) {
  const truth = golden.isCase;
  const both = probabilities.map((probability) => [1 - probability, probability]);
  const { auroc, brier, confusion } = classificationMetrics(both, truth, 2);
  const rows = probabilities.map((probability, row) => ({ probability, isCase: truth[row] === 1 }));
  const counts = confusion.map((row) => [...row]);
  const finding = { ...casesIn({ labels, counts }, 1), ...findingCurves(rows, null) };
  return { examples: rows.length, auroc, brier, finding };
}

/** Removes the points inside a stretch on which one coordinate is constant, which do not change a line. */
const corners = (all: readonly Point[], axis: 0 | 1): Point[] =>
  all.filter((point, at) => all[at - 1]?.[axis] !== point[axis] || all[at + 1]?.[axis] !== point[axis]);

function largestDifference(actual: readonly Point[], expected: readonly Point[]): number {
  expect(actual).toHaveLength(expected.length);
  const wanted = expected.flat();
  return Math.max(...actual.flat().map((value, at) => Math.abs(value - (wanted[at] ?? Infinity))));
}

const inPanel = (panel: keyof typeof panels, [x, y]: readonly (string | undefined)[]): Point => [
  (Number(x) - panels[panel][0]) / panelSize,
  1 - (Number(y) - panels[panel][1]) / panelSize,
];

describe.each(golden.cases)('the predictions of a real run, $name', (expected) => {
  const model = figuresOf(expected.probabilities);

  it.each(['auroc', 'averagePrecision', 'brier'] as const)('have scikit-learn’s %s', (name) => {
    expect(estimateOf(name, model)?.value).toBeCloseTo(expected[name], 12);
  });

  it('are drawn in the SVG file at scikit-learn’s points', () => {
    const curves = expectDefined(curvesOf(model) ?? undefined, 'curves');
    const drawing = drawCurves(
      { kind: 'test', hospitals: [], model, others: [] },
      model.finding,
      curves,
      wordingIn('en'),
    );
    const svg = svgOf(drawing, '');
    const [roc = [], steps = []] = [
      ...svg.matchAll(new RegExp(`d="M ([^"]+)" fill="none" stroke="${ink.blue}"`, 'gu')),
    ].map(([, data = '']) => data.split(' L ').map((point) => point.split(' ')));
    const dots = [...svg.matchAll(new RegExp(`cx="(\\S+)" cy="(\\S+)" r="\\S+" fill="${ink.blue}"`, 'gu'))];
    const drawn = {
      roc: roc.map((point) => inPanel('roc', point)),
      precisionRecall: steps.filter((_, at) => at % 2 === 1).map((point) => inPanel('precisionRecall', point)),
      calibration: dots.map(([, x, y]) => inPanel('calibration', [x, y])),
    };
    // The file has three decimals of a pixel.
    const tolerance = 0.000_51 / panelSize;
    expect(largestDifference(corners(drawn.roc, 1), corners(expected.roc, 1))).toBeLessThan(tolerance);
    expect(largestDifference(drawn.precisionRecall, corners(expected.precisionRecall, 0))).toBeLessThan(tolerance);
    expect(largestDifference(drawn.calibration, expected.calibration)).toBeLessThan(tolerance);
  });

  it.each([1, 3, 8])('give scikit-learn’s AUROC within the stated error when %i hospitals group them', (hospitals) => {
    const rows = expected.probabilities.map((probability, row) => ({
      logits: [1 - probability, probability].map((share) => Math.log(Math.max(share, 1e-300))),
      text: { ids: Int32Array.of(1), typeIds: Int32Array.of(0), target: classTarget(golden.isCase[row] ?? 0) },
    }));
    const parts = Array.from({ length: hospitals }, (_, at) => rows.filter((_row, row) => row % hospitals === at));
    const pooled = pooledOf({ ...studyView().terms.recipe, labels }, parts).model;
    expect(Math.abs((pooled.auroc ?? 0) - expected.auroc)).toBeLessThan(pooled.aurocError ?? 0);
    expect(estimateOf('brier', pooled)?.value).toBeCloseTo(expected.brier, 6);
  });
});

it('thins the curves of a large test set, and keeps their end', () => {
  const curves = exactCurves(
    Array.from({ length: 5000 }, (_, row) => ({ probability: row / 5000, isCase: row % 2 === 0 })),
  );
  expect([curves.isThinned, curves.points.length, curves.points.at(-1)]).toEqual([true, maxCurvePoints, [2500, 2500]]);
});

it('derives a study’s points only from the bins that were reported', () => {
  const finding = casesIn(
    {
      labels,
      counts: [
        [50, 10],
        [8, 32],
      ],
    },
    1,
  );
  const calibration = [
    { rows: 40, predicted: 0.04, observed: 0.05 },
    { rows: 10, predicted: 0.35, observed: 0.3 },
    { rows: 20, predicted: 0.95, observed: 0.9 },
  ];
  expect(curvesOf({ examples: 100, finding, calibration })?.roc).toEqual([
    [0, 0],
    [2 / 60, 18 / 40],
    [10 / 60, 32 / 40],
    [22 / 60, 38 / 40],
    [1, 1],
  ]);
});
