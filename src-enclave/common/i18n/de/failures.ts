// Assembles the German error messages. ../failure-messages.ts builds failures from them.

import type { failures as english } from '../en/failures.ts';
import type { Translation } from '../message.ts';
import { acceleratorFailures } from './accelerator-failures.ts';
import { adapterFailures } from './adapter-failures.ts';
import { backupFailures } from './backup-failures.ts';
import { consentReadingFailures } from './consent-reading-failures.ts';
import { consortiumFailures } from './consortium-failures.ts';
import { sumFailures } from './sum-failures.ts';
import { hospitalFailures } from './hospital-failures.ts';
import { hubFailures } from './hub-failures.ts';
import { officeFailures } from './office-failures.ts';
import { plainFileFailures } from './plain-file-failures.ts';
import { registryFailures } from './registry-failures.ts';
import { reviewFailures } from './review-failures.ts';
import { rowFailures } from './row-failures.ts';
import { runFailures } from './run-failures.ts';
import { sharedFailures } from './shared-failures.ts';
import { sourceFailures } from './source-failures.ts';
import { storageFailures } from './storage-failures.ts';
import { tfjsFailures } from './tfjs-failures.ts';
import { trainingFailures } from './training-failures.ts';
import { mergedSections } from '../merged-sections.ts';

export const failures: Translation<typeof english> = mergedSections(
  sourceFailures,
  consentReadingFailures,
  rowFailures,
  plainFileFailures,
  registryFailures,
  reviewFailures,
  runFailures,
  acceleratorFailures,
  backupFailures,
  tfjsFailures,
  adapterFailures,
  trainingFailures,
  hubFailures,
  storageFailures,
  hospitalFailures,
  officeFailures,
  sumFailures,
  consortiumFailures,
  sharedFailures,
);
