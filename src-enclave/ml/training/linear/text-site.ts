// A site of the linear stage whose rows are texts or letters with forms. It redacts identifiers before it counts terms.

import { extractorSums, withAssertions } from '../fields/site-sums.ts';
import { BagSite, type SiteOptions } from './site.ts';
import { termsJob } from './text-jobs.ts';

export class LinearSite extends BagSite {
  constructor(options: SiteOptions) {
    super(options, { termsJob, extractorSums, withAssertions });
  }
}
