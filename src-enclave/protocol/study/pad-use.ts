// How much of a pad book a study takes in each direction.

import type { StudyTerms } from './study.ts';

export type PadUse = { readonly bytes: number; readonly each: 'round' | 'step' };

/** What goes with the values: the message with the names of its tensors, and the keys of its tags. */
const besideValues = (terms: Pick<StudyTerms, 'adapterBytes'>): number => 1000 + Math.ceil(terms.adapterBytes / 50);

export const padUseOf = (terms: Pick<StudyTerms, 'adapterBytes' | 'steps'>): PadUse => ({
  bytes: terms.adapterBytes + besideValues(terms),
  each: terms.steps === undefined ? 'round' : 'step',
});
