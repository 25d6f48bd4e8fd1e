// Sanitises errors before they leave the enclave. A Failure keeps its code and message, without folder names or command-line advice. Any
// other error is a bug whose message may quote data, so only the fact that it happened is reported.

import { asFailure, Failure } from '../../common/base/failure.ts';
import { sentenceOf } from '../../common/i18n/failure-messages.ts';
import type { DescribeError } from '../../common/ipc/contract.ts';
import type { FailureRecord } from '../../common/schemas/results/run-record.ts';

const bugSentence =
  'An internal error occurred in Cloister’s data process (the enclave). This is a bug in Cloister. No data was sent anywhere.';
const emptySentence = 'The operation failed.';

/** Matches a sentence that mentions a flag or a `cloister` command. */
const commandLine = /(^|\s|`)--[a-z]|\bcloister [a-z]+/;

/** Matches a path with at least one separator, such as `/home/me/x`, `C:\Users\me\x` or `../x`. */
const pathLike = /(?<!\w)(?:[A-Za-z]:|\.{1,2}|~)?(?:[\\/][^\s\\/"'“”‘’<>|:;,()]+)+[\\/]?/g;

function baseNameOf(path: string): string {
  // Trailing punctuation belongs to the sentence, not to the path.
  const [, body = path, end = ''] = /^(.*?)([\\/.!?]*)$/s.exec(path) ?? [];
  return (body.split(/[\\/]/).at(-1) ?? '') + end.replaceAll(/[\\/]/g, '');
}

function withoutFolders(text: string, paths: readonly string[]): string {
  const longestFirst = paths.filter((path) => path.length > 1).toSorted((a, b) => b.length - a.length);
  return longestFirst
    .reduce((rest, path) => rest.replaceAll(path, baseNameOf(path)), text)
    .replaceAll(pathLike, baseNameOf);
}

/**
 * Reduces the paths in a message to their base names, and removes sentences about the command line.
 * @param paths Full paths that the message may contain. They are needed for names with spaces, which the pattern cannot match.
 */
export function sanitiseMessage(message: string, paths: readonly string[] = []): string {
  const kept = withoutFolders(message, paths)
    .split(/(?<=[.!?])\s+/)
    .filter((sentence) => !commandLine.test(sentence));
  return kept.join(' ').slice(0, 4000) || emptySentence;
}

/** Writes to standard error, which the parent process keeps in its log. */
function logBug(trace: string): void {
  process.stderr.write(`${trace}\n`);
}

/** Converts an error to a record that may leave the enclave. If the error is not a Failure, `onBug` receives its stack trace. */
export function sanitiseFailure(thrown: unknown, paths: readonly string[] = [], onBug = logBug): FailureRecord {
  const error = asFailure(thrown, 'writing', 'try again');
  if (error instanceof Failure) {
    const { code, message, sentence, withdrawal } = error;
    return {
      code,
      detail: sanitiseMessage(message, paths),
      ...(sentence && { sentence: sentenceOf(sentence, (text) => withoutFolders(text, paths)) }),
      ...(withdrawal === null ? {} : { withdrawal }),
    };
  }
  onBug(bugTrace(thrown));
  return { code: 'internal', detail: bugSentence };
}

/** Returns an error's name and stack frames for the log, but never its message. */
export function bugTrace(error: unknown): string {
  if (!(error instanceof Error)) return `a ${typeof error} was thrown`;
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  return [error.name, ...frames.map((line) => sanitiseMessage(line.trim()))].join('\n  ');
}

/** Returns the function with which a dispatcher describes errors. `paths` lists this process's folders, which are removed from messages. */
export function describeCrossing(paths: readonly string[]): DescribeError {
  return (error, call) => sanitiseFailure(error, paths, (trace) => logBug(`${call}: ${trace}`));
}
