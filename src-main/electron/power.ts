// Keeps the computer awake during a run, and delays log-off or shutdown until the run is journalled. Sleep cannot be delayed, so runs
// journal in advance (src-enclave/ml/training/resumable-training.ts).

import type { PowerSaveBlocker } from 'electron';

type Delayable = { preventDefault(): void };

type SessionOptions = {
  /** Reports a shutdown on Linux and macOS. Electron's types omit the event argument, but its documentation lists it. */
  readonly monitor: { on(name: 'shutdown', listener: (event?: Delayable) => void): unknown };
  /** On Windows, the end of the session is reported to each window instead. */
  readonly window: {
    on(name: 'query-session-end', listener: (event: Delayable) => void): unknown;
    on(name: 'session-end', listener: () => void): unknown;
  };
  readonly hasActiveRun: () => boolean;
  /** Journals the running work and quits, within a time limit. */
  readonly leave: () => void;
};

export function quitOnSessionEnd({ monitor, window, hasActiveRun, leave }: SessionOptions): void {
  monitor.on('shutdown', (event) => {
    event?.preventDefault();
    leave();
  });
  // Windows may kill the process at any time after `session-end`, so a run is saved at the earlier query. Without a run the app stays open,
  // because another program may still cancel the log-off.
  window.on('query-session-end', (event) => {
    if (!hasActiveRun()) return;
    event.preventDefault();
    leave();
  });
  window.on('session-end', leave);
}

/**
 * Prevents sleep while `isNeeded` returns true; the display may still turn off. Returns a function to call whenever `isNeeded` may have
 * changed.
 */
export function awakeWhile(blocker: Pick<PowerSaveBlocker, 'start' | 'stop'>, isNeeded: () => boolean): () => void {
  let id: number | null = null;
  return () => {
    if (isNeeded()) id ??= blocker.start('prevent-app-suspension');
    else if (id !== null) {
      blocker.stop(id);
      id = null;
    }
  };
}
