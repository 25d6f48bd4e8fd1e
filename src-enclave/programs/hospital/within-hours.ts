// Keeps a hospital's connection, and with it all training, to its training hours. To the server and the protocols, a pause is a lost
// connection. The process stays alive, so it keeps the folder's lock and the vectors that it has already computed.

import { Failure, isAbort, translatable } from '../../common/base/failure.ts';
import {
  hoursTest,
  nextOpeningMs,
  outsideHoursCode,
  type TrainingHours,
} from '../../common/schemas/study/training-hours.ts';
import type { HospitalConnectionEvent } from './hospital-connection.ts';

/** The clock is read repeatedly, because one long timer would be wrong after sleep or a correction of the clock. */
const checkEveryMs = 1000;

type Session<Event, Result> = AsyncGenerator<HospitalConnectionEvent<Event>, Result, void>;

/** Runs `connect` to its result, aborting it whenever the hours end and calling it again when they begin. */
export async function* withinHours<Event, Result>(
  hours: TrainingHours | undefined,
  connect: (signal: AbortSignal) => Session<Event, Result>,
  signal: AbortSignal,
): Session<Event, Result> {
  if (hours === undefined) return yield* connect(signal);
  const isOpen = hoursTest(hours);
  const message = `Outside the training hours (${hours.from} to ${hours.until}, ${hours.timeZone}).`;
  for (;;) {
    const sinceMs = Date.now();
    if (!isOpen(sinceMs))
      yield {
        kind: 'offline',
        code: outsideHoursCode,
        message,
        sinceMs,
        retryInMs: nextOpeningMs(hours, sinceMs) - sinceMs,
      };
    while (!signal.aborted && !isOpen(Date.now()))
      await new Promise((resolve) => void setTimeout(resolve, checkEveryMs));
    signal.throwIfAborted();
    const closing = new AbortController();
    const watch = setInterval(() => {
      if (!isOpen(Date.now())) closing.abort(new Failure('cancelled', translatable(message, 'outsideHours')));
    }, checkEveryMs);
    try {
      return yield* connect(AbortSignal.any([signal, closing.signal]));
    } catch (error) {
      if (signal.aborted || !isAbort(error, closing.signal)) throw error;
    } finally {
      clearInterval(watch);
    }
  }
}
