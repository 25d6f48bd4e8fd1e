// Tells which release created a study. Terms are signed and hashed, so they are never rewritten. Before they recorded their release, only
// their fields tell it.

import type { StudyTerms } from '../common/schemas/study/stored-terms.ts';
import { supports } from '../common/schemas/tasks/index.ts';

/** A simulation stores terms too, but it is a run on one computer, and no hospital has approved them. */
const isOfSimulation = ({ id, isSimulated }: StudyTerms): boolean => isSimulated && id === 'simulation';

/**
 * Returns true for a study that a release before 0.5.0 created, and that today's code would not carry out as its hospitals approved it.
 * Terms that release 0.5.0 would have written in the same way are not retired.
 */
export function hasRetiredTerms(terms: StudyTerms): boolean {
  const { release, recipe, steps, linear, counts, channel, waitsForPads } = terms;
  if (release !== undefined || isOfSimulation(terms)) return false;
  if (channel === 'pad' && !waitsForPads) return true;
  if (counts?.given) return !counts.countsUnits;
  if (recipe.tuningPolicy === undefined) return !steps?.linear?.readsStatements;
  if (!supports(recipe.task, 'head-first')) return recipe.tuningPolicy === 3;
  return (steps ?? linear) !== undefined && !recipe.isCompressed;
}
