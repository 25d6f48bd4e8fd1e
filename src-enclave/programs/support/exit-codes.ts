// Defines the exit codes that the client enclave reports to its parent process. Never change a number.

export const enclaveExitCodes = {
  /** The process was asked to end, or its parent exited. Everything is journalled. */
  ok: 0,
  /** The process was started with wrong arguments or without a parent. */
  badStart: 64,
  /** An uncaught error in Cloister itself. */
  bug: 70,
} as const;
