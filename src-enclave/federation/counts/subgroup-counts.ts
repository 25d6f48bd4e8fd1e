// The sums behind a binary classifier's results in the subgroups that a study's terms list. Each hospital applies the small-count rule before
// it sends them, because it may be the only one that has a subgroup.

import { caseFigures, withPositiveLabel } from '../../common/schemas/results/case-figures.ts';
import { withoutSmallGroups } from '../../common/schemas/results/small-counts.ts';
import { isSmallCount, subgroupOf, type Subgroups } from '../../common/schemas/study/count-terms.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import { classOf, type Targeted } from '../../ml/model/objectives/objective.ts';
import { byGroup, type ScoredPrediction } from '../../ml/tasks/single-label/slice-metrics.ts';
import { rowsByPatient, type OfPerson } from '../../ml/training/evaluation/clustering.ts';
import { isRightFor, type Prediction } from '../../ml/training/evaluation/evaluation.ts';

/** The second label counts as positive. */
const countNames = ['cases', 'others', 'found', 'falseAlarms'] as const;
type Counts = Readonly<Record<(typeof countNames)[number], number>>;

/** The rows behind each proportion. A hospital sends their number times its design effect, so the totals give the mean design effect. */
const denominators = ({ cases, others, found, falseAlarms }: Counts) => ({
  sensitivity: cases,
  specificity: others,
  ppv: found + falseAlarms,
  npv: cases + others - found - falseAlarms,
  accuracy: cases + others,
});
const proportions = ['sensitivity', 'specificity', 'ppv', 'npv', 'accuracy'] as const;
const perGroup = countNames.length + proportions.length;

export const subgroupCountsLength = (subgroups: Subgroups): number => perGroup * subgroups.length;

type GroupedRow = Targeted & OfPerson & { readonly group?: string | undefined };

/** Returns true if the positive or the negative rows belong to only a few patients. A row without a patient ID counts as one patient. */
const hasFewPatients = (answers: readonly ScoredPrediction[]): boolean =>
  [0, 1].some((label) => isSmallCount(rowsByPatient(answers.filter(({ truth }) => truth === label)).length));

export function subgroupCounts(
  subgroups: Subgroups,
  texts: readonly GroupedRow[],
  said: readonly Prediction[],
): number[] {
  const answers = texts.map((text, row) => ({
    person: text.person,
    group: subgroupOf(subgroups, text.group),
    truth: classOf(text),
    isRight: isRightFor(text, said[row]),
  }));
  const positive = { label: '', index: 1 };
  const groups = (byGroup(answers, positive).groups ?? [])
    .filter(({ group }) => !hasFewPatients(answers.filter((answer) => answer.group === group)))
    .toSorted((a, b) => b.examples - a.examples);
  // The counts of the rows that are left out follow from the whole test set, so the rule applies to them too.
  const rest = () => answers.filter((answer) => groups.every(({ group }) => group !== answer.group));
  while (groups.length > 0 && hasFewPatients(rest())) groups.pop();
  return subgroups.flatMap(([name]) => {
    const { finding, designEffect } = groups.find(({ group }) => group === name) ?? {};
    if (finding === undefined) return Array.from({ length: perGroup }, () => 0);
    const [rows, effects] = [denominators(finding), { ...finding.designEffects, accuracy: designEffect }];
    return [
      ...countNames.map((count) => finding[count]),
      ...proportions.map((one) => Math.round(rows[one] * (effects[one] ?? 1))),
    ];
  });
}

/** Adds the subgroups' results to the pooled figures, for the same positive label. */
export function withSubgroups(figures: Figures, subgroups: Subgroups, totals: readonly number[]): Figures {
  const label = figures.byLabel?.[1]?.label ?? '';
  const groups = subgroups.flatMap(([group = ''], place) => {
    const [cases = 0, others = 0, found = 0, falseAlarms = 0, ...inflated] = totals.slice(place * perGroup);
    if (cases + others === 0) return [];
    const counts = { cases, others, found, falseAlarms };
    const rows = denominators(counts);
    const [sensitivity = 1, specificity = 1, ppv = 1, npv = 1, designEffect = 1] = proportions.map((one, at) =>
      Math.max(1, (inflated[at] ?? 0) / Math.max(1, rows[one])),
    );
    const finding = caseFigures({ label, ...counts, designEffects: { sensitivity, specificity, ppv, npv } });
    const own = { group, examples: rows.accuracy, right: found + others - falseAlarms, designEffect, finding };
    return withPositiveLabel(own, figures.finding?.label);
  });
  return withoutSmallGroups({ ...figures, groups });
}
