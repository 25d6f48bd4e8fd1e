// A study's status line. It is the only part of the page that re-renders every second.

import type { ReactElement, ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { StatusLine } from '../../components/status-line.tsx';
import { useNow } from '../../app/use-now.ts';
import { useStatusWords } from '../home/status-words.ts';
import { ShortageLine } from './contributor-notes.tsx';
import { studyStatus } from './study-status.ts';
import { useCountStatus } from '../counts/study-count-words.ts';

export function StudyStatusLine({
  study,
  action,
}: {
  readonly study: StudyView;
  readonly action?: ReactNode;
}): ReactElement {
  const words = useStatusWords('studies.status');
  const { tone, lead, first, second } = studyStatus(study, useNow());
  const counting = useCountStatus(study);
  if (counting !== null)
    return <StatusLine tone={study.state === 'finished' ? tone : 'onTime'} firstLine={counting} action={action} />;
  const shortage =
    study.state === 'running' && study.progress.link.state === 'open' && study.progress.waiting?.shortage;
  if (shortage) return <ShortageLine shortage={shortage} action={action} />;
  return (
    <StatusLine
      tone={tone}
      firstLine={lead === undefined ? words(first) : `${words(lead)} ${words(first)}`}
      secondLine={second.map((sentence) => words(sentence)).join(' ') || undefined}
      action={action}
    />
  );
}
