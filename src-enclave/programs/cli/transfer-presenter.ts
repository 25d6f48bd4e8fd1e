// Displays the progress of a download, a copy or an import: a bar on a terminal, a line every few seconds in logs and pipes, and JSON lines
// for programs. Updates arrive very often, so they are throttled here.

import { SingleBar } from 'cli-progress';
import { formatBytes, formatCount, formatWholePercent } from '../../reports/format.ts';
import type { CliContext } from './cli-context.ts';
import { printable } from './invocation.ts';
import { barLook } from './train/terminal-presenter.ts';
import { describeLeft } from './train/describe-progress.ts';

type Transfer = {
  readonly phase: keyof typeof titles;
  readonly file: string;
  /** The unit of the two counts, if it is not bytes. */
  readonly unit?: 'rows';
  readonly doneBytes: number;
  /** The total, or 0 while it is unknown. */
  readonly totalBytes: number;
  /** The task's own estimate of the remaining time, or null while it has none. If absent, the time is estimated from the rate so far. */
  readonly secondsLeft?: number | null;
};

export type TransferPresenter = {
  show(transfer: Transfer): void;
  note(message: string): void;
  /** Restores the terminal; may be called twice. */
  close(): void;
};

const lineIntervalMs = 5000;
const objectIntervalMs = 1000;
const titles = {
  downloading: 'Downloading',
  checking: 'Checking',
  copying: 'Copying',
  inspecting: 'Inspecting',
  reading: 'Reading',
  encoding: 'Tokenising',
  comparing: 'Comparing rows in',
  writing: 'Writing',
  answering: 'Predicting',
} as const;

export function createTransferPresenter(
  context: Pick<CliContext, 'stdout' | 'nowMs'>,
  isJson: boolean,
): TransferPresenter {
  if (isJson) return createJsonLines(context);
  return context.stdout.isTTY === true ? createBar(context) : createPlainLines(context);
}

function createJsonLines({ stdout, nowMs }: Pick<CliContext, 'stdout' | 'nowMs'>): TransferPresenter {
  const write = (value: object): void => {
    stdout.write(`${JSON.stringify(value)}\n`);
  };
  let [phase, lastMs] = ['', 0];
  return {
    show(transfer) {
      if (transfer.phase === phase && nowMs() - lastMs < objectIntervalMs) return;
      [phase, lastMs] = [transfer.phase, nowMs()];
      write({ kind: 'progress', ...transfer });
    },
    note: (message) => write({ kind: 'status', message }),
    close: () => undefined,
  };
}

function createPlainLines({ stdout, nowMs }: Pick<CliContext, 'stdout' | 'nowMs'>): TransferPresenter {
  const write = (line: string): void => {
    stdout.write(`${printable(line)}\n`);
  };
  const measure = createRate(nowMs);
  let lastMs = nowMs();
  return {
    show(transfer) {
      const rate = measure(transfer);
      if (nowMs() - lastMs < lineIntervalMs || transfer.totalBytes === 0) return;
      lastMs = nowMs();
      const percent = formatWholePercent(transfer.doneBytes / transfer.totalBytes);
      write(`${titles[transfer.phase]} ${transfer.file}: ${percent}, ${rate}`);
    },
    note: write,
    close: () => undefined,
  };
}

function createBar({ stdout, nowMs }: Pick<CliContext, 'stdout' | 'nowMs'>): TransferPresenter {
  const measure = createRate(nowMs);
  let [bar, phase]: [SingleBar | null, string] = [null, ''];
  const close = (): void => {
    bar?.stop();
    bar = null;
    phase = '';
  };
  return {
    show(transfer) {
      // No bar is shown until the total is known.
      if (transfer.totalBytes === 0) return;
      const payload = { title: titles[transfer.phase], rate: measure(transfer) };
      if (bar === null || transfer.phase !== phase) {
        close();
        phase = transfer.phase;
        bar = new SingleBar({ ...barLook, stream: stdout });
        bar.start(transfer.totalBytes, transfer.doneBytes, payload);
      }
      bar.setTotal(transfer.totalBytes);
      bar.update(transfer.doneBytes, payload);
    },
    note(message) {
      close();
      stdout.write(`${printable(message)}\n`);
    },
    close,
  };
}

/**
 * Returns a function that formats the amount done, the rate and the remaining time. What was already done at the first call of a phase does
 * not count towards the rate.
 */
function createRate(nowMs: () => number): (transfer: Transfer) => string {
  let [phase, firstBytes, firstMs] = ['', 0, 0];
  return ({ phase: current, doneBytes, totalBytes, unit, secondsLeft }) => {
    const format = unit === 'rows' ? (count: number) => `${formatCount(Math.round(count))} rows` : formatBytes;
    if (current !== phase) [phase, firstBytes, firstMs] = [current, doneBytes, nowMs()];
    const seconds = (nowMs() - firstMs) / 1000;
    const rate = seconds > 0 ? (doneBytes - firstBytes) / seconds : 0;
    const parts = [`${unit === 'rows' ? formatCount(doneBytes) : formatBytes(doneBytes)} of ${format(totalBytes)}`];
    const left = secondsLeft === undefined ? (totalBytes - doneBytes) / rate : secondsLeft;
    // A slower rate would be rounded to zero.
    if (rate >= 1 && left !== null) parts.push(`${format(rate)}/s`);
    if (rate > 0 && left !== null) parts.push(describeLeft(left));
    return parts.join(', ');
  };
}
