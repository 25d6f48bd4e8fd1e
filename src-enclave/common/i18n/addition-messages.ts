// Words the summary of an addition to a dataset, for the terminal and the app.

import type { AdditionSummary } from '../schemas/datasets/additions.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { renderMessage, sentence } from './sentence.ts';
import { renderNote } from './note-messages.ts';

const leftOutReasons = ['withdrawn', 'repeated', 'identifiers', 'unreadable', 'withoutText', 'outsideLimits'] as const;
const maxListedLabels = 20;

/** Returns the remarks that follow the numbers of new, changed and unchanged rows. */
export function sayAddition(summary: AdditionSummary, language: ResultLanguage): readonly string[] {
  const { matchedBy: column, changedTexts, keptValues, leftOut, newColumns, absentColumns } = summary;
  const { withoutValue = 0, withoutPatient = 0, likeWithdrawn = 0, newLabels = [] } = summary;
  const labels = newLabels.length > maxListedLabels ? [...newLabels.slice(0, maxListedLabels), '…'] : newLabels;
  const remarks = [
    column === null ? sentence('additions.byText') : sentence('additions.byId', { column }),
    changedTexts > 0 && sentence('additions.changedTexts', { rows: changedTexts }),
    keptValues > 0 && sentence('additions.keptValues', { rows: keptValues }),
    withoutValue > 0 && sentence('additions.withoutValue', { rows: withoutValue }),
    withoutPatient > 0 && sentence('additions.withoutPatient', { rows: withoutPatient }),
    likeWithdrawn > 0 && sentence('additions.likeWithdrawn', { rows: likeWithdrawn }),
    labels.length > 0 && sentence('additions.newLabels', { labels }),
    ...leftOutReasons.map(
      (reason) => leftOut[reason] > 0 && sentence(`additions.leftOut.${reason}`, { rows: leftOut[reason] }),
    ),
    absentColumns.length > 0 && sentence('additions.absentColumns', { columns: absentColumns }),
    newColumns.length > 0 && sentence('additions.newColumns', { columns: newColumns }),
    summary.lacksManualRedaction && sentence('additions.manualRedaction'),
  ];
  return [
    ...remarks.flatMap((remark) => (remark ? renderMessage(remark, language) : [])),
    ...summary.notes.map((note) => renderNote(note, language) ?? note.message),
  ];
}
