// A study with two labels has one positive label: that of its published model's decision rule, or else the one that follows from its
// terms. It never depends on a test set, because sensitivity and specificity would then change places between hospitals.

import { withPositiveLabel } from '../results/case-figures.ts';
import { affirmativeLabel } from '../results/decision.ts';
import { otherContenders, type CountView, type Figures, type Pooled } from './counts.ts';

const negativeWords =
  /^(?:(?:0|0\.0|n|no|none|false|neg|negative?|absent|others?|normal|healthy|control|nein|falsch|keine?|andere|sonstige)$|(?:no|not|non|without|keine?|nicht|ohne)[\s_-])/i;

/** Returns the index of the positive label by the two names alone: the one that means yes, the opposite of one that means no, or the second. */
export function positiveByName(labels: readonly string[]): 0 | 1 {
  const [isFirstNo, isSecondNo] = labels.map((label) => negativeWords.test(label.trim()));
  return affirmativeLabel(labels) ?? (isSecondNo === true && isFirstNo === false ? 0 : 1);
}

function figuresFor(figures: Figures, label: string): Figures {
  if (figures.finding === undefined || figures.finding.label === label) return figures;
  const calibration = figures.calibration
    ?.map(({ rows, predicted, observed }) => ({ rows, predicted: 1 - predicted, observed: 1 - observed }))
    .toReversed();
  const groups = figures.groups?.map((group) => withPositiveLabel(group, label));
  return { ...withPositiveLabel(figures, label), ...(calibration && { calibration }), ...(groups && { groups }) };
}

function pooledFor(pooled: Pooled, label: string): Pooled {
  const others = otherContenders.flatMap((name) =>
    pooled[name] ? [[name, figuresFor(pooled[name], label)] as const] : [],
  );
  return { model: figuresFor(pooled.model, label), ...Object.fromEntries(others) };
}

/** States the pooled results and those of each hospital for one positive label. Other tasks have none, and stay unchanged. */
export function countForLabel(count: CountView, label: string | undefined): CountView {
  if (label === undefined) return count;
  return {
    ...count,
    ...(count.pooled && { pooled: pooledFor(count.pooled, label) }),
    byHospital: count.byHospital.map(({ hospital, pooled }) => ({ hospital, pooled: pooledFor(pooled, label) })),
  };
}
