// Chooses how a run is displayed: JSON lines for programs, progress bars on a terminal, and plain lines otherwise.

import { withNullBaseline } from '../../../common/schemas/results/withheld-baseline.ts';
import { formatWholePercent } from '../../../reports/format.ts';
import type { CliContext, OutputStream } from '../cli-context.ts';
import { closingTable } from './closing-table.ts';
import { createEventDescriber, settingTitle } from './describe-event.ts';
import { describeLeft, describeRate, formatPercentDone } from './describe-progress.ts';
import { createRunProgress } from './run-progress.ts';
import { createTerminalPresenter, type Presenter, type RunWording } from './terminal-presenter.ts';

export function createPresenter(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  isJson: boolean,
  wording: RunWording = { describe: createEventDescriber(), closing: closingTable },
): Presenter {
  if (isJson) return createJsonPresenter(context.stdout);
  return context.stdout.isTTY === true
    ? createTerminalPresenter(context, wording)
    : createPlainPresenter(context, wording);
}

/** Writes each event as a line of JSON. Nothing else may write to the same stream. */
function createJsonPresenter(stdout: OutputStream): Presenter {
  const write = (value: object): void => {
    stdout.write(`${JSON.stringify(value, withNullBaseline)}\n`);
  };
  return {
    show: write,
    note: (message) => write({ kind: 'status', message }),
    close: () => undefined,
  };
}

const stepLineIntervalMs = 5000;

/** Writes plain lines for logs and pipes. Important events appear immediately, and progress at most once every few seconds. */
function createPlainPresenter(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  { describe, closing }: RunWording,
): Presenter {
  const progress = createRunProgress(context.nowMs);

  let lastStepLineMs = context.nowMs();
  const write = (line: string): void => {
    context.stdout.write(`${line}\n`);
  };
  return {
    show(event) {
      const line = describe(event);
      if (line !== null) write(line);
      if (event.kind === 'result') write(closing(event));
      const state = progress.observe(event);
      const reading = progress.reading(event);
      const left = reading?.secondsLeft ? `, ${describeLeft(reading.secondsLeft)}` : '';
      const told = state
        ? `${settingTitle(state.setting)}: ${formatPercentDone(state)}, ${describeRate(state)}`
        : reading && `Reading the texts: ${formatWholePercent(reading.done / reading.total)}${left}`;
      if (told === null || context.nowMs() - lastStepLineMs < stepLineIntervalMs) return;
      lastStepLineMs = context.nowMs();
      write(told);
    },
    note: write,
    close: () => undefined,
  };
}
