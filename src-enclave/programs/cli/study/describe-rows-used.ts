// Describes for the terminal how a study used a hospital's rows.

import type { HospitalEvent } from '../../../common/schemas/study/hospital-events.ts';
import { isLinearRound, passesIn, type RowsUsed } from '../../../common/schemas/study/rows-used.ts';
import { ownParts } from '../../../common/i18n/stage-messages.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';

const describePasses = (passes: number): string =>
  `${Number(passes.toFixed(1))} ${passes.toFixed(1) === '1.0' ? 'epoch' : 'epochs'}`;

/** Describes what a hospital sent in a round of synchronous training, given its events so far. */
export function describeSentSteps(terms: StudyTerms, events: readonly HospitalEvent[], round: number): string {
  // The round of the linear stage has steps only if that stage was abandoned.
  if (isLinearRound(terms, round) && !events.some((event) => event.kind === 'step' && event.round === round))
    return `Round ${round}: sent sums for the linear stage.`;
  const passes = passesIn(events, round);
  return `Round ${round}: sent gradients${passes === null ? '' : ` (${describePasses(passes)})`}.`;
}

/** @param completed The number of rounds that the study completed. */
export function describeRowsUsed(
  terms: StudyTerms,
  { rounds, passes, participation, isUnconfirmed }: RowsUsed,
  completed: number,
): string {
  const used = `This hospital's data was used in ${isUnconfirmed ? 'at most ' : ''}${rounds.length} of ${completed} rounds`;
  // The linear stage (fitting a linear model before any fine-tuning) has no epochs. If it was abandoned, the gradient steps that replace it
  // count as epochs of the same round.
  const isLinearOnly = passes === 0 && rounds.length === 1 && rounds.every((round) => isLinearRound(terms, round));
  const detail = isLinearOnly ? ' (linear stage only)' : passes === null ? '' : ` (${describePasses(passes)})`;
  const hasSums = participation?.stages.some(({ stage }) => stage !== 'rounds');
  const sums =
    participation && hasSums ? ` It was in ${renderMessage(ownParts(participation, 'en'), 'en', 'list')}.` : '';
  return `${used}${detail}.${sums}`;
}
