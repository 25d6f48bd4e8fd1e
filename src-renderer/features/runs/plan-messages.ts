// Formats values from a run's plan for display.

import { areEpochsOpen, linearStageOf, type RunPlan, type RunSummary } from '../../../src-main/contract/index.ts';
import type { Format, Translate } from '../../i18n/use-texts.ts';

/** Translates a partition scheme such as `iid` or `dirichlet:0.5`. */
export function describePartition(partition: string, t: Translate, format: Format): string {
  const alpha = Number(/^dirichlet:(.+)$/.exec(partition)?.[1] ?? Number.NaN);
  if (Number.isFinite(alpha)) return t('runs.partition.dirichlet', { alpha: format.number(alpha) });
  return partition === 'iid' || partition === 'hospital' ? t(`runs.partition.${partition}`) : partition;
}

export function rowsOf({ data }: Pick<RunPlan, 'data'>): number {
  return data.train + data.validation + data.test;
}

/** Formats a learning rate, such as 0.002 or 0.00002, with at most two significant digits. */
export function describeRates(rate: number, format: Format): string {
  const second = Math.min(12, Math.max(0, 1 - Math.floor(Math.log10(rate))));
  const isOneEnough = second > 0 && Number(rate.toFixed(second - 1)) === Number(rate.toFixed(second));
  return format.number(rate, isOneEnough ? second - 1 : second);
}

/** Describes the epochs that ran if they are known, and otherwise the planned ones. */
export function describeEpochs(plan: RunPlan, { epochsRun }: RunSummary, t: Translate, format: Format): string {
  const count = epochsRun ?? plan.recipe.epochs;
  const values = { count, epochs: format.number(count) };
  const linear = linearStageOf(plan.recipe);
  if (epochsRun !== undefined) return t(linear ? 'runs.record.epochsRun' : 'runs.record.epochsInAll', values);
  if (areEpochsOpen(plan)) return t('runs.record.epochsOpen');
  return t(plan.federation === null ? 'runs.record.epochsAtMost' : 'runs.record.epochsPerRound', values);
}
