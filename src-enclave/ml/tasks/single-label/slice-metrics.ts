// Computes accuracy on subsets of the predictions: on those made with high confidence, and within each group of rows.

import { minCellSize } from '../../../common/schemas/datasets/small-cells.ts';
import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import { confidentThreshold } from '../../../common/schemas/results/confidence-intervals.ts';

export type ScoredPrediction = { readonly isRight: boolean; readonly sure: number; readonly group: string | undefined };

const maxGroups = 50;

export function confidentPredictions(answers: readonly ScoredPrediction[]): Pick<Metrics, 'sure'> {
  const sure = answers.filter((answer) => answer.sure >= confidentThreshold);
  if (sure.length === 0) return { sure: { examples: 0, right: 0, mean: 0 } };
  const mean = sure.reduce((sum, answer) => sum + answer.sure, 0) / sure.length;
  return { sure: { examples: sure.length, right: sure.filter(({ isRight }) => isRight).length, mean } };
}

/**
 * Counts the rows and the correct predictions in each group. Small groups are omitted, because their counts could reveal information about
 * individuals.
 */
export function byGroup(answers: readonly ScoredPrediction[]): Pick<Metrics, 'groups'> {
  const groups = new Map<string, { examples: number; right: number }>();
  for (const { group, isRight } of answers) {
    if (group === undefined) continue;
    const known = groups.get(group) ?? { examples: 0, right: 0 };
    known.examples += 1;
    known.right += isRight ? 1 : 0;
    groups.set(group, known);
  }
  if (groups.size === 0 || groups.size > maxGroups) return {};
  return {
    groups: [...groups]
      .filter(([, { examples }]) => examples >= minCellSize)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([group, counts]) => ({ group, ...counts })),
  };
}
