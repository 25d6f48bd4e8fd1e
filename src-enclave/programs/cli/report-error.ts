// Reports an error once and chooses the exit code. The report is a sentence on stderr or, with `--json`, one error line on stdout. The
// message of an unexpected error is printed only with CLOISTER_DEBUG=1, because a library's error may quote the data that it was reading.

import { asFailure, Failure } from '../../common/base/failure.ts';
import type { CliContext } from './cli-context.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';

type ErrorOutput = Pick<CliContext, 'stdout' | 'stderr' | 'environment'>;

/**
 * Reports anything that was thrown during the activity `doing`, and returns the exit code. `hint` is an extra sentence for the message,
 * such as how to resume a cancelled run.
 */
export function reportError(
  thrown: unknown,
  output: ErrorOutput,
  isJson: boolean,
  doing: string,
  hint: string | null = null,
): ExitCode {
  const error = asFailure(thrown, doing);
  const exitCode = exitCodeOf(error);
  const message = [error instanceof Failure ? error.message : bugMessage(error), hint]
    .filter((part) => part !== null)
    .join(' ');
  if (isJson) {
    const code = error instanceof Failure ? error.code : 'bug';
    output.stdout.write(`${JSON.stringify({ kind: 'error', code, message, exitCode })}\n`);
  } else {
    output.stderr.write(`${exitCode === exitCodes.cancelled ? '' : 'error: '}${message}\n`);
  }
  if (output.environment['CLOISTER_DEBUG'] === '1' && exitCode !== exitCodes.cancelled)
    output.stderr.write(`${describeStack(error)}\n`);
  return exitCode;
}

const refusals: ReadonlySet<Failure['code']> = new Set([
  'not-permitted',
  'people-withdrawn',
  'model-withdrawn',
  'versions-too-close',
  'not-confined',
  'attestation-required',
  'members-not-confirmed',
  'labels-not-confirmed',
]);

function exitCodeOf(error: unknown): ExitCode {
  if (!(error instanceof Failure)) return exitCodes.bug;
  if (refusals.has(error.code)) return exitCodes.policyRefuses;
  return error.code === 'cancelled' ? exitCodes.cancelled : exitCodes.badInput;
}

function bugMessage(error: unknown): string {
  const kind = error instanceof Error ? error.name : typeof error;
  return (
    `Internal error (${kind}). This is a bug in Cloister. Please report it with the command that you ran and ` +
    'its output with CLOISTER_DEBUG=1 set. Check that output first, because it may quote your files.'
  );
}

function describeStack(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const stack = error.stack ?? `${error.name}: ${error.message}`;
  return error.cause === undefined ? stack : `${stack}\ncaused by ${describeStack(error.cause)}`;
}
