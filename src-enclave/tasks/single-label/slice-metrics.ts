// Computes accuracy on subsets of the predictions: on those made with high confidence, and within each group of rows.

import { smallestCell } from '../../protocol/datasets/dataset.ts';
import type { Metrics } from '../../protocol/results/run-events.ts';
import { sureFrom } from '../../protocol/results/certainty.ts';

export type Answered = { readonly isRight: boolean; readonly sure: number; readonly group: string | undefined };

const mostGroups = 50;

export function sureAnswers(answers: readonly Answered[]): Pick<Metrics, 'sure'> {
  const sure = answers.filter((answer) => answer.sure >= sureFrom);
  if (sure.length === 0) return { sure: { examples: 0, right: 0, mean: 0 } };
  const mean = sure.reduce((sum, answer) => sum + answer.sure, 0) / sure.length;
  return { sure: { examples: sure.length, right: sure.filter(({ isRight }) => isRight).length, mean } };
}

/**
 * Returns the correct predictions of each group. Small groups are omitted, because their numbers could reveal information about
 * individuals.
 */
export function byGroup(answers: readonly Answered[]): Pick<Metrics, 'groups'> {
  const groups = new Map<string, { examples: number; right: number }>();
  for (const { group, isRight } of answers) {
    if (group === undefined) continue;
    const known = groups.get(group) ?? { examples: 0, right: 0 };
    known.examples += 1;
    known.right += isRight ? 1 : 0;
    groups.set(group, known);
  }
  if (groups.size === 0 || groups.size > mostGroups) return {};
  return {
    groups: [...groups]
      .filter(([, { examples }]) => examples >= smallestCell)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([group, counts]) => ({ group, ...counts })),
  };
}
