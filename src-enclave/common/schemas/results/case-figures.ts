// Chooses the main metric of a classifier, and computes binary metrics such as sensitivity and PPV from a confusion matrix. The functions
// are pure, so the enclave, the report and the app get the same results.

import { estimateOfShare } from './confidence-intervals.ts';
import { findingLabel, rareBelow } from './decision.ts';
import type { CaseFigures, Confusion, Measure, Metrics } from './metrics.ts';

/** The minimum number of positives for a verdict. With 20 positives and 50% sensitivity, the interval is ±20 percentage points. */
export const minCasesForVerdict = 20;

type CaseCounts = Pick<CaseFigures, 'label' | 'cases' | 'others' | 'found' | 'falseAlarms' | 'designEffects'>;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function estimate(hits: number, of: number, designEffect?: number): CaseFigures['ppv'] {
  return of === 0 ? null : estimateOfShare({ share: hits / of, examples: of, designEffect });
}

export function caseFigures({ label, cases, others, found, falseAlarms, designEffects }: CaseCounts): CaseFigures {
  const cleared = others - falseAlarms;
  return {
    label,
    cases,
    others,
    found,
    falseAlarms,
    sensitivity: estimate(found, cases, designEffects?.sensitivity),
    specificity: estimate(cleared, others, designEffects?.specificity),
    ppv: estimate(found, found + falseAlarms, designEffects?.ppv),
    npv: estimate(cleared, cleared + cases - found, designEffects?.npv),
    f1: found === 0 ? 0 : (2 * found) / (cases + found + falseAlarms),
    ...(designEffects && { designEffects }),
  };
}

/**
 * Computes the binary metrics of a 2×2 confusion matrix.
 * @param label The index of the positive label. By default it is inferred from the labels and their counts.
 */
export function casesIn(
  { labels, counts }: Confusion,
  label: number = findingLabel(labels, counts.map(sum)),
): CaseFigures {
  const [ofCases = [], ofOthers = []] = [counts[label], counts[1 - label]];
  return caseFigures({
    label: labels[label] ?? '',
    cases: sum(ofCases),
    others: sum(ofOthers),
    found: ofCases[label] ?? 0,
    falseAlarms: ofOthers[label] ?? 0,
  });
}

/** States binary metrics for `label`. If they were for the other label, its curves and threshold choices no longer apply and are left out. */
export function withPositiveLabel<Own extends Pick<Metrics, 'finding'>>(metrics: Own, label: string | undefined): Own {
  if (metrics.finding === undefined || label === undefined || metrics.finding.label === label) return metrics;
  const { cases, others, found, falseAlarms, threshold, designEffects: before } = metrics.finding;
  const designEffects = before && {
    sensitivity: before.specificity,
    specificity: before.sensitivity,
    ppv: before.npv,
    npv: before.ppv,
  };
  const counts = {
    label,
    cases: others,
    others: cases,
    found: others - falseAlarms,
    falseAlarms: cases - found,
    designEffects,
  };
  return {
    ...metrics,
    finding: { ...caseFigures(counts), ...(threshold !== undefined && { threshold: 1 - threshold }) },
  };
}

/** Adds the metrics that follow from the confusion matrix, unless they are present. */
export function withConfusion(metrics: Metrics, confusion: Confusion | null | undefined): Metrics {
  if (confusion === null || confusion === undefined || metrics.mostGiven !== undefined) return metrics;
  const { labels, counts } = confusion;
  const rows = counts.map(sum);
  const given = labels.map((_, label) => sum(counts.map((row) => row[label] ?? 0)));
  const most = Math.max(0, ...given);
  if (most === 0) return metrics;
  return {
    commonest: Math.max(...rows) / sum(rows),
    ...(labels.length === 2 ? { finding: casesIn(confusion) } : {}),
    ...metrics,
    mostGiven: { label: labels[given.indexOf(most)] ?? '', examples: most },
  };
}

type Judged = Pick<Metrics, 'accuracy' | 'macroF1' | 'microF1' | 'commonest' | 'finding'>;

/** Returns the binary metrics if the positive label is rare, and null otherwise. True and false positives are then the headline result. */
export function rareFinding(metrics: Pick<Metrics, 'finding'> | null | undefined): CaseFigures | null {
  const finding = metrics?.finding;
  return finding !== undefined && finding.cases < rareBelow * (finding.cases + finding.others) ? finding : null;
}

/** Returns the main metric: micro-F1 if there is one, F1 or macro-F1 if the labels are imbalanced, and accuracy otherwise. */
export function measureOf(metrics: Judged | null | undefined): Measure {
  if (metrics?.microF1 !== undefined) return 'microF1';
  if (rareFinding(metrics) !== null) return 'f1';
  return metrics?.macroF1 !== undefined && (metrics.commonest ?? 0) > 1 - rareBelow ? 'macroF1' : 'accuracy';
}

/** Returns the value of a measure, or null if the metrics do not include it. */
export function scoreBy(measure: Measure, metrics: Judged | null | undefined): number | null {
  return (measure === 'f1' ? metrics?.finding?.f1 : metrics?.[measure]) ?? null;
}

export const mainScore = (metrics: Judged | null): number | null => scoreBy(measureOf(metrics), metrics);

/** Returns the metrics with their labels renamed by `wordOf`, which translates a sample's labels into the language of the page. */
export function withLabelWords(metrics: Metrics | null, wordOf: (label: string) => string): Metrics | null {
  if (metrics === null) return null;
  const { finding, mostGiven } = metrics;
  return {
    ...metrics,
    ...(finding && { finding: { ...finding, label: wordOf(finding.label) } }),
    ...(mostGiven && { mostGiven: { ...mostGiven, label: wordOf(mostGiven.label) } }),
  };
}

/** Returns the metrics without the curves, threshold choices and per-label table, which only a run's final result needs. */
export function withoutDetails({ byLabel: _byLabel, ...metrics }: Metrics): Metrics {
  if (metrics.finding === undefined) return metrics;
  const { curves: _curves, choices: _choices, ...finding } = metrics.finding;
  return { ...metrics, finding };
}
