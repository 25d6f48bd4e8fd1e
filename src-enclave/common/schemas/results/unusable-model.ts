// Decides whether a test shows that a model must not be used. A result that is merely not significant shows nothing, because a small test
// set gives that for a good model too. The model's confidence interval must therefore also rule out a good result.

import { sumBy } from '../../base/sums.ts';
import { aurocMargin, intervalOf, type Interval } from './confidence-intervals.ts';
import { besideTrivial } from './generation-metrics.ts';
import type { Metrics } from './metrics.ts';
import { findingOf, isGuessing, onlyLabelOf } from './run-finding.ts';

const minTestRows = 20;
/** A model that misses all of 8 cases finds less than a third of them, with 95% confidence. */
const minCases = 8;
/** A model counts as good from this AUROC on. */
const goodAuroc = 0.8;
/** Entities have no majority class, and random spans reach about this F1 score. */
const chanceF1 = 0.05;

type Tested = Omit<Metrics, 'loss'>;

/** Returns the number of labels, entities or values in the test set that the best constant prediction misses. */
function casesOf({ examples, commonest = 0, microF1, byLabel = [], form }: Tested): number {
  if (form !== undefined) return sumBy(form.fields, ({ stated }) => stated);
  return microF1 === undefined ? Math.round((1 - commonest) * examples) : sumBy(byLabel, ({ cases }) => cases);
}

function isConstant(metrics: Metrics): boolean {
  const { form, finding, byLabel, microF1, examples } = metrics;
  // A threshold that the user chose may flag every row on purpose.
  if ((finding?.movedToFind ?? finding?.movedTo) !== undefined) return false;
  if (form !== undefined) return form.fields.every(({ stated, missed }) => missed === stated);
  const predicted = (byLabel ?? (finding ? [finding] : [])).map(({ found, falseAlarms }) => found + falseAlarms);
  if (byLabel !== undefined && microF1 !== undefined && metrics.auroc === undefined)
    return predicted.every((count) => count === 0);
  if (predicted.length === 0) return onlyLabelOf(metrics) !== null;
  return predicted.every((count) => count === 0 || count === examples);
}

/** With several labels, the interval of their mean AUROC is approximated by that of one label with their mean number of cases. */
function aurocIntervalOf(metrics: Tested): Interval | null {
  const { auroc, aurocInterval, examples, microF1, byLabel = [] } = metrics;
  if (aurocInterval !== undefined) return aurocInterval;
  if (typeof auroc !== 'number') return null;
  const positives = casesOf(metrics) / (microF1 === undefined ? 1 : Math.max(1, byLabel.length));
  const margin = aurocMargin(auroc, Math.max(1, positives), Math.max(1, examples - positives));
  return { low: auroc - margin, high: auroc + margin };
}

function isAtChance(metrics: Metrics): boolean {
  const { accuracy, examples, designEffect, microF1Interval, commonest = chanceF1 } = metrics;
  const predictsBetter = microF1Interval ? microF1Interval.low > commonest : !isGuessing(metrics);
  if (predictsBetter) return false;
  const ranking = aurocIntervalOf(metrics);
  if (ranking !== null) return ranking.low <= 0.5 && ranking.high < goodAuroc;
  // Without an AUROC, a good model gets at least half way from the constant prediction to a perfect one.
  const score = microF1Interval ?? intervalOf({ share: accuracy ?? 1, examples, designEffect });
  return score.high < (1 + commonest) / 2;
}

/** The responses decide if enough of them were scored, because a continued adapter can be good without having improved. */
function generatesNothingUseful(metrics: Metrics): boolean {
  const responses = (metrics.answers ?? 0) >= minTestRows ? besideTrivial(metrics) : null;
  return responses === null ? findingOf({ test: metrics }).kind === 'unlearned' : !responses.isUsable;
}

/** True if the test shows that the model predicts the same for every text, is at chance level, or generates nothing useful. */
export function isUnusable(test: Tested | null | undefined): boolean {
  if (!test || test.examples < minTestRows) return false;
  // Pooled results may lack the loss, which no verdict depends on.
  const metrics = { ...test, loss: 0 };
  if (metrics.perplexity !== undefined) return generatesNothingUseful(metrics);
  return casesOf(metrics) >= minCases && (isConstant(metrics) || isAtChance(metrics));
}
