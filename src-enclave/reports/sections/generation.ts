// Renders the metrics of a generative model's responses on the test set. The generated text itself counts as patient data and is never part
// of a report.

import { writtenRows, writtenWords } from '../../common/i18n/generation-words.ts';
import { resultNumbers } from '../../common/i18n/result-numbers.ts';
import type { Html } from '../html-escape.ts';
import { mainTest, type RunView } from '../run-view.ts';
import { card, dataTable, numberColumn, textColumn } from '../tables.ts';

export function generatedTextCard(view: RunView): Html | null {
  const metrics = mainTest(view)?.metrics;
  if (metrics?.answers === undefined) return null;
  const { title, help, columns } = writtenWords[view.language];
  return card({
    id: 'written',
    heading: title,
    help: help({ rows: resultNumbers(view.language).testRows(metrics.answers) }),
    content: dataTable(
      title,
      [
        textColumn(columns.figure),
        ...[columns.model, columns.before, columns.wanted].map((name) => numberColumn(name)),
      ],
      writtenRows(metrics, view.language).map(({ figure, model, before, wanted }) => [figure, model, before, wanted]),
    ),
    className: 'card-table',
  });
}
