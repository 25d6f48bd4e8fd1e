// Converts a failure into its translated message and public code. Every screen and toast that shows a failure uses this, so that users
// never see a raw code and unknown codes still get a message.

import {
  causeOf,
  isErrorCode,
  publicCode,
  recordOfFailure,
  RemoteFailure,
  translatedFailure,
  unfitModelOf,
  type ErrorCode,
  type FailureRecord,
} from '../../src-main/contract/index.ts';
import { currentTexts, type Translate } from '../i18n/use-texts.ts';

type FailureMessages = {
  readonly title: string;
  readonly todo: string;
  /** The public error code, such as `CL-APP-001`. */
  readonly code: string;
  /** The failure's own message, shown in the details. */
  readonly detail: string;
  /** True if `detail` is English, because that is the user's language or because the message has no translation. */
  readonly isEnglish: boolean;
};

/** Returns the code if it has a translation, and otherwise `internal`, because an unknown code is a bug. */
export function knownCode(code: string): ErrorCode {
  return isErrorCode(code) ? code : 'internal';
}

const translated = (failure: FailureRecord): string | null => translatedFailure(failure, currentTexts().language);

/** Returns the failure's own message in the user's language, or in English if it has no translation. */
export const detailOf = (failure: FailureRecord): string => translated(failure) ?? failure.detail;

export function describeFailure(t: Translate, failure: FailureRecord): FailureMessages {
  const cause = causeOf(failure);
  const unfit = unfitModelOf(failure);
  const words = unfit === null ? (`errors.${knownCode(cause)}` as const) : (`generate.unfit.${unfit}` as const);
  return {
    title: t(`${words}.title`),
    todo: t(`${words}.todo`),
    code: publicCode(cause),
    detail: detailOf(failure),
    isEnglish: currentTexts().language === 'en' || translated(failure) === null,
  };
}

/** Converts any error from a call into a failure code and message. */
export function failureOf(error: unknown): FailureRecord {
  return error instanceof RemoteFailure
    ? recordOfFailure(error)
    : { code: 'internal', detail: 'The page stopped because of an unexpected error.' };
}
