// What a run needs of the computer's power and session: it stays awake while one is under way, and a log-off or a shutdown
// waits until it is journalled. Sleep waits for no step, so runs journal beforehand (training/resumable-training.ts).

import type { PowerSaveBlocker } from 'electron';

type Delayable = { preventDefault(): void };

type SessionOptions = {
  /** Tells of a shutdown on Linux and macOS. Its types leave the event out; its documents have it. */
  readonly monitor: { on(name: 'shutdown', listener: (event?: Delayable) => void): unknown };
  /** Windows tells the windows instead. */
  readonly window: {
    on(name: 'query-session-end', listener: (event: Delayable) => void): unknown;
    on(name: 'session-end', listener: () => void): unknown;
  };
  readonly hasRunUnderWay: () => boolean;
  /** Journals and quits, within a bounded time. */
  readonly leave: () => void;
};

export function leaveWithSession({ monitor, window, hasRunUnderWay, leave }: SessionOptions): void {
  monitor.on('shutdown', (event) => {
    event?.preventDefault();
    leave();
  });
  // After `session-end` Windows may end the process at any moment, so a run is saved while it still asks. Without a run the
  // app stays: another program may call the log-off off.
  window.on('query-session-end', (event) => {
    if (!hasRunUnderWay()) return;
    event.preventDefault();
    leave();
  });
  window.on('session-end', leave);
}

/** Returns what is to be called whenever `isNeeded` may have changed. The screen may still go dark. */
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
