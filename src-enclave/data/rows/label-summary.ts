// Summarises the labels as they were understood, so that the user can compare them with the file before training. A summary names rows by
// their number and holds none of their text.

import { minCellSize } from '../../common/schemas/datasets/small-cells.ts';
import type { LabelSummary } from '../../common/schemas/datasets/plausibility.ts';
import { formatIn } from '../../common/i18n/number-format.ts';
import type { Example } from './task-data.ts';

/** What a run reports about its data before its first event: the progress, and then the labels. Unlike events, this is never stored. */
export type ReadingReport =
  | [what: 'reading' | 'encoding', doneBytes: number, totalBytes: number]
  | [what: 'understood', summary: LabelSummary];

type LabelledRow = Pick<Example, 'row' | 'label' | 'annotations'>;

const maxLabels = 12;
const maxExamples = 3;
const maxLabelsPerExample = 8;

/** @param names The label names by number. Null stands for a name that must not be shown. */
export function summariseLabels(names: readonly (string | null)[], rows: readonly LabelledRow[]): LabelSummary {
  const targetsOf = ({ label, annotations }: LabelledRow): NonNullable<Example['annotations']> =>
    annotations ?? (label === null ? [] : [{ label }]);
  const counts = names.map(() => 0);
  for (const row of rows)
    for (const label of new Set(targetsOf(row).map((target) => target.label))) counts[label] = (counts[label] ?? 0) + 1;
  const labels = names
    .flatMap((label, number) => (label === null ? [] : [{ label, rows: counts[number] ?? 0 }]))
    .toSorted((a, b) => b.rows - a.rows)
    .slice(0, maxLabels);
  const first = names.length === 0 ? [] : rows.toSorted((a, b) => a.row - b.row).slice(0, maxExamples);
  const examples = first.map((row) => {
    const all = targetsOf(row).map(
      ({ label, start, end }) => `${names[label] ?? '…'}${start === undefined ? '' : ` (${start}–${end})`}`,
    );
    return {
      row: row.row + 1,
      labels: all.length > maxLabelsPerExample ? [...all.slice(0, maxLabelsPerExample), '…'] : all,
    };
  });
  return { labels, others: names.length - labels.length, examples };
}

/** Returns a summary that may be logged: it has no single rows and no small counts. */
export function suppressed({ labels, others }: Pick<LabelSummary, 'labels' | 'others'>): LabelSummary {
  const shown = labels
    .slice(0, maxLabels)
    .map(({ label, rows }) => ({ label, rows: rows !== null && rows >= minCellSize ? rows : null }));
  return { labels: shown, others: others + labels.length - shown.length, examples: [] };
}

/** Returns the lines that list the labels with their counts. There are none for a task without labels. */
export function describeLabelCounts({ labels, others }: LabelSummary): readonly string[] {
  const { count } = formatIn('en');
  const listed = labels.map(
    ({ label, rows }) => `${label} (${rows === null ? `fewer than ${minCellSize}` : count(rows)})`,
  );
  const more = others === 0 ? '' : `, and ${count(others)} more`;
  return labels.length === 0 ? [] : [`Labels as read, with their rows: ${listed.join(', ')}${more}.`];
}
