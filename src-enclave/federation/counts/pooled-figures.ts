// Computes metrics over the test sets of all hospitals from the sum of their counts. The definitions are the same as for centralised
// evaluation (training/evaluation).

import { meanOf, sumBy } from '../../common/base/sums.ts';
import { histogramAuroc } from '../../common/schemas/results/auroc.ts';
import { caseFigures } from '../../common/schemas/results/case-figures.ts';
import { intervalFromVariance } from '../../common/schemas/results/confidence-intervals.ts';
import { findingLabel } from '../../common/schemas/results/decision.ts';
import type { Figures, Pooled } from '../../common/schemas/study/counts.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { intervalOfF1, macroF1Of, share, withF1 } from '../../ml/training/evaluation/label-metrics.ts';
import { pooledJsonScores } from './field-counts.ts';
import { calibrationOf, groupingError, mirrored } from './score-histogram.ts';
import { readTestCounts, generationMetricNames, type Counted, type ReadCounts, contendersOf } from './test-counts.ts';

type Part = Partial<Figures>;

/** Returns the mean AUROC over the labels. @param needsAll If true, as for classes, the AUROC is null unless every label has one. */
function aurocOf({ histograms }: ReadCounts, needsAll: boolean): Part {
  const areas = histograms.flatMap((histogram) => histogramAuroc(histogram) ?? []);
  if (areas.length === 0 || (needsAll && areas.length < histograms.length)) return { auroc: null };
  return { auroc: meanOf(areas.map(({ area }) => area)), aurocError: meanOf(areas.map(({ error }) => error)) };
}

/** The positive label is provisional: the server reports all results for that of the study (`countForLabel`). */
function ofTwoLabels({ sum, byLabel, histograms: [histogram] }: ReadCounts): Part {
  const place = findingLabel(
    byLabel.map(({ label }) => label),
    byLabel.map(({ cases }) => cases),
  );
  const sought = byLabel[place];
  if (sought === undefined || histogram === undefined) return {};
  const { area = 0, variance = 0 } = histogramAuroc(histogram) ?? {};
  const aurocInterval = intervalFromVariance(area, variance);
  return {
    finding: caseFigures({ ...sought, others: sum('rows') - sought.cases }),
    calibration: calibrationOf(place === 1 ? histogram : mirrored(histogram)),
    ...(aurocInterval && { aurocInterval }),
  };
}

function ofClasses(counts: ReadCounts): Part {
  const { sum, byLabel } = counts;
  const rows = sum('rows');
  return {
    accuracy: sumBy(byLabel, ({ found }) => found) / rows,
    commonest: Math.max(...byLabel.map(({ cases }) => cases)) / rows,
    brier: sum('brier') / rows,
    ...aurocOf(counts, true),
    ...(byLabel.length === 2 && ofTwoLabels(counts)),
  };
}

function ofMatches(counts: ReadCounts): Part {
  const { sum, byLabel, histograms } = counts;
  const [right, wanted] = [sumBy(byLabel, ({ found }) => found), sumBy(byLabel, ({ cases }) => cases)];
  const given = right + sumBy(byLabel, ({ falseAlarms }) => falseAlarms);
  const f1 = share(2 * right, given + wanted);
  const squares = 4 * sum('rightSquared') - 4 * f1 * sum('rightByAll') + f1 ** 2 * sum('allSquared');
  return {
    microF1: f1,
    ...(given + wanted > 0 && { microF1Interval: intervalOfF1(f1, given + wanted, squares) }),
    microPrecision: share(right, given),
    microRecall: share(right, wanted),
    ...(histograms.length > 0 && aurocOf(counts, false)),
  };
}

function figuresOf({ task, jsonFields = [] }: Counted, counts: ReadCounts): Figures {
  const { sum } = counts;
  const loss = sum('lossRows') === 0 ? null : sum('loss') / sum('lossRows');
  const common = { examples: sum('rows'), ...(loss !== null && { loss }), ...(counts.form && { form: counts.form }) };
  const { kind } = specOf(task).target;
  if (kind === 'text') {
    const answers = sum('answers');
    const written = Object.fromEntries(generationMetricNames.map((name) => [name, sum(name) / answers]));
    const perplexity = loss === null ? Infinity : Math.exp(loss);
    const json = pooledJsonScores(jsonFields, counts.byField);
    return {
      ...common,
      ...(Number.isFinite(perplexity) && { perplexity }),
      ...(answers > 0 && { answers, ...written }),
      ...(json && { json }),
    };
  }
  const byLabel = counts.byLabel.map(withF1);
  return { ...common, byLabel, macroF1: macroF1Of(byLabel), ...(kind === 'class' ? ofClasses : ofMatches)(counts) };
}

/**
 * Returns the pooled metrics, or null if there are no rows. A model that some hospital has not tested is left out, because its sum is
 * random (`withMissingPartsRandomised`).
 * @param groupedAt The number of hospitals in the sum if they grouped their scores, and 0 if they did not.
 */
export function pooledFigures(counted: Counted, sum: Uint32Array, groupedAt = 0): Pooled | null {
  const model = readTestCounts(counted, sum, 'model');
  const rows = model.sum('rows');
  if (rows === 0) return null;
  const read = (counts: ReadCounts): Figures => {
    const figures = figuresOf(counted, counts);
    const { aurocError } = figures;
    return aurocError === undefined
      ? figures
      : { ...figures, aurocError: Math.max(aurocError, groupingError(rows, groupedAt)) };
  };
  const others = contendersOf(counted)
    .slice(1)
    .flatMap((name) => {
      const counts = readTestCounts(counted, sum, name);
      return counts.sum('rows') === rows ? [[name, read(counts)] as const] : [];
    });
  return { model: read(model), ...Object.fromEntries(others) };
}
