// Measures the learning curve on the labelled test rows, and derives the advice on when to stop from confidence intervals. The curve is that
// of the model fitted on the labels alone, so that it shows what they add.

import { meanOf, sumBy } from '../../../common/base/sums.ts';
import { minCasesForAdvice, negligibleGain, type LabelGain } from '../../../common/schemas/datasets/labelling.ts';
import { z95, type Difference, type Interval } from '../../../common/schemas/results/confidence-intervals.ts';
import type { ProgressOptions } from '../../../ml/training/linear/site.ts';
import { fitLabelModel, type LabelledText, type LabelShape } from './label-model.ts';
import { aurocInterval } from '../../../common/schemas/results/auroc.ts';
import { rankingOf } from '../../../ml/training/evaluation/ranking.ts';
import { expectDefined } from '../../../common/base/expect.ts';

/** The model counts as not learning if its AUROC is significantly below this. */
const minAuroc = 0.7;
/** The shares of the training labels that the curve's points are fitted on. */
const shares = [1 / 8, 1 / 4, 1 / 2, 1];

/**
 * Returns the numbers of labels at the last measurement (0 before the first) and at the next. Each needs half as many labels again as the
 * one before, because repeated looks at nearly the same data would sooner or later find a difference by chance.
 */
export function checkpointsAround(labels: number): { readonly last: number; readonly next: number } {
  let [last, next] = [0, 40];
  while (next <= labels) [last, next] = [next, 5 * Math.floor(0.3 * next + 0.01)];
  return { last, next };
}

/** An AUROC with its interval. The squares of the rows' `influences` add up to its variance (DeLong, DeLong and Clarke-Pearson 1988). */
type Measured = Interval & { readonly auroc: number; readonly influences: readonly number[] };

/** @param truth It must have at least two positives and two negatives. */
export function measureAuroc(scores: readonly number[], truth: readonly boolean[]): Measured {
  const ranking = rankingOf(scores.map((score, row) => ({ score, isCase: truth[row] === true })));
  const { value, residuals, cases, others } = expectDefined(ranking, 'ranking');
  return { auroc: value, influences: residuals, ...aurocInterval(value, cases, others) };
}

/** Averages over labels. Averaging the bounds assumes that the labels' errors are fully correlated, which makes the interval wider. */
function meanOver(labels: readonly Measured[]): Measured {
  const mean = (of: (one: Measured) => number): number => meanOf(labels.map(of));
  return {
    auroc: mean(({ auroc }) => auroc),
    low: mean(({ low }) => low),
    high: mean(({ high }) => high),
    influences: (labels[0]?.influences ?? []).map((_, row) => mean(({ influences }) => influences[row] ?? 0)),
  };
}

/** Returns the difference between two AUROCs on the same rows, with DeLong's paired 95% interval. */
export function pairedGain(later: Measured, earlier: Measured): Difference {
  const difference = later.auroc - earlier.auroc;
  const margin = z95 * Math.sqrt(sumBy(later.influences, (one, row) => (one - (earlier.influences[row] ?? 0)) ** 2));
  return { difference, low: difference - margin, high: difference + margin };
}

export function verdictOf(
  cases: number,
  last: (Interval & { readonly auroc: number }) | undefined,
  gain: Difference | null,
): LabelGain['verdict'] {
  if (cases < minCasesForAdvice) return 'too-few';
  if (last === undefined || gain === null) return 'unclear';
  if (gain.low > 0) return 'helping';
  if (last.high < minAuroc) return 'not-learning';
  return gain.high < negligibleGain && last.auroc >= minAuroc ? 'level' : 'unclear';
}

/**
 * @param labelled The training rows, in the order in which they were labelled.
 * @param aside The labelled rows that are never trained on.
 * @throws Failure cancelled.
 */
export async function measureGain(
  { labelled, aside }: { readonly labelled: readonly LabelledText[]; readonly aside: readonly LabelledText[] },
  shape: LabelShape,
  progress: ProgressOptions = {},
): Promise<LabelGain> {
  const all = Array.from({ length: shape.classes }, (_, label) => {
    const truth = aside.map(({ labels }) => labels.includes(label));
    const positives = truth.filter(Boolean).length;
    return { label, truth, cases: Math.min(positives, aside.length - positives) };
  });
  const cases = Math.max(...all.map((one) => one.cases));
  const measurable = all.filter((one) => one.cases >= (cases < minCasesForAdvice ? 2 : minCasesForAdvice));
  const points: (Measured & { readonly labels: number })[] = [];
  for (const share of measurable.length === 0 ? [] : shares) {
    const labels = Math.floor(share * labelled.length);
    const model = await fitLabelModel(labelled.slice(0, labels), shape, progress);
    if (model === null) continue;
    const odds = aside.map(model);
    const scoresOf = (label: number): number[] => odds.map((own) => own[label] ?? 0);
    points.push({ labels, ...meanOver(measurable.map(({ label, truth }) => measureAuroc(scoresOf(label), truth))) });
  }
  const [last, half] = [points.at(-1), points.at(-2)];
  const doubling = last && half ? pairedGain(last, half) : null;
  return {
    verdict: verdictOf(cases, last, doubling),
    measuredAt: labelled.length + aside.length,
    aside: aside.length,
    cases,
    curve: points.map(({ labels, auroc, low, high }) => ({ labels, auroc, low, high })),
    doubling,
  };
}
