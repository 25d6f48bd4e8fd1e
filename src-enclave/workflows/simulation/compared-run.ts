// What a simulation does differently as a part of a comparison of methods. It refuses any rows but the comparison's, so that scores of
// different rows are never paired. It tests every model on all test rows, and records the scores with its evaluations.

import { sha256OfJson } from '../../common/base/digest.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import type { ComparedScores } from '../../common/schemas/results/compared-scores.ts';
import { comparedMeasure, comparedScore } from '../../ml/training/evaluation/compared-score.ts';
import { localOnlyTestRows } from '../runs/evaluation/evaluated-rows.ts';
import type { EvaluatedRows } from '../runs/evaluation/run-evaluator.ts';
import type { PreparedRun } from '../runs/prepare/prepared-run.ts';
import type { RunContext } from '../runs/run-context.ts';

/** Identifies the data, the rows of it that are permitted, their split and the base model. */
export const comparisonBasis = ({ plan, splitSha256, plainFile }: PreparedRun): string =>
  sha256OfJson([
    plan.data.sha256,
    plan.data.masking?.version ?? null,
    splitSha256,
    plan.model.name,
    ...(plainFile?.withdrawnRows ?? []),
  ]);

/** Returns the options of a run in a comparison. It generates no responses, because generative models are compared by perplexity. */
export const inComparison = (options: SimulateOptions, basis: string): SimulateOptions => ({
  ...options,
  comparedOn: basis,
  answers: 0,
});

/** @throws Failure run-invalid if the rows are not the comparison's. `prepared` is then disposed of. */
export async function expectComparable(prepared: PreparedRun, { comparedOn }: SimulateOptions): Promise<void> {
  if (comparedOn === undefined || comparedOn === comparisonBasis(prepared)) return;
  await prepared.dispose();
  throw failureFor('run-invalid', 'comparedRowsChanged');
}

export const localOnlyLimit = ({ comparedOn }: SimulateOptions): number =>
  comparedOn === undefined ? localOnlyTestRows : Infinity;

/** Returns the key to add to the event of a test, or none outside a comparison. */
export function scoresForComparison(
  { prepared, seconds }: RunContext,
  { comparedOn }: SimulateOptions,
  { evaluation, discarded, ...predicted }: EvaluatedRows,
): { readonly scores?: ComparedScores } {
  if (comparedOn === undefined) return {};
  const { test } = prepared.texts;
  const tested = { ...evaluation, ...predicted };
  const measure = comparedMeasure(tested);
  const ofDiscarded = discarded && { discardedAdapter: comparedScore(discarded, test, measure) };
  return { scores: { measure, model: comparedScore(tested, test, measure), ...ofDiscarded, seconds } };
}
