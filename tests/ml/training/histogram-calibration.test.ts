import { expect, it } from 'vitest';
import { sigmoid } from '../../../src-enclave/ml/model/objectives/label-set.ts';
import { classTarget, type Targeted } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { fitDecisions } from '../../../src-enclave/ml/training/linear/fit-blend.ts';
import { histogramOf } from '../../../src-enclave/ml/training/linear/histograms.ts';
import { outputCount, toClasses, type Outputs } from '../../../src-enclave/ml/training/linear/outputs.ts';
import { binCount, binWidth } from '../../../src-enclave/ml/training/linear/sums.ts';
import { decisionSchema } from '../../../src-enclave/common/schemas/results/decision.ts';
import { decide, fitHistograms, thresholdOf } from '../../../src-enclave/ml/tasks/multi-label/decision.ts';
import { evaluatorOf } from '../../../src-enclave/ml/tasks/index.ts';

/** Returns the counts of a label whose logits are twice as large as they should be. They lie in 120 bins. */
function overconfident(rowsInBin: number): Int32Array {
  const counts = new Int32Array(2 * binCount);
  for (let bin = 100; bin < 220; bin++) {
    const cases = Math.round(rowsInBin * sigmoid(((bin + 0.5 - binCount / 2) * binWidth) / 2));
    [counts[bin], counts[binCount + bin]] = [rowsInBin - cases, cases];
  }
  return counts;
}

const evaluatorFor = ({ isMultiLabel }: Outputs) =>
  evaluatorOf({ task: isMultiLabel ? 'multi-label' : 'classification', labels: ['a', 'b'] });

function decisionOf(outputs: Outputs, countsOf: (label: number) => Int32Array) {
  const count = outputCount(outputs);
  const total = new Uint32Array(count * 2 * binCount);
  for (let label = 0; label < count; label++) total.set(countsOf(label), label * 2 * binCount);
  const heldOut = { outputs, prior: new Float64Array(count), scoredBy: null, tensors: [] };
  const fit = fitDecisions(heldOut, [new Float64Array(3 * count)], { ...evaluatorFor(outputs), heldOutRows: 0 });
  fit.next();
  const next = fit.next(total);
  return next.done === true ? next.value[0] : undefined;
}

const labelSets = (classes: number): Outputs => ({ classes, isMultiLabel: true, positive: null });
const binary = (positive: number): Outputs => ({ classes: 2, isMultiLabel: false, positive });

it.each([labelSets(1), binary(0), binary(1)])('gives the same bits as calibrating on the rows: %o', (outputs) => {
  const { positive } = outputs;
  const rows = histogramOf(overconfident(7)).flatMap((bin) => Array.from({ length: bin.rows }, () => bin));
  const texts = rows.map(({ isCase }): Targeted => ({
    target:
      positive === null ? { kind: 'labels', labels: isCase ? [0] : [] } : classTarget(isCase ? positive : 1 - positive),
  }));
  const ofRows = evaluatorFor(outputs).fitDecision(
    rows.map(({ score }) => toClasses(outputs, [score])),
    texts,
  );
  expect(ofRows?.rows).toBe(840);
  expect(decisionOf(outputs, () => overconfident(7))).toEqual(ofRows);
});

it('calibrates twelve million rows', () => {
  expect(decisionOf(binary(1), () => overconfident(1e5))).toMatchObject({ rows: 12e6, scale: expect.closeTo(0.5, 2) });
  expect(decisionOf(labelSets(500), () => overconfident(1e5))?.labels?.[499]).toMatchObject({
    scale: expect.closeTo(0.5, 2),
    shift: expect.closeTo(0, 2),
  });
});

/** The share of positives at each logit. It is nearly level within each of two clusters, which no sigmoid is. */
const clusters = [
  [-6, 0.01],
  [-5, 0.012],
  [0, 0.7],
  [1, 0.75],
  [2, 0.8],
  [3, 0.85],
] as const;
const clustered = (labels: number) =>
  Array.from({ length: labels }, () =>
    clusters.flatMap(([score, share]) =>
      [true, false].map((isCase) => ({ score, isCase, rows: Math.round(500 * (isCase ? share : 1 - share)) })),
    ),
  );

it('follows clustered logits of many labels', () => {
  const decision = decisionSchema.parse(fitHistograms(clustered(40)));
  for (const [score, share] of clusters) expect(decide([score], decision).probabilities[0]).toBeCloseTo(share, 3);
  // The best threshold is half of the achievable F1, which is 0.87 here.
  expect(thresholdOf(decision, 0)).toBeCloseTo(0.435, 2);
  for (let score = -9; score < 9; score += 0.1) {
    const {
      labels,
      probabilities: [probability = 0],
    } = decide([score], decision);
    expect(labels).toEqual(probability >= thresholdOf(decision, 0) ? [0] : []);
    expect(labels).toEqual(decide([score], { ...decision, curve: undefined }).labels);
  }
  expect(decisionSchema.safeParse({ ...decision, curve: decision.curve?.toReversed() }).success).toBe(false);
});

it('adds no curve for few labels, or where the sigmoid fits', () => {
  expect(fitHistograms(clustered(32))).not.toHaveProperty('curve');
  expect(decisionOf(labelSets(40), () => overconfident(100))).not.toHaveProperty('curve');
});

it('fits nothing on corrupted totals', () => {
  expect(decisionOf(labelSets(2), (label) => overconfident(7 + label))).toBeNull();
  expect(decisionOf(binary(1), () => overconfident(7).fill(-1, 0, 1))).toBeNull();
});
