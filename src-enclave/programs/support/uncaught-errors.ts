// Defines how an enclave process handles uncaught errors and a terminal's Ctrl-C.

import { bugTrace } from './sanitise-errors.ts';
import { enclaveExitCodes } from './exit-codes.ts';

/** Logs the stack trace and exits. The error's message is left out, because it may quote data. */
export function endOnBug(error: unknown): never {
  process.stderr.write(`${bugTrace(error)}\n`);
  process.exit(enclaveExitCodes.bug);
}

/** Installs the handlers. Call it once, at the start of the process. */
export function watchForBugs(): void {
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) process.on(event, endOnBug);
  // Ctrl-C in a terminal reaches the whole process group. Ignore it, because this process ends when its parent exits or tells it to.
  process.on('SIGINT', () => undefined);
}
