// Turns the results that a study of any release left at its office or at a hospital into today's form.

import { canChooseDecoding } from '../common/options/decoding.ts';
import { withPositiveLabel } from '../common/schemas/results/case-figures.ts';
import { mainCount, type Figures } from '../common/schemas/study/counts.ts';
import type { OfficeView } from '../common/schemas/study/office.ts';
import { countForLabel } from '../common/schemas/study/positive-label.ts';
import type { StudyProgress } from '../common/schemas/study/study-record.ts';

/** Up to release 0.3.0, each set of counts could have another positive label. All are restated for that of the main result. */
export function migrateOfficeResults(view: OfficeView): OfficeView {
  if (view.counts === undefined) return view;
  const main = mainCount(view.counts);
  const label = (main?.pooled ?? main?.byHospital[0]?.pooled)?.model.finding?.label;
  return { ...view, counts: view.counts.map((count) => countForLabel(count, label)) };
}

/** Does the same at a hospital, whose results are restated for the positive label of its own test. */
export function migrateHospitalResults(progress: StudyProgress): StudyProgress {
  const { test, counts, compared } = progress;
  const positive = test?.finding?.label;
  return {
    ...progress,
    counts: counts.map((count) => countForLabel(count, positive)),
    compared: compared && { ...compared, alone: withPositiveLabel(compared.alone, positive) },
  };
}

/**
 * Returns true if each hospital chose the decoding, as in release 0.5.0, whose terms did not state it. That release was the first to count
 * trivial responses, and the ones before it decoded plainly.
 */
export function wasDecodedByHospital(
  model: Parameters<typeof canChooseDecoding>[0],
  counted: readonly Figures[],
): boolean {
  const isUnstated = model.decoding === undefined && canChooseDecoding(model);
  return isUnstated && counted.some(({ trivialResponses }) => trivialResponses !== undefined);
}
