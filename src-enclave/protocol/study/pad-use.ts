// How much of a pad book a study takes in each direction.

import { isSecure } from '../wire/aggregation-rule.ts';
import type { StudyTerms } from './study.ts';

export type PadUse = { readonly bytes: number; readonly each: 'round' | 'step' };

/** What goes with the values: the message with the names of its tensors, and the keys of its tags. */
const besideValues = (terms: Pick<StudyTerms, 'adapterBytes'>): number => 1000 + Math.ceil(terms.adapterBytes / 50);

export function padUseOf(terms: Pick<StudyTerms, 'adapterBytes' | 'steps' | 'aggregation'>): PadUse {
  const each = terms.steps === undefined ? 'round' : 'step';
  // Steps travel as float16, but for a masked gradient.
  const isHalved = each === 'step' && !isSecure(terms.aggregation);
  return { bytes: Math.ceil(terms.adapterBytes / (isHalved ? 2 : 1)) + besideValues(terms), each };
}
