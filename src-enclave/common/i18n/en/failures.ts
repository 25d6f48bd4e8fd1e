// Assembles the English error messages. ../failure-messages.ts builds failures from them.

import { acceleratorFailures } from './accelerator-failures.ts';
import { backupFailures } from './backup-failures.ts';
import { registryFailures } from './registry-failures.ts';
import { reviewFailures } from './review-failures.ts';
import { rowFailures } from './row-failures.ts';
import { consentReadingFailures } from './consent-reading-failures.ts';
import { runFailures } from './run-failures.ts';
import { sourceFailures } from './source-failures.ts';
import { tfjsFailures } from './tfjs-failures.ts';

export const failures = {
  ...sourceFailures,
  ...consentReadingFailures,
  ...rowFailures,
  ...registryFailures,
  ...reviewFailures,
  ...runFailures,
  ...acceleratorFailures,
  ...backupFailures,
  ...tfjsFailures,
};
