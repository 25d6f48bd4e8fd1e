// Sanitises errors before they reach the renderer. An expected failure keeps its code and its message, in the app's wording and without
// folder names. For an unexpected error, the renderer learns only that one occurred.

import { failureForApp } from '../../src-enclave/common/i18n/app-failure.ts';
import type { DescribeError } from '../../src-enclave/common/ipc/contract.ts';
import { describeCallError } from '../../src-enclave/workflows/host/enclave-host.ts';

/** @param folders Absolute paths that are also searched for literally, because a pattern can miss paths that contain spaces. */
export function describeFailure(error: unknown, folders: readonly string[]): ReturnType<DescribeError> {
  return failureForApp(describeCallError(error), folders);
}
