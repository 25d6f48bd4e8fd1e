// Reads `cloister join --hours`, and says what the hours mean for the study.

import { Failure } from '../../../common/base/failure.ts';
import { choicesOfHospital } from '../../../common/options/combinations/choices.ts';
import { expectCombination } from '../../../common/options/combinations/refusals.ts';
import type { InvitationBody, StudyTerms } from '../../../common/schemas/study/study.ts';
import { hoursConsequences, localHours, type TrainingHours } from '../../../common/schemas/study/training-hours.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';

/** Returns an empty object if the flag is absent. @throws Failure option-invalid. */
export function hoursFlag(given: GivenFlags, terms: StudyTerms): { readonly hours?: TrainingHours | undefined } {
  const text = optionalText(given, 'hours');
  if (text === null) return {};
  if (text === 'always') return { hours: undefined };
  expectCombination(choicesOfHospital(terms, { hours: true }));
  const [, from = '', until = '', weekends] = /^([\d: ]+)[-–]([\d: ]+)(, ?weekends)?$/.exec(text) ?? [];
  const hours = localHours(from, until, weekends !== undefined);
  if (hours !== null) return { hours };
  throw new Failure(
    'option-invalid',
    '--hours must be two different times, such as 19:00-07:00 or 19:00-07:00,weekends, or the word always.',
  );
}

export function describeHours(hours: TrainingHours, { terms, validates }: InvitationBody): string {
  const { from, until, hasWeekends, timeZone } = hours;
  const when = `${from} to ${until}${hasWeekends ? ', and all day at weekends' : ''} (${timeZone})`;
  return `Training hours: ${when}. ${renderMessage(hoursConsequences(hours, terms, validates))}.`;
}
