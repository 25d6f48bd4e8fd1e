// Words the parts of a study's account that the app, the terminal and the reports all show.

import type { Action, StudyAccount } from '../schemas/study/account/account-types.ts';
import { endingSentence } from '../schemas/study/standing.ts';
import { withHospitalNames } from './hospital-names.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf, renderMessage } from './sentence.ts';

export const accountMessages = messagesOf('account');

/** Says why the study ended early and what its result is. The list is empty if it has not ended, or has completed all its rounds. */
export function sayEnding(account: StudyAccount, language: ResultLanguage): readonly string[] {
  const { ending } = account;
  if (ending === null || ending.cause === 'completed') return [];
  return [`${renderMessage(endingSentence(withHospitalNames(account, ending)), language)}.`];
}

/** Tells a hospital how much of the shared model was trained on its rows. */
export function sayOwnRows({ model: { own, open } }: StudyAccount, language: ResultLanguage): readonly string[] {
  const say = accountMessages[language].rows;
  const parts = [
    ...(own?.isInLinearStage ? [say.linear] : []),
    ...(own?.steps ? [say.steps({ count: own.steps })] : []),
    ...(own?.rounds ? [say.rounds({ count: own.rounds })] : []),
  ];
  const used = parts.length > 0 ? [say.used({ parts })] : [];
  if (open === null) return used.length > 0 ? used : [say.none];
  const { round, isCertain } = open;
  if (open.steps === 0) return [...used, (isCertain ? say.open : say.possible)({ round })];
  return [...used, (isCertain ? say.openSteps : say.possibleSteps)({ round, steps: say.steps({ count: open.steps }) })];
}

/** Says what an action that cannot be undone would do to the study. */
export function sayEffect(action: Action | undefined, language: ResultLanguage): readonly string[] {
  const say = accountMessages[language];
  if (action?.kind === 'leave') return action.prevents === null ? [] : [say.leaving[action.prevents]];
  if (action?.kind !== 'end') return [];
  return [typeof action.result === 'number' ? say.ending.round({ round: action.result }) : say.ending[action.result]];
}
