// Formats the progress, speed, remaining time and loss of a training setting. Both the plain output and the progress bars use it.

import { reportedLoss } from '../../../common/schemas/dp/dp-plan.ts';
import { formatCount, formatDuration, formatScore, formatWholePercent } from '../../../reports/format.ts';
import type { SettingProgress } from './run-progress.ts';

export function formatPercentDone(state: SettingProgress): string {
  return `${formatWholePercent(state.done / state.total)} (step ${formatCount(state.done)} of ${formatCount(state.total)})`;
}

export const describeLeft = (seconds: number): string =>
  `${formatDuration(Math.round(seconds)).replace('.0', '')} left`;

export function describeRate(state: SettingProgress): string {
  const parts = reportedLoss(state.loss) === null ? [] : [`loss ${formatScore(state.loss)}`];
  if (state.stepsPerSecond !== null) {
    const isSlow = state.stepsPerSecond < 1;
    parts.push(
      isSlow ? `${formatDuration(1 / state.stepsPerSecond)}/step` : `${state.stepsPerSecond.toFixed(1)} steps/s`,
    );
  }
  if (state.secondsLeft !== null) parts.push(describeLeft(state.secondsLeft));
  return parts.join(', ');
}
