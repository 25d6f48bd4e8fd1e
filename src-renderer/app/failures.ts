// Converts a failure into its translated message and public code. Every screen and toast that shows a failure uses this, so that users
// never see a raw code and unknown codes still get a message.

import type { TFunction } from 'i18next';
import {
  causeOf,
  isErrorCode,
  publicCode,
  RemoteFailure,
  unfitModelOf,
  type ErrorCode,
  type FailureRecord,
} from '../../src-main/contract/index.ts';

type FailureWords = {
  readonly title: string;
  readonly todo: string;
  /** The public error code, such as `CL-APP-001`. */
  readonly code: string;
  /** The original English message, shown in the details. */
  readonly detail: string;
};

/** Returns the code if it has a translation, and otherwise `internal`, because an unknown code is a bug. */
export function knownCode(code: string): ErrorCode {
  return isErrorCode(code) ? code : 'internal';
}

export function describeFailure(t: TFunction, failure: FailureRecord): FailureWords {
  const cause = causeOf(failure);
  const unfit = unfitModelOf(failure);
  const words = unfit === null ? (`errors.${knownCode(cause)}` as const) : (`generate.unfit.${unfit}` as const);
  return {
    title: t(`${words}.title`),
    todo: t(`${words}.todo`),
    code: publicCode(cause),
    detail: failure.detail,
  };
}

/** Converts any error from a call into a failure code and message. */
export function failureOf(error: unknown): FailureRecord {
  return error instanceof RemoteFailure
    ? { code: error.code, detail: error.message }
    : { code: 'internal', detail: 'The page stopped because of an unexpected error.' };
}
