// Replaces catalogues.ts in the server's image, to keep the measured code small. A server writes only English, and only these sections.

import { contributors } from './en/contributors.ts';
import { counts } from './en/counts.ts';
import { endings } from './en/endings.ts';
import { members } from './en/members.ts';
import { values } from './en/options.ts';
import { refusals } from './en/refusals.ts';
import { sharedFailures } from './en/shared-failures.ts';

export const catalogues = {
  en: { contributors, counts, endings, failures: sharedFailures, members, refusals, values },
};
