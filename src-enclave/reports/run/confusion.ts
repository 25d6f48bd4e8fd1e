// Renders where the model is wrong: the confusion matrix on the test set, and each label's recall and precision.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { confusionTable } from '../charts/heatmap.ts';
import { html, type Html } from '../render/html-escape.ts';
import type { Confusion } from '../../common/schemas/results/run-events.ts';
import { mainTest, type RunView } from './run-view.ts';
import { anyOf } from '../report-messages.ts';
import { card, dataTable, namedNumbers, scrollable, tableUnder } from '../tables.ts';

/** From this many labels on, the matrix takes the page's whole width. */
const wideFromLabels = 9;
/** With more labels the matrix is left out, because its size grows with their square. */
const maxMatrixLabels = 100;

function perLabel(confusion: Confusion, { say: { confusion: say }, numbers }: RunView): Html {
  const { labels, counts } = confusion;
  const rows = labels.map((label, index) => {
    const actual = sumOf(counts[index] ?? []);
    const predicted = sumBy(counts, (row) => row[index] ?? 0);
    const right = counts[index]?.[index] ?? 0;
    return [
      label,
      numbers.count(actual),
      actual > 0 ? numbers.percent(right / actual) : '–',
      predicted > 0 ? numbers.percent(right / predicted) : '–',
    ];
  });
  return dataTable(say.perLabel, namedNumbers(say.label, say.rows, say.found, say.right), rows);
}

/** Warns about labels that have no test rows, for which the metrics are meaningless. */
function untestedNote({ labels, counts }: Confusion, { say: { confusion: say }, language }: RunView): Html | null {
  const untested = labels.filter((_, index) => (counts[index] ?? []).every((count) => count === 0));
  const count = untested.length;
  if (count === 0) return null;
  const note = count > 5 ? say.manyUntested({ count }) : say.untested({ count, labels: anyOf(untested, language) });
  return html`<p>${note}</p>`;
}

type ConfusionCard = { readonly card: Html; readonly isWide: boolean };

export function confusionCard(view: RunView): ConfusionCard | null {
  const confusion = mainTest(view)?.confusion ?? null;
  if (confusion === null || confusion.labels.length === 0) return null;
  if (confusion.labels.length > maxMatrixLabels) {
    const { perLabel: heading, omitted } = view.say.confusion;
    const content = html`${tableUnder(view, perLabel(confusion, view))}${untestedNote(confusion, view)}`;
    return { isWide: true, card: card({ id: 'confusion', heading, help: omitted({ max: maxMatrixLabels }), content }) };
  }
  const isWide = confusion.labels.length >= wideFromLabels;
  const { title, help } = view.say.confusion;
  const matrix = scrollable(title, confusionTable(confusion, view));
  const labels = perLabel(confusion, view);
  return {
    isWide,
    card: card({
      id: 'confusion',
      heading: title,
      help,
      content: html`<div class="matrix-and-table">${matrix}${isWide ? tableUnder(view, labels) : labels}</div>
        ${untestedNote(confusion, view)}`,
    }),
  };
}
