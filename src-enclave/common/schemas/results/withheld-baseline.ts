// Differential privacy does not cover the word-count baseline, so a private run fits none. Scripts read keys such as
// `test.baseline.accuracy`, which therefore stay in the `--json` output with the value null.

import type { Metrics } from './metrics.ts';

/** Records why a classifier's metrics have no baseline. The metrics of other tasks are returned unchanged. */
export function withholdBaseline(metrics: Metrics): Metrics {
  const isClassifier = metrics.macroF1 !== undefined && metrics.overlapF1 === undefined && metrics.form === undefined;
  return isClassifier ? { ...metrics, baselineWithheld: 'differential-privacy' } : metrics;
}

const keysWith = (value: object | null, ...keys: readonly string[]) =>
  Object.fromEntries(keys.map((key) => [key, value]));

/** A replacer for `JSON.stringify` that writes each figure of a withheld baseline as null. */
export function withNullBaseline(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('baselineWithheld' in value)) return value;
  const finding = {
    ...keysWith(null, 'label', 'cases', 'others', 'found', 'falseAlarms', 'f1', 'threshold', 'averagePrecision'),
    ...keysWith(keysWith(null, 'value', 'low', 'high'), 'sensitivity', 'specificity', 'ppv', 'npv'),
  };
  const baseline = {
    ...keysWith(null, 'microF1' in value ? 'microF1' : 'accuracy', 'macroF1', 'auroc'),
    ...('finding' in value && { finding }),
    paired: keysWith(null, 'measure', 'score', 'difference', 'low', 'high'),
  };
  return { ...value, baseline };
}
