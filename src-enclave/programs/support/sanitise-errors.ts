// Sanitises errors before they leave the enclave. A Failure keeps its code and its message, in the app's wording and without folder names.
// Any other error is a bug whose message may quote data, so only the fact that it happened is reported.

import { asFailure, Failure, recordOfFailure } from '../../common/base/failure.ts';
import { failureForApp, withoutFolders } from '../../common/i18n/app-failure.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import type { DescribeError } from '../../common/ipc/contract.ts';
import type { FailureRecord } from '../../common/schemas/results/run-record.ts';

/** Writes to standard error, which the parent process keeps in its log. */
function logBug(trace: string): void {
  process.stderr.write(`${trace}\n`);
}

/** Converts an error to a record that may leave the enclave. If the error is not a Failure, `onBug` receives its stack trace. */
export function sanitiseFailure(thrown: unknown, paths: readonly string[] = [], onBug = logBug): FailureRecord {
  const error = asFailure(thrown, 'writing', 'try again');
  if (error instanceof Failure) {
    const { withdrawal } = error;
    return { ...failureForApp(recordOfFailure(error), paths), ...(withdrawal === null ? {} : { withdrawal }) };
  }
  onBug(bugTrace(thrown));
  const { text, sentence } = failureMessage('enclaveBug');
  return { code: 'internal', detail: text, sentence };
}

/** Returns an error's name and stack frames for the log, but never its message. */
export function bugTrace(error: unknown): string {
  if (!(error instanceof Error)) return `a ${typeof error} was thrown`;
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  return [error.name, ...frames.map((line) => withoutFolders(line.trim()))].join('\n  ');
}

/** Returns the function with which a dispatcher describes errors. `paths` lists this process's folders, which are removed from messages. */
export function describeCrossing(paths: readonly string[]): DescribeError {
  return (error, call) => sanitiseFailure(error, paths, (trace) => logBug(`${call}: ${trace}`));
}
