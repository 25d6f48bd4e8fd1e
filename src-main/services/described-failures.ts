// Sanitises errors before they reach the renderer. An expected failure keeps its code and message, unless the message contains a local path
// or a command-line flag. For an unexpected error, the renderer learns only that one occurred.

import type { Phrase } from '../../src-enclave/common/base/failure.ts';
import { inEnglish, phrase } from '../../src-enclave/common/i18n/failure-messages.ts';
import { describeCallError } from '../../src-enclave/workflows/host/enclave-host.ts';
import type { DescribeError } from '../../src-enclave/common/ipc/contract.ts';

/** Matches an absolute POSIX or Windows path, but not the slashes in a URL or in `org/name`. */
const path = /(^|[\s"'`(])(?:[A-Za-z]:\\|\\\\|~?\/)\S/;
const commandLine = /(^|[\s`])--[a-z]/;

const generalMessages: Readonly<Record<string, Phrase>> = {
  'disk-full': phrase('diskFull'),
  'no-permission': phrase('noPermission'),
};

/** @param folders Absolute paths that are also searched for literally, because the pattern can miss paths that contain spaces. */
export function describeFailure(error: unknown, folders: readonly string[]): ReturnType<DescribeError> {
  const failure = describeCallError(error);
  const { code, detail } = failure;
  const isRevealing =
    path.test(detail) || commandLine.test(detail) || folders.some((folder) => detail.includes(folder));
  if (!isRevealing) return failure;
  const sentence = generalMessages[code] ?? phrase('actionFailed');
  return { code, detail: inEnglish(sentence), sentence };
}
