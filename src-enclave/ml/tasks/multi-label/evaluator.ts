// Evaluates multi-label classification: micro- and macro-F1, per-label metrics and the mean AUROC.

import { meanOf } from '../../../common/base/sums.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { labelSet } from '../../model/objectives/label-set.ts';
import { labelsOf } from '../../model/objectives/objective.ts';
import { unreadOf, type Evaluator } from '../../training/evaluation/evaluation.ts';
import { labelMetrics, type Matches } from '../../training/evaluation/label-metrics.ts';
import { binaryAuroc } from '../../training/evaluation/metrics.ts';
import { decide, fitDecision, fitHistograms, thresholdOf } from './decision.ts';

/** Returns the best micro-F1 that can be reached by predicting the same labels for every row. */
function ofCommonest(cases: readonly number[], rows: number): number {
  const wanted = cases.reduce((sum, count) => sum + count, 0);
  let right = 0;
  return Math.max(
    ...cases.toSorted((a, b) => b - a).map((count, at) => (2 * (right += count)) / (wanted + (at + 1) * rows)),
  );
}

export const multiLabelEvaluator = (labels: readonly string[]): Evaluator => ({
  labels,
  fitDecision,
  fitHistograms,
  judge: (logits, texts, decision, loss) => {
    const rows = texts.map((text, row) => {
      const own = Float64Array.from(expectDefined(logits[row], 'logits'));
      const { probabilities, labels: given } = decide(own, decision);
      const [wanted, ofRow] = [new Set(labelsOf(text)), labelSet.lossOf(own, text).loss];
      return { own, probabilities, given: new Set(given), wanted, loss: ofRow };
    });
    const said = rows.map(({ given, wanted }): Matches => ({
      right: [...given].filter((label) => wanted.has(label)).length,
      given: given.size,
      wanted: wanted.size,
    }));
    const counts = labels.map((label, at) => {
      const alarms = rows.filter(({ given }) => given.has(at));
      const found = alarms.filter(({ wanted }) => wanted.has(at)).length;
      const cases = rows.filter(({ wanted }) => wanted.has(at)).length;
      return { label, cases, found, falseAlarms: alarms.length - found, threshold: thresholdOf(decision, at) };
    });
    // The AUROC is computed only for labels that have both positive and negative rows.
    const areas = labels.flatMap(
      (_, at) =>
        binaryAuroc(
          rows.map(({ own }) => own[at] ?? 0),
          rows.map(({ wanted }) => wanted.has(at)),
        ) ?? [],
    );
    const metrics = {
      examples: texts.length,
      loss: loss ?? meanOf(rows.map((row) => row.loss)),
      ...labelMetrics(counts, said, texts),
      commonest: ofCommonest(
        counts.map(({ cases }) => cases),
        texts.length,
      ),
      auroc: areas.length === 0 ? null : meanOf(areas),
      ...unreadOf(texts),
    };
    const [probabilities, labelSets] = [rows.map((row) => row.probabilities), rows.map((row) => row.given)];
    return { metrics, confusion: null, logits, probabilities, said, labelSets };
  },
});
