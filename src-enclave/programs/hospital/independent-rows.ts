// Leaves out the test rows that share a patient or a text with the hospital's training rows.

import { usualAnswers } from '../../common/schemas/results/generation-metrics.ts';
import { noLeakedRows } from '../../data/rows/leakage/dataset-leakage.ts';
import { evenlySpread } from '../../ml/training/evaluation/evaluation.ts';
import type { HospitalModel } from './hospital-model.ts';
import { effectivePrivacy } from './hospital-site.ts';
import type { Opened } from './open-study-resources.ts';

/** Returns the same object if no row is flagged. */
export function withoutLeakedRows(model: HospitalModel): HospitalModel {
  const flags = [...model.leaked.flags];
  if (!flags.some(Boolean)) return model;
  const ofAnswers = evenlySpread(flags, usualAnswers);
  return {
    ...model,
    test: model.test.filter((_, row) => flags[row] === 0),
    toAnswer: model.toAnswer.filter((_, row) => ofAnswers[row] === 0),
    leaked: noLeakedRows,
  };
}

/**
 * Returns the hospital's model with the test rows that enter the study's results, and how many were left out. With differential privacy all
 * rows stay, because leaving one out would reveal that a training row resembles it.
 */
export function countedRows({ invitation: { terms, validates }, job, model }: Opened): {
  readonly model: HospitalModel;
  readonly leakedRows?: number;
} {
  if (!terms.counts?.countsUnits || validates || effectivePrivacy(terms, job) !== null) return { model };
  const independent = withoutLeakedRows(model);
  return { model: independent, leakedRows: model.test.length - independent.test.length };
}
