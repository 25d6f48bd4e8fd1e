// Tells how an earlier release trained, where a plan or terms do not say so, for the pages that describe finished work.

import type { RecordedPolicy } from '../common/options/tuning-policy.ts';
import type { Revised } from '../common/wire/linear-sums.ts';

/** Release 0.3.0 averaged a fine-tuned adapter with the linear stage. It was the only one to record a revision, but no policy. */
export const averagedModels = ({ tuningPolicy }: RecordedPolicy, linear: Revised | undefined): boolean =>
  tuningPolicy === undefined && linear?.revision !== undefined;
