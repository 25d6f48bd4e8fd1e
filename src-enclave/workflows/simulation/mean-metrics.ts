// Averages the metrics of the hospitals' local-only models into one row of the results table.

import { meanOf } from '../../common/base/sums.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { caseFigures } from '../../common/schemas/results/case-figures.ts';
import type { Metrics, PairedAuroc } from '../../common/schemas/results/metrics.ts';

type BesideShared = NonNullable<Metrics['besideShared']>;

function meanFinding(all: readonly Metrics[]): Pick<Metrics, 'finding' | 'aurocInterval'> {
  const first = all[0]?.finding;
  const each = all.flatMap(({ finding }) => (finding !== undefined && finding.label === first?.label ? [finding] : []));
  if (first === undefined || each.length < all.length) return {};
  const of = (name: 'found' | 'falseAlarms' | 'f1'): number => meanOf(each.map((one) => one[name]));
  const intervals = all.flatMap(({ aurocInterval }) => aurocInterval ?? []);
  const bound = (name: 'low' | 'high'): number => meanOf(intervals.map((one) => one[name]));
  return {
    ...(intervals.length === all.length && { aurocInterval: { low: bound('low'), high: bound('high') } }),
    finding: { ...caseFigures({ ...first, found: of('found'), falseAlarms: of('falseAlarms') }), f1: of('f1') },
  };
}

/** Averages the paired comparisons. The mean of the interval bounds is a conservative (too wide) interval for the mean. */
function meanOfPairs<Pair extends PairedAuroc>(all: readonly (Pair | undefined)[]): Pair | undefined {
  const each = all.filter((one) => one !== undefined);
  const [first] = each;
  if (first === undefined || each.length < all.length) return undefined;
  const of = (name: keyof PairedAuroc): number => meanOf(each.map((one) => one[name]));
  return { ...first, score: of('score'), difference: of('difference'), low: of('low'), high: of('high') };
}

function meanPaired(all: readonly BesideShared[]): Omit<BesideShared, 'onlyThis' | 'onlyShared'> {
  const paired = meanOfPairs(all.map((one) => one.paired));
  const pairedAuroc = meanOfPairs(all.map((one) => one.pairedAuroc));
  const onOwnLabels = meanOfPairs(all.map((one) => one.onOwnLabels));
  return {
    ...(paired && { paired, lowestScore: Math.min(...all.map((one) => one.paired?.score ?? 0)) }),
    ...(pairedAuroc && { pairedAuroc }),
    ...(onOwnLabels && { onOwnLabels }),
  };
}

function meanForm(all: readonly Metrics[]): Pick<Metrics, 'form'> {
  const each = all.flatMap(({ form }) => form ?? []);
  const [first] = each;
  if (first === undefined) return {};
  const of = (name: 'right' | 'toReview' | 'wrongUnmarked'): number => meanOf(each.map((one) => one[name]));
  const fields = first.fields.map((field, at) => {
    const own = (name: 'right' | 'missed' | 'invented'): number =>
      meanOf(each.map((one) => one.fields[at]?.[name] ?? 0));
    return { ...field, right: own('right'), missed: own('missed'), invented: own('invented') };
  });
  return {
    form: { ...first, right: of('right'), toReview: of('toReview'), wrongUnmarked: of('wrongUnmarked'), fields },
  };
}

export function meanMetrics(all: readonly Metrics[]): Metrics {
  const first = expectDefined(all[0], 'metrics');
  const names = [
    'patients',
    'designEffect',
    'accuracy',
    'commonest',
    'macroF1',
    'microF1',
    'microPrecision',
    'microRecall',
    'overlapF1',
    'matthews',
    'auroc',
    'expectedCalibrationError',
    'brier',
    'perplexity',
    'exactMatch',
    'rouge1',
    'rouge2',
    'rougeL',
    'unread',
  ] as const;
  const means = names.flatMap((name) => {
    const values = all.map((metrics) => metrics[name]).filter((value) => typeof value === 'number');
    return values.length === all.length ? [[name, meanOf(values)]] : [];
  });
  const pairs = all.flatMap((metrics) => metrics.besideShared ?? []);
  return {
    examples: first.examples,
    loss: meanOf(all.map((metrics) => metrics.loss)),
    ...Object.fromEntries(means),
    ...meanFinding(all),
    ...meanForm(all),
    ...(pairs.length === all.length
      ? {
          besideShared: {
            onlyThis: meanOf(pairs.map(({ onlyThis }) => onlyThis)),
            onlyShared: meanOf(pairs.map(({ onlyShared }) => onlyShared)),
            ...meanPaired(pairs),
          },
        }
      : {}),
  };
}
