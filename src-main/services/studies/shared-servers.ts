// A further study of a consortium runs on the server of the first one. If the app runs that server, it must run it for both.

import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';

/** Returns the study whose server this one was submitted to, provided that the app can run that server. */
export function hostOf<Office extends { readonly record: OfficeRecord }>(
  { record: { study } }: Office,
  all: Iterable<Office>,
): Office | undefined {
  if (study?.terms.consortium?.isSubmitted !== true) return undefined;
  return [...all].find(
    ({ record: { study: other } }) =>
      other?.canServe === true && other.officeKey === study.officeKey && other.server === study.server,
  );
}
