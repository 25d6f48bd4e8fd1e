// Maps each kind of target to its training objective.

import { nextToken } from './next-token.ts';
import type { Loss, Objective, Target, Targeted, TextObjective } from './objective.ts';
import { oneClass } from './one-class.ts';
import { labelSet } from './label-set.ts';
import { taggedTokens } from './token-tags.ts';

export const objectives = {
  class: oneClass,
  labels: labelSet,
  tokens: taggedTokens,
  completion: nextToken,
} satisfies Record<Target['kind'], Objective>;

/** Returns the objective for a target with one row of logits per text. @throws TypeError for any other target. */
function textObjectiveOf({ target }: Targeted): TextObjective {
  const objective = objectives[target.kind];
  if ('lossOf' in objective) return objective;
  throw new TypeError(`a ${target.kind} target has no loss for a single row of logits`);
}

export const textLoss = (logits: Float64Array, text: Targeted): Loss => textObjectiveOf(text).lossOf(logits, text);
