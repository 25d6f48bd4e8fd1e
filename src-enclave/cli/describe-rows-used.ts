// Describes for the terminal how a study used a hospital's rows.

import { isLinearRound, type RowsUsed } from '../protocol/study/rows-used.ts';

export const describePasses = (passes: number): string =>
  `${Number(passes.toFixed(1))} ${passes.toFixed(1) === '1.0' ? 'epoch' : 'epochs'}`;

/** @param completed The number of rounds that the study completed. */
export function describeRowsUsed(
  terms: Parameters<typeof isLinearRound>[0],
  { rounds, passes }: RowsUsed,
  completed: number,
): string {
  const used = `This hospital's data was used in ${rounds.length} of ${completed} rounds`;
  // The linear stage has no epochs. If it was abandoned, the steps that replace it count as epochs of the same round.
  if (passes === 0 && rounds.length === 1 && rounds.every((round) => isLinearRound(terms, round)))
    return `${used} (linear stage only).`;
  return passes === null ? `${used}.` : `${used} (${describePasses(passes)}).`;
}
