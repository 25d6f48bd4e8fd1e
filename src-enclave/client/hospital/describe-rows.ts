// Tells a hospital's user before training how many rows are used for what, with any notes about them.

import type { HospitalEvent } from '../../protocol/study/hospital-events.ts';
import { describeHospitalPrivacy } from '../../report/describe-privacy.ts';
import { isByPerson } from '../../runs/plan/plan-dp-sgd.ts';
import { fewCasesIn } from '../../runs/plan/run-warnings.ts';
import { effectivePrivacy } from './hospital-site.ts';
import type { Opened } from './open-study-resources.ts';

export function describeRows({ invitation: { terms, validates }, job, model }: Opened): HospitalEvent[] {
  const { train, validation, test, notes } = model;
  const held = `${validation.length} for validation, ${test.length} for testing`;
  const few = fewCasesIn(model, model.labels);
  const cases = few && `The test set has too few “${few.label}” rows (${few.count}) to measure sensitivity reliably.`;
  const privacy = validates ? null : effectivePrivacy(terms, job);
  const rows = validates ? `${test.length} for testing` : `${train.length} for training, ${held}`;
  const noise = privacy && describeHospitalPrivacy(privacy, isByPerson(train));
  return [`Rows: ${rows}.`, ...notes, cases, noise].flatMap((message) =>
    message === null ? [] : { kind: 'status', message },
  );
}
