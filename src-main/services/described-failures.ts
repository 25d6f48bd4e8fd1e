// Sanitises errors before they reach the renderer. An expected failure keeps its code and message, unless the message contains a local path
// or a command-line flag. For an unexpected error, the renderer learns only that one occurred.

import { describeCallError } from '../../src-enclave/workflows/host/enclave-host.ts';
import type { DescribeError } from '../../src-enclave/common/ipc/contract.ts';

/** Matches an absolute POSIX or Windows path, but not the slashes in a URL or in `org/name`. */
const path = /(^|[\s"'`(])(?:[A-Za-z]:\\|\\\\|~?\/)\S/;
const commandLine = /(^|[\s`])--[a-z]/;

const sentences: Readonly<Record<string, string>> = {
  'disk-full': 'The disk is full. Free some space and try again.',
  'no-permission':
    'Cloister has no permission to write to this folder. Change its permissions or choose another folder, and try again.',
};
const otherSentence = 'The action failed. Try again.';

/** @param folders Absolute paths that are also searched for literally, because the pattern can miss paths that contain spaces. */
export function describeFailure(error: unknown, folders: readonly string[]): ReturnType<DescribeError> {
  const { code, detail } = describeCallError(error);
  const isRevealing =
    path.test(detail) || commandLine.test(detail) || folders.some((folder) => detail.includes(folder));
  return { code, detail: isRevealing ? (sentences[code] ?? otherSentence) : detail };
}
