// A virtual hospital has no test set of its own. Its gain is measured on the shared one, weighted so that each label is as common as among
// its patients. Otherwise its local-only model would be blamed for diseases that the hospital never sees.

import { sumBy } from '../../common/base/sums.ts';
import { measureOf } from '../../common/schemas/results/case-figures.ts';
import type { Paired } from '../../common/schemas/results/metrics.ts';
import { classOf } from '../../ml/model/objectives/objective.ts';
import { pairedWith, type Answers, type Predicted } from '../../ml/training/evaluation/paired.ts';

type Hospital = { readonly labelCounts: readonly number[] };

/** Returns undefined unless each text has exactly one label, and the test set has a label of this hospital. */
export function gainOnOwnLabels(
  shared: Answers,
  own: Predicted,
  hospital: Hospital,
  all: readonly Hospital[],
): Paired | undefined {
  const { metrics, labels, texts } = shared;
  if (metrics.accuracy === undefined) return undefined;
  const shares = hospital.labelCounts.map(
    (count, label) =>
      count /
      Math.max(
        1,
        sumBy(all, ({ labelCounts }) => labelCounts[label] ?? 0),
      ),
  );
  const weights = texts.map((text) => shares[classOf(text)] ?? 0);
  if (!weights.some(Boolean)) return undefined;
  // All hospitals are compared by one measure, and the F1 of a label is undefined where it never occurs.
  const hasAllLabels = all.every(({ labelCounts }) => labels.every((_, label) => (labelCounts[label] ?? 0) > 0));
  return pairedWith(shared, own.said, hasAllLabels ? measureOf(metrics) : 'accuracy', weights);
}
