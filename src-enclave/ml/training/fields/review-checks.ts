// The checks of the rule for review (./review.ts), and the layout of the two sums from which ./profile.ts fits it.

import type { Doubt } from '../../../common/schemas/tasks/fields/form.ts';
import { sizeBins } from './sizes.ts';

/** The checks with their reasons. Models store a bit for each, so the order must not change. */
export const checks = [
  ['unit', 'unit'],
  ['size', 'size'],
  ['adjoining', 'partial'],
  ['rivalInSentence', 'rival'],
  ['rivalInLetter', 'rival'],
  ['unnamed', 'context'],
  ['modifier', 'context'],
  ['clause', 'context'],
  ['sentence', 'context'],
  ['otherSentences', 'context'],
  ['mentionWithDigits', 'unread'],
  ['mention', 'unread'],
  ['fittingNumber', 'unread'],
] as const satisfies readonly (readonly [string, Doubt])[];
export type Check = (typeof checks)[number][0];

/** A trait is `familiar` if enough people have it beside the field's value, and `naming` if it also seldom occurs elsewhere. */
export const familiarity = { familiar: 1, naming: 2 } as const;

/** For each field, the sum `traits` counts people by term in the value's sentence, in its clause and anywhere, and then by size. */
export const traitCells = (terms: number): number => 3 * terms + sizeBins;
/** For each field and check, the sum `checks` counts the people who were checked, and those who failed. */
export const checkCells = 2 * checks.length;
