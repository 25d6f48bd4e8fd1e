// A study's status line. It is the only part of the page that re-renders every second.

import type { ReactElement, ReactNode } from 'react';
import {
  outsideHoursCode,
  padWantedCode,
  withHospitalNames,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { StatusLine, type StatusTone } from '../../components/status-line.tsx';
import { useNow } from '../../app/use-now.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useStatusMessages } from '../home/status-messages.ts';
import { awaitsComparison } from '../study-page/next-steps.ts';
import { ShortageLine } from './contributor-notes.tsx';
import { studyStatus } from './study-status.ts';
import { useCountStatus } from '../counts/study-count-messages.ts';

type StatusWords = { readonly tone: StatusTone; readonly firstLine: string; readonly secondLine?: string | undefined };

/** Returns the status of a study at this hospital in the user's language. */
export function useStudyStatusMessages(study: StudyView, nowMs: number): StatusWords {
  const { t, format } = useTexts();
  const words = useStatusMessages('studies.status');
  const { tone, lead, first, second } = studyStatus(study, nowMs);
  const counting = useCountStatus(study);
  const { failure, retryAtMs } = study.progress.link;
  if (study.state === 'paused' && study.isElsewhere)
    return { tone: 'idle', firstLine: t('unattended.elsewhere.runs'), secondLine: t('unattended.elsewhere.next') };
  if (study.state === 'running' && failure?.code === outsideHoursCode)
    return {
      tone: 'paused',
      firstLine: t('unattended.hours.outside'),
      secondLine: t('unattended.hours.resumes', { time: format.dateTime(retryAtMs ?? nowMs) }),
    };
  if (study.state === 'running' && failure?.code === padWantedCode)
    return { tone: 'paused', firstLine: t('joining.padWanted'), secondLine: t('joining.padWantedNext') };
  if (awaitsComparison(study)) return { tone: 'paused', firstLine: t('studies.members.waits') };
  if (counting !== null) return { tone: study.state === 'finished' ? tone : 'onTime', firstLine: counting };
  // A hospital that only validates takes no part in the rounds.
  if (study.validates && isConnected(study)) return { tone: 'onTime', firstLine: t('office.validatorWaits') };
  return {
    tone,
    firstLine: lead === undefined ? words(first) : `${words(lead)} ${words(first)}`,
    secondLine: second.map((sentence) => words(sentence)).join(' ') || undefined,
  };
}

const isConnected = ({ state, progress }: StudyView): boolean => state === 'running' && progress.link.state === 'open';

export function StudyStatusLine({
  study,
  action,
}: {
  readonly study: StudyView;
  readonly action?: ReactNode;
}): ReactElement {
  const words = useStudyStatusMessages(study, useNow());
  const shortage = useCountStatus(study) === null && isConnected(study) && study.progress.waiting?.shortage;
  return shortage && !awaitsComparison(study) ? (
    <ShortageLine shortage={withHospitalNames(study.terms, shortage)} action={action} />
  ) : (
    <StatusLine {...words} action={action} />
  );
}
