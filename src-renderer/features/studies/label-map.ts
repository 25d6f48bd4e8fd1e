// Matches this hospital's labels to a study's labels by spelling.

import { LabelSpelling } from '../../../src-main/contract/index.ts';

/** Splits the hospital's labels into those that match one of the study's by spelling and those that do not. */
export function sortLabels(
  own: readonly string[],
  ofStudy: readonly string[],
): { readonly matched: readonly string[]; readonly foreign: readonly string[] } {
  const spelling = new LabelSpelling(ofStudy);
  const isMatched = (label: string): boolean => ofStudy.includes(spelling.of(label));
  return { matched: own.filter(isMatched), foreign: own.filter((label) => !isMatched(label)) };
}
