// Renders the metrics of a generative model's responses on the test set. The generated text itself counts as patient data and is never part
// of a report.

import { writtenColumns, writtenRows, writtenMessages } from '../../common/i18n/generation-messages.ts';
import { resultNumbers } from '../../common/i18n/result-numbers.ts';
import type { Html } from '../render/html-escape.ts';
import { mainTest, type RunView } from './run-view.ts';
import { tableCard } from './cases.ts';

export function generatedTextCard(view: RunView): Html | null {
  const metrics = mainTest(view)?.metrics;
  if (metrics?.answers === undefined) return null;
  const { title, help, columns } = writtenMessages[view.language];
  const rows = writtenRows(metrics, view.language);
  const shown = ['figure', ...writtenColumns(rows)] as const;
  return tableCard('written', {
    title,
    help: help({ rows: resultNumbers(view.language).testRows(metrics.answers) }),
    heads: shown.map((id) => columns[id]),
    rows: rows.map((row) => shown.map((id) => row[id])),
  });
}
