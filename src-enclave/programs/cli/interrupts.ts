// Handles Ctrl-C. The first interrupt stops the work cleanly through an AbortSignal, and the second ends the process immediately.

import { Failure } from '../../common/base/failure.ts';
import type { CliContext } from './cli-context.ts';
import { exitCodes } from './exit-codes.ts';

type InterruptWatch = { readonly signal: AbortSignal; stop(): void };

/** Listens until `stop`. `onFirst` is called once, to tell the person that the work is being stopped. */
export function watchInterrupts(
  context: Pick<CliContext, 'interrupts' | 'exitNow'>,
  onFirst: () => void,
): InterruptWatch {
  const controller = new AbortController();
  const listener = (): void => {
    if (controller.signal.aborted) {
      context.exitNow(exitCodes.cancelled);
      return;
    }
    controller.abort(new Failure('cancelled', 'Interrupted.'));
    onFirst();
  };
  context.interrupts.on('SIGINT', listener);
  context.interrupts.on('SIGTERM', listener);
  return {
    signal: controller.signal,
    stop() {
      context.interrupts.off('SIGINT', listener);
      context.interrupts.off('SIGTERM', listener);
    },
  };
}
