// Learning-rate schedules, which give a factor of the peak rate for each step, counted from 0. The linear schedule is transformers'
// get_linear_schedule_with_warmup: it rises from 0 to 1, then falls to 0 at the end of the last step.

import { expectFraction, expectPositiveInteger } from '../../../common/base/expect.ts';

export type Schedule =
  | { readonly kind: 'constant' }
  | { readonly kind: 'linear'; readonly totalSteps: number; readonly warmupSteps: number };

/** Returns a linear schedule over `totalSteps`, whose first `warmupFraction` (rounded up) is the warm-up. */
export function linearSchedule(totalSteps: number, warmupFraction: number): Schedule {
  expectPositiveInteger(totalSteps, 'totalSteps');
  expectFraction(warmupFraction, 'warmupFraction');
  return { kind: 'linear', totalSteps, warmupSteps: Math.ceil(totalSteps * warmupFraction) };
}

/** Returns the factor, from 0 to 1, for a step, which may be fractional. With a warm-up, step 0 has the factor 0. */
export function scheduleFactor(schedule: Schedule, step: number): number {
  if (!(step >= 0)) throw new RangeError(`step must be at least 0, got ${step}`);
  if (schedule.kind === 'constant') return 1;
  const { totalSteps, warmupSteps } = schedule;
  if (step < warmupSteps) return step / warmupSteps;
  return Math.max(0, (totalSteps - step) / Math.max(1, totalSteps - warmupSteps));
}
