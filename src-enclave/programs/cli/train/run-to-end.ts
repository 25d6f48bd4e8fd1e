// Consumes a run's event stream to its end: displays the events, stops the run on Ctrl-C, and returns the exit code.

import { isAbort } from '../../../common/base/failure.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { CliContext } from '../cli-context.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { watchInterrupts } from '../interrupts.ts';
import { createPresenter } from './presenter.ts';
import { createReadingLine, type ReadingLine } from './reading-line.ts';
import { reportError } from '../report-error.ts';
import type { RunWording } from './terminal-presenter.ts';

export type Run = {
  /** The command's name, such as `simulate`. */
  readonly command: string;
  readonly isJson: boolean;
  readonly wording?: RunWording;
  /** The data file or folder that the run reads first. Null if it reads no file of the user's. */
  readonly data: string | null;
  start(signal: AbortSignal, onReading: ReadingLine['show']): AsyncIterable<RunEvent>;
  /** The command that continues this run, or null when it cannot be continued. */
  readonly resumeCommand: string | null;
};

export async function runToEnd(run: Run, context: CliContext): Promise<ExitCode> {
  const presenter = createPresenter(context, run.isJson, run.wording);
  const reading = createReadingLine(context, run.isJson, run.data);
  const watch = watchInterrupts(context, () =>
    presenter.note('Stopping after this step. Press Ctrl-C again to quit immediately.'),
  );
  let hasStarted = false;
  let hasResult = false;
  let thrown: unknown = null;
  try {
    for await (const event of run.start(watch.signal, reading.show)) {
      reading.close();
      hasStarted ||= event.kind === 'started';
      hasResult ||= event.kind === 'result';
      // `evaluate` trains nothing and its closing table has all the metrics, so its evaluation events are shown only as JSON.
      if (run.isJson || run.command !== 'evaluate' || event.kind !== 'evaluation') presenter.show(event);
    }
    if (!hasResult && !watch.signal.aborted) thrown = new TypeError(`${run.command} ended without a result`);
  } catch (error) {
    thrown = error;
  } finally {
    watch.stop();
    reading.close();
    presenter.close();
  }
  if (thrown === null && hasResult) return exitCodes.ok;
  const isCancelled = watch.signal.aborted && (thrown === null || isAbort(thrown, watch.signal));
  return reportError(
    isCancelled ? watch.signal.reason : thrown,
    context,
    run.isJson,
    `running cloister ${run.command}`,
    isCancelled ? resumeHint(run, hasStarted) : null,
  );
}

/** Quotes an argument of a command that the user is meant to copy into the system's shell. */
export function shellWord(text: string, platform = process.platform): string {
  if (/^[\w./:~@%+=-]+$/.test(text)) return text;
  if (platform !== 'win32') return `'${text.replaceAll("'", String.raw`'\''`)}'`;
  // No quoting of these characters suits both shells of Windows, so PowerShell's is used.
  if (/["$`]/.test(text)) return `'${text.replaceAll("'", "''")}'`;
  // The Command Prompt has no single quotes. A final backslash would escape the closing quote, unless it is doubled.
  return `"${text.replace(/\\+$/, '$&$&')}"`;
}

function resumeHint(run: Run, hasStarted: boolean): string | null {
  if (run.resumeCommand === null) return null;
  return hasStarted
    ? `To resume, run: ${run.resumeCommand}`
    : 'Training had not started yet. Run the same command again.';
}
