// Names the flags with which `cloister join` imports a file, and refuses those that would have no effect.

import { Failure } from '../../../common/base/failure.ts';
import { flagOf } from '../../../common/options/option.ts';
import { fileChoiceNames } from '../../../common/schemas/study/hospital-job.ts';
import type { GivenFlags } from '../invocation.ts';

/** The flags that a plain file does not take. */
const importOnlyNames = ['consentDateColumn', 'consentDate', 'optOutList', 'keepList', 'modelLabelled'];

/** These only confirm a reading, so a rerun may add or omit them. */
export const confirmationNames: readonly string[] = ['acceptConsent', 'confirmDoubts', 'confirmReading'];

/** The flags that decide which rows an import stores, and how. */
export const readingFlagNames: readonly string[] = [...fileChoiceNames, ...importOnlyNames].filter(
  (name) => !confirmationNames.includes(name),
);

/** @throws Failure option-invalid. */
export function expectFlagsApply(given: GivenFlags, isImporting: boolean): void {
  const unused = (isImporting ? ['keepIdentifiers', 'emptyMeansNone'] : importOnlyNames).find((name) => name in given);
  if (unused === undefined) return;
  throw new Failure(
    'option-invalid',
    isImporting
      ? `${flagOf(unused)} does not apply to a file that is imported. Import it with cloister import or in the app, and join with --dataset.`
      : `${flagOf(unused)} applies only when a file is imported, with --data and --sign.`,
  );
}
