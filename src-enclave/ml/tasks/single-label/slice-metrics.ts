// Computes metrics on subsets of the predictions: on those made with high confidence, and within each group of rows.

import { minCellSize } from '../../../common/schemas/datasets/small-cells.ts';
import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import { confidentThreshold } from '../../../common/schemas/results/confidence-intervals.ts';
import { caseFigures } from '../../../common/schemas/results/case-figures.ts';
import type { CaseFigures } from '../../../common/schemas/results/metrics.ts';
import { designEffectOf, rowsByPatient, type OfPerson } from '../../training/evaluation/clustering.ts';

export type ScoredPrediction = OfPerson & {
  readonly truth: number;
  readonly isRight: boolean;
  readonly group: string | undefined;
};

const maxGroups = 50;

export function confidentPredictions(
  answers: readonly (ScoredPrediction & { readonly sure: number })[],
): Pick<Metrics, 'sure'> {
  const sure = answers.filter((answer) => answer.sure >= confidentThreshold);
  if (sure.length === 0) return { sure: { examples: 0, right: 0, mean: 0 } };
  const mean = sure.reduce((sum, answer) => sum + answer.sure, 0) / sure.length;
  return { sure: { examples: sure.length, right: sure.filter(({ isRight }) => isRight).length, mean } };
}

const effectOf = (answers: readonly ScoredPrediction[]): number =>
  designEffectOf(answers, ({ isRight }) => Number(isRight));
const isClustered = (answers: readonly ScoredPrediction[]): boolean => rowsByPatient(answers).length < answers.length;

export const accuracyEffect = (answers: readonly ScoredPrediction[]): Pick<Metrics, 'designEffect'> =>
  isClustered(answers) ? { designEffect: effectOf(answers) } : {};

/** The positive label of a binary task, with its index. */
export type Positive = { readonly label: string; readonly index: number };

export function findingAmong(answers: readonly ScoredPrediction[], { label, index }: Positive): CaseFigures {
  const [cases = [], others = []] = [true, false].map((isCase) =>
    answers.filter(({ truth }) => (truth === index) === isCase),
  );
  const isFlagged = ({ truth, isRight }: ScoredPrediction): boolean => (truth === index) === isRight;
  const designEffects = isClustered(answers)
    ? {
        sensitivity: effectOf(cases),
        specificity: effectOf(others),
        ppv: effectOf(answers.filter(isFlagged)),
        npv: effectOf(answers.filter((one) => !isFlagged(one))),
      }
    : undefined;
  const [found, falseAlarms] = [cases.filter(isFlagged).length, others.filter(isFlagged).length];
  return caseFigures({ label, cases: cases.length, others: others.length, found, falseAlarms, designEffects });
}

/** Returns the results in each group. Small groups are omitted, because their counts could reveal information about individuals. */
export function byGroup(
  answers: readonly ScoredPrediction[],
  positive: Positive | null = null,
): Pick<Metrics, 'groups'> {
  const groups = Map.groupBy(
    answers.filter(({ group }) => group !== undefined),
    ({ group = '' }) => group,
  );
  if (groups.size === 0 || groups.size > maxGroups) return {};
  return {
    groups: [...groups]
      .filter(([, own]) => own.length >= minCellSize)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([group, own]) => ({
        group,
        examples: own.length,
        right: own.filter(({ isRight }) => isRight).length,
        ...accuracyEffect(own),
        ...(positive && { finding: findingAmong(own, positive) }),
      })),
  };
}
