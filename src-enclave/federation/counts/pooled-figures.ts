// Computes metrics over the test sets of all hospitals from the sum of their counts. The definitions are the same as for centralised
// evaluation (training/evaluation).

import { meanOf, sumBy } from '../../common/base/sums.ts';
import { aurocInterval, aurocShortfall, histogramAuroc } from '../../common/schemas/results/auroc.ts';
import { caseFigures } from '../../common/schemas/results/case-figures.ts';
import { findingLabel } from '../../common/schemas/results/decision.ts';
import type { Figures, Pooled } from '../../common/schemas/study/counts.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { intervalOfF1, macroF1Of, share, withF1 } from '../../ml/training/evaluation/label-metrics.ts';
import { pooledJsonScores } from './field-counts.ts';
import { brierOf, calibrationOf, groupingError, mirrored } from './score-histogram.ts';
import { readTestCounts, type Counted, type ReadCounts, contendersOf } from './test-counts.ts';
import { withSubgroups } from './subgroup-counts.ts';
import { generationMetricNames, pooledTrivial } from './trivial-counts.ts';
import { withUnits } from './unit-counts.ts';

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
  const [ranked, others] = [histogramAuroc(histogram), sum('rows') - sought.cases];
  return {
    finding: caseFigures({ ...sought, others }),
    calibration: calibrationOf(place === 1 ? histogram : mirrored(histogram)),
    ...(ranked && { aurocInterval: aurocInterval(ranked.area, sought.cases, others) }),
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
      ...(counts.trivial.some((one) => one > 0) && pooledTrivial(counts.trivial, answers, sum('rouge1') / answers)),
      ...(json && { json }),
    };
  }
  const byLabel = counts.byLabel.map(withF1);
  return { ...common, byLabel, macroF1: macroF1Of(byLabel), ...(kind === 'class' ? ofClasses : ofMatches)(counts) };
}

/** With a larger error, an average hospital has fewer than two groups of scores. */
const maxGroupingError = 0.25;
/** Grouped scores contradict the exact counts if their AUROC or their Brier score is off by more than this. */
const tolerances = { auroc: 0.01, brier: 0.02 };

/** Lists the figures that grouping has made meaningless. Only the study's model has one threshold for all rows, so it decides for all. */
function meaninglessIn(
  model: Figures,
  { histograms: [histogram] }: ReadCounts,
  hospitals: number,
): NonNullable<Figures['withheld']> {
  if (hospitals === 0 || histogram === undefined || typeof model.auroc !== 'number') return [];
  const isCoarse =
    groupingError(model.examples, hospitals) > maxGroupingError || aurocShortfall(model) > tolerances.auroc;
  if (model.finding === undefined) return isCoarse ? ['auroc'] : [];
  if (isCoarse) return ['auroc', 'calibration'];
  return Math.abs(brierOf(histogram) - (model.brier ?? 0) / 2) > tolerances.brier ? ['calibration'] : [];
}

function without(withheld: NonNullable<Figures['withheld']>, figures: Figures): Figures {
  if (withheld.length === 0) return figures;
  const { aurocInterval: _interval, aurocError: _error, ...rest } = figures;
  return {
    ...(withheld.includes('auroc') ? { ...rest, auroc: null } : figures),
    ...(figures.calibration && { calibration: [] }),
    withheld,
  };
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
  const isExact = groupedAt === 1 && counted.countsUnits === true;
  const ofModel = figuresOf(counted, model);
  const withheld = meaninglessIn(ofModel, model, groupedAt).filter((name) => !isExact || name !== 'auroc');
  const read = (counts: ReadCounts, plain = figuresOf(counted, counts)): Figures => {
    const figures = counted.countsUnits
      ? withUnits(plain, counts.units, counts === model ? null : model.units, isExact)
      : plain;
    const { aurocError } = figures;
    if (aurocError === undefined) return figures;
    return without(withheld, {
      ...figures,
      aurocError: isExact ? 0 : Math.max(aurocError, groupingError(rows, groupedAt)),
    });
  };
  const others = contendersOf(counted)
    .slice(1)
    .flatMap((name) => {
      const counts = readTestCounts(counted, sum, name);
      return counts.sum('rows') === rows ? [[name, read(counts)] as const] : [];
    });
  const main = counted.subgroups ? withSubgroups(ofModel, counted.subgroups, model.bySubgroup) : ofModel;
  return { model: read(model, main), ...Object.fromEntries(others) };
}
