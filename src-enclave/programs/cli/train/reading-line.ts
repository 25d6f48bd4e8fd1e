// Shows the progress of reading a run's data file, and then its labels as they were understood, before the run emits its first event.
// Nothing is shown with `--json`, and no progress if reading takes less than a second.

import { basename } from 'node:path';
import { describeLabelCounts } from '../../../data/rows/label-summary.ts';
import type { LabelSummary } from '../../../common/schemas/datasets/plausibility.ts';
import type { DataControls } from '../../../workflows/runs/run-data.ts';
import type { CliContext } from '../cli-context.ts';
import { createTransferPresenter } from '../transfer-presenter.ts';

const quietMs = 1000;

export type ReadingLine = { readonly show: NonNullable<DataControls['onReading']>; readonly close: () => void };

/** The labels of single rows are patient data, so they go only to a terminal and never to a pipe or a log file. */
function describeLabels(summary: LabelSummary, isTerminal: boolean): readonly string[] {
  const examples = summary.examples.map(({ row, labels }) => `  row ${row}: ${labels.join(', ') || 'no label'}`);
  return [...describeLabelCounts(summary), ...(isTerminal ? examples : [])];
}

/** @param data The path as the user typed it, or null if the run reads no file of the user's. */
export function createReadingLine(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  isJson: boolean,
  data: string | null,
): ReadingLine {
  if (isJson) return { show: () => undefined, close: () => undefined };
  const presenter = createTransferPresenter(context, false);
  let firstMs: number | null = null;
  return {
    show: (...report) => {
      if (report[0] === 'understood') {
        for (const line of describeLabels(report[1], context.stdout.isTTY === true)) presenter.note(line);
        return;
      }
      if (data === null) return;
      const [phase, doneBytes, totalBytes] = report;
      firstMs ??= context.nowMs();
      if (context.nowMs() - firstMs >= quietMs) presenter.show({ phase, file: basename(data), doneBytes, totalBytes });
    },
    close: () => presenter.close(),
  };
}
