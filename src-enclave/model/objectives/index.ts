// The objective of each kind of target.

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

/** Of a text that has one row of logits. @throws TypeError for any other. */
function textObjectiveOf({ target }: Targeted): TextObjective {
  const objective = objectives[target.kind];
  if ('lossOf' in objective) return objective;
  throw new TypeError(`a ${target.kind} has no loss of one row of logits`);
}

export const textLoss = (logits: Float64Array, text: Targeted): Loss => textObjectiveOf(text).lossOf(logits, text);
