// A study's status line at a hospital. It is the only part of the page that re-renders every second.

import type { ReactElement, ReactNode } from 'react';
import {
  accountMessages,
  sayCountStatus,
  sayEnding,
  sayOwnRows,
  withHospitalNames,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { StatusLine, type StatusTone } from '../../components/status-line.tsx';
import { useNow } from '../../app/use-now.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useStatusMessages } from '../home/status-messages.ts';
import { hospitalAccount } from '../study-page/next-steps.ts';
import { shortageWords } from './contributor-notes.tsx';
import { studyStatus } from './study-status.ts';

type StatusWords = { readonly tone: StatusTone; readonly firstLine: string; readonly secondLine?: string | undefined };

const linesOf = (tone: StatusTone, [firstLine = '', ...rest]: readonly string[]): StatusWords => ({
  tone,
  firstLine,
  secondLine: rest.join(' ') || undefined,
});

/** Returns the status of a study at this hospital in the user's language. */
export function useStudyStatusMessages(study: StudyView, nowMs: number): StatusWords {
  const { t, format, language } = useTexts();
  const words = useStatusMessages('studies.status');
  const account = hospitalAccount(study, nowMs);
  const { cause, state } = account;
  const ending = sayEnding(account, language);
  if (state === 'cancelled') return linesOf('idle', ending);
  const { tone, lead, first, second } = studyStatus(study, account, nowMs);
  const usual = [lead === undefined ? words(first) : `${words(lead)} ${words(first)}`, ...second.map(words)];
  switch (cause.kind) {
    case 'elsewhere':
      return linesOf('idle', [t('unattended.elsewhere.runs'), t('unattended.elsewhere.next')]);
    case 'outside-hours': {
      const time = format.dateTime(study.progress.link.retryAtMs ?? nowMs);
      return linesOf('paused', [t('unattended.hours.outside'), t('unattended.hours.resumes', { time })]);
    }
    case 'pad-wanted': {
      const remedy = t(`joining.padLack.${cause.pad.kind}`, { size: format.count(cause.pad.neededBytes / 1e6) });
      return linesOf('paused', [t('joining.padWanted'), remedy]);
    }
    case 'members-code':
      return linesOf('paused', [t('studies.members.waits')]);
    case 'members-awaited': {
      const names = format.list([...withHospitalNames(account, cause).hospitals]);
      return linesOf('serverSilent', [t('studies.members.awaits', { names }), t('studies.members.awaitsNext')]);
    }
    case 'office-pause':
      return linesOf('paused', [accountMessages[language].paused, accountMessages[language].pausedNext]);
    case 'too-few':
      return shortageWords(withHospitalNames(account, cause.shortage), language);
    case 'count':
      return linesOf('onTime', [sayCountStatus(withHospitalNames(account, cause.count), language), ...ending]);
    case 'awaits-model':
      return linesOf('onTime', [t('office.validatorWaits')]);
    case 'testing':
      return linesOf('onTime', [t('counts.testing'), ...ending]);
    case 'left':
      return linesOf(tone, [...usual, ...(study.validates ? [] : sayOwnRows(account, language)), ...ending]);
    case 'ended':
      return linesOf(tone, study.validates ? [t('counts.validated'), ...ending] : [...ending, ...usual]);
    default:
      return linesOf(tone, usual);
  }
}

export function StudyStatusLine({
  study,
  action,
}: {
  readonly study: StudyView;
  readonly action?: ReactNode;
}): ReactElement {
  return <StatusLine {...useStudyStatusMessages(study, useNow())} action={action} />;
}
