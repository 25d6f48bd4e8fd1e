// Estimates how many bytes of a pad book a study uses in each direction, per round or per step.

import { decodeTerms, type StudyTerms } from './study.ts';

export type PadUse = { readonly bytes: number; readonly each: 'round' | 'step' };

/** Returns the overhead on top of the tensor values: the message with its tensor names, and the keys of its authentication tags. */
const overheadBytes = (terms: Pick<StudyTerms, 'adapterBytes'>): number => 1000 + Math.ceil(terms.adapterBytes / 50);

export function padUseOf(terms: StudyTerms): PadUse {
  const { mode, isSecure } = decodeTerms(terms);
  const each = mode === 'steps' ? 'step' : 'round';
  // Steps are sent as float16, except for gradients under secure aggregation.
  const isHalved = each === 'step' && !isSecure;
  return { bytes: Math.ceil(terms.adapterBytes / (isHalved ? 2 : 1)) + overheadBytes(terms), each };
}
