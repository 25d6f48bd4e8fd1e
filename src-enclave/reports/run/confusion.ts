// Shows where the model is wrong: the confusion matrix on the test set, and each label's recall and precision.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { folded, group, section, table, type Block } from '../render/blocks.ts';
import type { Confusion } from '../../common/schemas/results/run-events.ts';
import { mainTest, type RunView } from './run-view.ts';
import { anyOf } from '../report-messages.ts';

/** From this many labels on, the matrix takes the page's whole width. */
const wideFromLabels = 9;
/** With more labels the matrix is left out, because its size grows with their square. */
const maxMatrixLabels = 100;

function matrixOf({ labels, counts }: Confusion, { say, numbers }: RunView): Block {
  const { title, caption, truth, predicted } = say.confusion;
  const cells = labels.map((_, row) => {
    const total = sumOf(counts[row] ?? []);
    return labels.map((_label, column) => {
      const count = counts[row]?.[column] ?? 0;
      const share = total > 0 ? count / total : 0;
      return { count: numbers.count(count), share, percent: total > 0 ? numbers.percent(share, 0) : null };
    });
  });
  return { kind: 'matrix', title, caption, truth, predicted, labels, cells };
}

function perLabel(confusion: Confusion, { say: { confusion: say }, numbers }: RunView): Block {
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
  return table(say.perLabel, [say.label, say.rows, say.found, say.right], rows);
}

/** Warns about labels that have no test rows, for which the metrics are meaningless. */
function untestedNote({ labels, counts }: Confusion, { say: { confusion: say }, language }: RunView): Block | null {
  const untested = labels.filter((_, index) => (counts[index] ?? []).every((count) => count === 0));
  const count = untested.length;
  if (count === 0) return null;
  const note = count > 5 ? say.manyUntested({ count }) : say.untested({ count, labels: anyOf(untested, language) });
  return { kind: 'paragraph', text: note };
}

type ConfusionCard = { readonly card: Block; readonly isWide: boolean };

export function confusionCard(view: RunView): ConfusionCard | null {
  const confusion = mainTest(view)?.confusion ?? null;
  if (confusion === null || confusion.labels.length === 0) return null;
  const say = view.say.confusion;
  const isWide = confusion.labels.length >= wideFromLabels;
  const labels = isWide ? folded(view.say.page.table, perLabel(confusion, view)) : perLabel(confusion, view);
  const [heading, help, content] =
    confusion.labels.length > maxMatrixLabels
      ? [say.perLabel, say.omitted({ max: maxMatrixLabels }), labels]
      : [say.title, say.help, group('beside', [matrixOf(confusion, view), labels])];
  const blocks = [content, untestedNote(confusion, view)];
  return { isWide, card: section({ id: 'confusion', heading, help, blocks }) };
}
