// What the processes that reach a study's server through a relay have in common: they receive one job from the parent process, stop when
// it asks them to or exits, and report how the job ended (workflows/host/hospital-host.ts).

import { openParentPort } from '../../common/base/enclave-port.ts';
import { cancellation, Failure, isAbort, recordOfFailure } from '../../common/base/failure.ts';
import type { FromEnclave } from '../../common/schemas/study/hospital-events.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import { enclaveExitCodes } from '../support/exit-codes.ts';
import { endOnBug, watchForBugs } from '../support/uncaught-errors.ts';
import { RelayPort } from './relay-pipe.ts';

type StudyProcess = {
  readonly post: (message: FromEnclave) => void;
  readonly relay: RelayPort;
  readonly signal: AbortSignal;
  readonly stop: () => void;
  readonly reportBytesSent: () => void;
  /** Runs the job, reports a failure to the parent, and ends the process. */
  readonly runToExit: (job: () => Promise<void>) => Promise<void>;
};

/** One message serves every failed write, because repeating the command always resumes from there. */
const diskFull =
  'The disk is full. Free some space and run the same command again. Training will resume from the last step, with no progress lost.';

/** Connects this process to its parent. Exits if it has none. */
export function openStudyProcess(): StudyProcess {
  guardRows();
  watchForBugs();
  const port = openParentPort();
  if (port === null) process.exit(enclaveExitCodes.badStart);
  const controller = new AbortController();
  const { signal } = controller;
  const stop = (): void => controller.abort(cancellation());
  port.onClose(() => {
    stop();
    // Exit even if work is still running. The parent is gone, and everything important is journalled.
    setTimeout(() => process.exit(enclaveExitCodes.ok), 2000).unref();
  });
  const post = (message: FromEnclave): void => port.send(message);
  const relay = new RelayPort({ post, onMessage: (listener) => port.onMessage(listener) });
  const reportBytesSent = (): void => post({ kind: 'counted', sent: relay.sent });

  const runToExit: StudyProcess['runToExit'] = async (job) => {
    try {
      await job();
    } catch (error) {
      if (!isAbort(error, signal)) {
        if (!(error instanceof Failure)) return endOnBug(error);
        const detail = error.code === 'disk-full' ? diskFull : error.message;
        post({ kind: 'failed', failure: { ...recordOfFailure(error), detail } });
      }
    }
    reportBytesSent();
    // Delay the exit, so that the last messages are delivered.
    setTimeout(() => process.exit(enclaveExitCodes.ok), 100);
  };
  return { post, relay, signal, stop, reportBytesSent, runToExit };
}
