// Formats and counts predicted spans for the table of predictions, which has one line per span and one for a row without spans. Offsets
// count code points in the file's text.

import { expectDefined } from '../../../common/base/expect.ts';
import { unsureBelow, type Tally } from '../../../common/schemas/results/predictions.ts';
import { moved, toCodePoints, type Span } from '../../../common/schemas/tasks/spans/offsets.ts';
import { checkedSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { englishOr, failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { givenSpans } from './found-spans.ts';
import { labelIn, type NewRow } from './new-rows.ts';
import type { Prediction } from './predict-texts.ts';
import type { Cell } from './table-formats.ts';

/** @throws Failure data-invalid. */
function trueSpans({ row, text, truth }: NewRow): readonly Span[] {
  if (truth === null || truth.trim() === '' || text.trim() === '') return [];
  const checked = checkedSpans(truth, text);
  if ('wrong' in checked)
    throw failureFor('data-invalid', 'inRow', {
      row: String(row),
      problem: englishOr(checked.wrong, sentence('failures.badAnnotation')),
    });
  return checked.spans;
}

const isAt = (one: Span, other: Span): boolean => one.start === other.start && one.end === other.end;

/** Returns the cells of each span: start, end, label, text, probability, and the label of the true span with exactly the same offsets. */
export function spanCells(row: NewRow, prediction: Prediction): readonly (readonly Cell[])[] {
  const [edits, wanted] = [toCodePoints(row.text), trueSpans(row)];
  return givenSpans(prediction).map((span) => {
    const { start, end } = moved(span, edits);
    const truth = wanted.find((other) => isAt(span, other))?.label ?? '';
    return [start, end, span.label, span.text, Number(span.probability.toFixed(6)), truth];
  });
}

export function countSpans(tally: Tally, row: NewRow, prediction: Prediction): void {
  const [given, labels] = [givenSpans(prediction), tally.labels.map(({ label }) => label)];
  for (const { label, probability } of given) {
    expectDefined(tally.labels[labels.indexOf(label)], 'label').predicted += 1;
    if (probability < unsureBelow) tally.unsure += 1;
  }
  const wanted = trueSpans(row).map((span) => ({ span, counts: tally.labels[labelIn(span.label, labels) ?? -1] }));
  if (wanted.some(({ counts }) => counts === undefined)) tally.unknownLabels += 1;
  for (const { span, counts } of wanted) {
    if (counts === undefined) continue;
    counts.truly += 1;
    if (given.some((other) => isAt(span, other) && other.label === counts.label)) counts.right += 1;
  }
}
