// Displays a run on a terminal: one progress bar with rate and remaining time for each setting that has started, and important messages
// above the bars. The bars install no signal handlers, because the program handles Ctrl-C itself.

import { MultiBar, type SingleBar } from 'cli-progress';
import type { CliContext } from '../cli-context.ts';
import { settingTitle } from './describe-event.ts';
import { describeLeft, describeRate } from './describe-progress.ts';
import { createRunProgress } from './run-progress.ts';
import type { RunEvent, RunResult } from '../../../common/schemas/results/run-events.ts';

export type Presenter = {
  show(event: RunEvent): void;
  note(message: string): void;
  /** Restores the terminal; called once, also after an error. */
  close(): void;
};

/** How a run is put into words. `describe` returns null for an event that gets no line. */
export type RunWording = {
  readonly describe: (event: RunEvent) => string | null;
  readonly closing: (result: RunResult) => string;
};

// A message may be printed over a longer bar, so the rest of the line must be cleared.
const clearToLineEnd = '\u001B[K';
const titleWidth = 'Centralised'.length;

export const barLook = {
  format: '{title} {bar} {percentage} %  {rate}',
  barCompleteChar: '█',
  barIncompleteChar: '░',
  barsize: 24,
  autopadding: true,
  fps: 8,
  gracefulExit: false,
  hideCursor: null,
  linewrap: true,
} as const;

export function createTerminalPresenter(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  { describe, closing }: RunWording,
): Presenter {
  const progress = createRunProgress(context.nowMs);

  const bars = new Map<string, SingleBar>();
  let multiBar: MultiBar | null = null;

  function openBars(): MultiBar {
    multiBar ??= new MultiBar({
      ...barLook,
      stream: context.stdout,
      // A message printed above the bars moves them down, so even an unchanged bar must be redrawn.
      forceRedraw: true,
    });
    return multiBar;
  }

  function closeBars(): void {
    // Redraw first, because `stop()` drops the lines that are waiting for the next redraw.
    multiBar?.update();
    multiBar?.stop();
    multiBar = null;
    bars.clear();
  }

  function writeLine(line: string): void {
    // Before the first bar and after the last there is nothing to redraw.
    if (multiBar === null) context.stdout.write(`${line}\n`);
    else for (const part of line.split('\n')) multiBar.log(`${part}${clearToLineEnd}\n`);
  }

  function draw(title: string, { done, total }: { readonly done: number; readonly total: number }, rate: string): void {
    const payload = { title: title.padEnd(titleWidth), rate };
    const bar = bars.get(title) ?? openBars().create(total, 0, payload);
    bars.set(title, bar);
    bar.setTotal(total);
    bar.update(done, payload);
  }

  return {
    show(event) {
      const line = describe(event);
      if (line !== null) writeLine(line);
      const state = progress.observe(event);
      if (state !== null) draw(settingTitle(state.setting), state, describeRate(state));
      const reading = progress.reading(event);
      if (reading !== null) draw('Reading', reading, reading.secondsLeft ? describeLeft(reading.secondsLeft) : '');
      if (event.kind === 'result') {
        closeBars();
        writeLine(closing(event));
      }
    },
    note: writeLine,
    close: closeBars,
  };
}
