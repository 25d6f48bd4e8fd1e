// Detects a learning rate that is too high from the training loss alone, for the tasks whose labels are not counted. The functions are
// pure and their state is small, so a resumed run makes the same decisions.

import { z } from 'zod';
import { policyOf, tuningConstants, type RecordedPolicy } from '../../common/options/tuning-policy.ts';
import type { AdapterKind } from '../../common/schemas/results/run-events.ts';
import { type Task, specOf } from '../../common/schemas/tasks/index.ts';

const { interval, rise, plateau } = tuningConstants.divergence;

/** A healthy generative model's loss falls slowly, and that of a head by itself soon stops, so a plateau is a sign only for entities. */
export type DivergenceCheck = 'rise' | 'rise-or-plateau';

/** Returns undefined under differential privacy, which does not cover the loss, and for work that began without this check. */
export function divergenceCheckOf(
  recipe: RecordedPolicy & {
    readonly task: Task;
    readonly adapter?: AdapterKind | undefined;
    readonly privacy?: unknown;
  },
): DivergenceCheck | undefined {
  if (!policyOf(recipe).detectsDivergence || recipe.privacy) return undefined;
  return specOf(recipe.task).defaults.canPlateau && recipe.adapter !== 'head' ? 'rise-or-plateau' : 'rise';
}

export const lossTrendSchema = z.object({
  /** The number of steps in the current interval, and the sum of their losses. */
  steps: z.int().nonnegative(),
  sum: z.number(),
  /** The mean losses of the first intervals. */
  first: z.array(z.number()),
  /** The lowest mean loss of any interval, or null before the first has ended. */
  lowest: z.number().nullable(),
});
export type LossTrend = z.infer<typeof lossTrendSchema>;

const plateauIntervals = 6;

/** True if a new head has learned how common each tag is, and nothing in the hundred steps since. */
function isPlateau([initial = 0, second = 0, third = 0, , fifth = 0, sixth = 0]: readonly number[]): boolean {
  const [early, late] = [(second + third) / 2, (fifth + sixth) / 2];
  return initial > plateau.initialRatio * early && late > Math.max(plateau.ratio * early, plateau.minLoss);
}

/** After a rise, the model of an earlier round is worth keeping. After a plateau, nothing since the initial adapter is. */
export type DivergenceSign = 'rise' | 'plateau';

/** Adds the loss of a step to the trend. Returns the sign instead, if that completes an interval in which training has diverged. */
export function withLoss(
  trend: LossTrend | undefined,
  loss: number,
  check: DivergenceCheck,
): LossTrend | DivergenceSign {
  const { steps = 0, sum = 0, first = [], lowest = null } = trend ?? {};
  if (steps + 1 < interval) return { steps: steps + 1, sum: sum + loss, first, lowest };
  const mean = (sum + loss) / interval;
  if (lowest !== null && mean > rise.times * lowest + rise.more) return 'rise';
  const means = [...first, mean];
  if (check === 'rise-or-plateau' && means.length === plateauIntervals && isPlateau(means)) return 'plateau';
  return { steps: 0, sum: 0, first: means.slice(0, plateauIntervals), lowest: Math.min(mean, lowest ?? mean) };
}
