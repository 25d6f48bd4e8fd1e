// Which figure a classifier is judged by, and the figures of a finding from its four counts. Pure: the enclave, the report and the app
// compute the same.

import { intervalOf } from './certainty.ts';
import { findingLabel, rareBelow } from './decision.ts';
import type { CaseFigures, Confusion, Measure, Metrics } from './metrics.ts';

/** Fewer cases say too little for a verdict: of 20, half found, the interval is 20 points to either side. */
export const fewCases = 20;

type CaseCounts = Pick<CaseFigures, 'label' | 'cases' | 'others' | 'found' | 'falseAlarms'>;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function estimate(hits: number, of: number): CaseFigures['ppv'] {
  return of === 0 ? null : { value: hits / of, ...intervalOf({ share: hits / of, examples: of }) };
}

export function caseFigures({ label, cases, others, found, falseAlarms }: CaseCounts): CaseFigures {
  const cleared = others - falseAlarms;
  return {
    label,
    cases,
    others,
    found,
    falseAlarms,
    sensitivity: estimate(found, cases),
    specificity: estimate(cleared, others),
    ppv: estimate(found, found + falseAlarms),
    npv: estimate(cleared, cleared + cases - found),
    f1: found === 0 ? 0 : (2 * found) / (cases + found + falseAlarms),
  };
}

/** @param label Place of the finding among two labels; left out, it follows from the rows. */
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

/** With all that follows from the confusion matrix, where it is missing: runs of older versions wrote down the matrix alone. */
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

/** The figures of the finding where it is rare: cases found and false alarms are the headline then. */
export function rareFinding(metrics: Pick<Metrics, 'finding'> | null | undefined): CaseFigures | null {
  const finding = metrics?.finding;
  return finding !== undefined && finding.cases < rareBelow * (finding.cases + finding.others) ? finding : null;
}

/** Accuracy, but not where the commonest label alone would reach most of it. */
export function measureOf(metrics: Judged | null | undefined): Measure {
  if (metrics?.microF1 !== undefined) return 'microF1';
  if (rareFinding(metrics) !== null) return 'f1';
  return metrics?.macroF1 !== undefined && (metrics.commonest ?? 0) > 1 - rareBelow ? 'macroF1' : 'accuracy';
}

/** Null where these metrics do not have it. */
export function scoreBy(measure: Measure, metrics: Judged | null | undefined): number | null {
  return (measure === 'f1' ? metrics?.finding?.f1 : metrics?.[measure]) ?? null;
}

export const mainScore = (metrics: Judged | null): number | null => scoreBy(measureOf(metrics), metrics);

/** With other words for its labels: those of a sample are said in the language of the page. */
export function withLabelWords(metrics: Metrics | null, wordOf: (label: string) => string): Metrics | null {
  if (metrics === null) return null;
  const { finding, mostGiven } = metrics;
  return {
    ...metrics,
    ...(finding && { finding: { ...finding, label: wordOf(finding.label) } }),
    ...(mostGiven && { mostGiven: { ...mostGiven, label: wordOf(mostGiven.label) } }),
  };
}

/** Without curves, thresholds and the table by label, which only the result of a run needs. */
export function briefly({ byLabel: _byLabel, ...metrics }: Metrics): Metrics {
  if (metrics.finding === undefined) return metrics;
  const { curves: _curves, choices: _choices, ...finding } = metrics.finding;
  return { ...metrics, finding };
}
