// Shows the progress of reading a run's data file, before the run emits its first event. Nothing is shown with `--json`, or if reading
// takes less than a second.

import { basename } from 'node:path';
import type { DataControls } from '../runs/run-data.ts';
import type { CliContext } from './cli-context.ts';
import { createTransferPresenter } from './transfer-presenter.ts';

const quietMs = 1000;

export type ReadingLine = { readonly show: NonNullable<DataControls['onReading']>; readonly close: () => void };

/** @param data The path as the user typed it, or null if the run reads no file of the user's. */
export function createReadingLine(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  isJson: boolean,
  data: string | null,
): ReadingLine {
  if (isJson || data === null) return { show: () => undefined, close: () => undefined };
  const presenter = createTransferPresenter(context, false);
  let firstMs: number | null = null;
  return {
    show: (phase, doneBytes, totalBytes) => {
      firstMs ??= context.nowMs();
      if (context.nowMs() - firstMs >= quietMs) presenter.show({ phase, file: basename(data), doneBytes, totalBytes });
    },
    close: () => presenter.close(),
  };
}
