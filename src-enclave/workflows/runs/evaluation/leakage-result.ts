// Turns the rows that the leakage check flagged into warnings before training, and into the score without them afterwards. That score is
// computed from the predictions of the whole test set, so the model is not run again.

import { sumBy, sumOf } from '../../../common/base/sums.ts';
import type { LeakedRows } from '../../../data/rows/leakage/dataset-leakage.ts';
import { copiedText, countFlagged, leaks } from '../../../data/rows/leakage/find-leakage.ts';
import { classOf } from '../../../ml/model/objectives/objective.ts';
import { measureOf } from '../../../common/schemas/results/case-figures.ts';
import { isNoticeable, type Leakage } from '../../../common/schemas/results/leakage.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { isSmallCount } from '../../../common/schemas/study/count-terms.ts';
import { formatCount } from '../../../reports/format.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { accuracy, countConfusion, f1ByClass, macroF1OfOccurring } from '../../../ml/training/evaluation/confusion.ts';
import type { Judgement } from '../../../ml/training/evaluation/evaluation.ts';
import { microF1 } from '../../../ml/training/evaluation/label-metrics.ts';
import type { RunWarning } from '../plan/run-warnings.ts';

export function leakageWarnings({ flags, patientColumn }: LeakedRows): readonly RunWarning[] {
  const warning = (code: RunWarning['code'], bits: number, verb: string, rest: string): readonly RunWarning[] => {
    const rows = countFlagged(flags, bits);
    const message = `${formatCount(rows)} of ${formatCount(flags.length)} test rows ${verb}${rows === 1 ? 's' : ''} ${rest}`;
    return isNoticeable(rows, flags.length) ? [{ code, message }] : [];
  };
  const closely = countFlagged(flags, leaks.nearDuplicate) > 0 ? ' exactly or nearly' : '';
  const ofTexts = `a training row${closely}, so the result may overestimate performance on new data. Remove the copies, or keep them in one set.`;
  const ofPatients =
    patientColumn === undefined
      ? 'to patients who are also in the training set, so the result may overestimate performance on new patients. Split the data by patient, as a split by ratio does.'
      : `to patients who are also in the training set, if the column "${patientColumn}" identifies the patient. The result may then overestimate performance on new patients. To split by patient, start a new run or study with --person "${patientColumn}" and a split by ratio.`;
  return [
    ...warning('test-rows-repeated', copiedText, 'duplicate', ofTexts),
    ...warning('test-people-known', leaks.samePatient, 'belong', ofPatients),
  ];
}

type Tested = Pick<Judgement, 'metrics' | 'confusion' | 'said' | 'losses'>;
type Targets = readonly Pick<EncodedText, 'target'>[];
/** `counts` are the numbers of rows and positives that the score rests on. */
type Scored = { readonly result: Leakage['without']; readonly counts: readonly number[] };

/** Scores some of the rows by the measure of the whole test set. */
function scoreOn(
  { metrics, confusion, said, losses = [] }: Tested,
  texts: Targets,
  isChosen: (row: number) => boolean,
): Scored {
  const chosen = <Item>(items: readonly Item[]): readonly Item[] => items.filter((_, row) => isChosen(row));
  const examples = chosen(texts).length;
  const scored = (measure: NonNullable<Scored['result']>['measure'], score: number, positives = examples): Scored => ({
    result: positives > 0 && Number.isFinite(score) ? { examples, measure, score } : null,
    counts: [examples, positives],
  });
  if (examples === 0) return { result: null, counts: [] };
  if (metrics.perplexity !== undefined) {
    const own = chosen(losses);
    return scored('perplexity', Math.exp(sumBy(own, ({ sum }) => sum) / sumBy(own, ({ targets }) => targets)));
  }
  if (confusion === null) {
    const matches = chosen(said).filter((one) => typeof one !== 'number');
    const [whole, positives] = [
      matches.filter(({ right, given, wanted }) => 2 * right === given + wanted),
      sumBy(matches, ({ wanted }) => wanted),
    ];
    return metrics.form
      ? scored('wholeForms', whole.length / examples)
      : scored('microF1', microF1(matches), positives);
  }
  const predicted = chosen(said).filter((one) => typeof one === 'number');
  const matrix = countConfusion(chosen(texts).map(classOf), predicted, confusion.labels.length);
  const byLabel = matrix.map((row) => sumOf(row));
  const [measure, positive] = [measureOf(metrics), confusion.labels.indexOf(metrics.finding?.label ?? '')];
  const { result, counts } =
    measure === 'f1'
      ? scored(measure, f1ByClass(matrix)[positive] ?? 0, byLabel[positive])
      : scored(measure, (measure === 'accuracy' ? accuracy : macroF1OfOccurring)(matrix));
  return { result, counts: [...counts, examples - Math.max(...byLabel)] };
}

/** Returns the metric `leakage` of the evaluated `texts`, or an empty object if none of them is flagged. */
export function leakageMetrics(
  { flags, patientColumn }: LeakedRows,
  tested: Tested,
  texts: Targets,
): Pick<Metrics, 'leakage'> {
  const rows = countFlagged(flags, leaks.samePatient | copiedText);
  if (rows === 0) return {};
  const others = scoreOn(tested, texts, (row) => flags[row] === 0);
  // The score of the flagged rows follows from the two that are shown, so their counts matter too.
  const flagged = scoreOn(tested, texts, (row) => flags[row] !== 0);
  return {
    leakage: {
      rows,
      samePatient: countFlagged(flags, leaks.samePatient),
      duplicates: countFlagged(flags, leaks.duplicate),
      nearDuplicates: countFlagged(flags, leaks.nearDuplicate),
      ...(patientColumn !== undefined && { patientColumn }),
      without: others.result,
      hasSmallCount: [...others.counts, ...flagged.counts].some(isSmallCount),
    },
  };
}
