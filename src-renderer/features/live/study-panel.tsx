// Fills the live view from a study. A hospital knows only its own connection, and the study office knows who is connected.

import { useEffect, type ReactElement, type ReactNode } from 'react';
import type { PadBookRecord, StudyView } from '../../../src-main/contract/index.ts';
import { sayConsent } from '../../../src-main/contract/patient-consent.ts';
import { hospitalNameOf, type StudyRoles } from '../../app/study-roles.ts';
import { useThrottled } from '../../app/use-throttled.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hospitalsOf } from '../studies/hospitals-tab.tsx';
import { useServerMessages } from '../trust/two-sides.tsx';
import { booksOfStudy, currentBook } from '../trust/pad-facts.ts';
import { pads, usePads } from '../trust/use-pads.ts';
import { LivePanel, type Lane } from './live-panel.tsx';
import { ownLink } from './study-lanes.ts';
import { useQuestionModel } from '../question/question-models.ts';

const padEveryMs = 2000;

/** Returns the study's current pad book, which is read again when there has been traffic. */
function usePadBook(study: StudyView | null): PadBookRecord | undefined {
  const id = study?.agreement?.padBook ?? null;
  const traffic = useThrottled(id && study?.bytesOut, padEveryMs, id ?? '');
  useEffect(() => {
    if (id !== null) void pads.check();
  }, [id, traffic]);
  const books = usePads((state) => state.books);
  return study && books ? currentBook(booksOfStudy(books, study)) : undefined;
}

type StudyPanelProps = { readonly roles: StudyRoles; readonly children: ReactNode };

export function StudyPanel({ roles, children }: StudyPanelProps): ReactElement | null {
  const { t, format, language } = useTexts();
  const { study, terms } = roles;
  const book = usePadBook(study);
  const verified = useServerMessages(study);
  const model = useQuestionModel(study && { from: 'study', id: study.id });
  if (terms === null) return null;
  const share = study?.progress.phase === 'finished' ? model?.consent : model?.consentNow;
  // The consent in a registered dataset is unknown while the stored data is locked.
  const patientConsent = model || study?.agreement?.fileName ? sayConsent(share, language) : undefined;
  // A hospital is not told what its partners are doing, so they are only named.
  const all = hospitalsOf(roles);
  const known = all.filter(({ hospital }) => roles.office !== null || hospital === study?.hospital);
  const unknown = all.filter((one) => !known.includes(one));
  const partners =
    unknown.length > 0
      ? t('live.partners', { names: format.list(unknown.map(({ hospital }) => hospitalNameOf(roles, hospital))) })
      : '';
  const lanes = known.map(({ hospital: id, state }): Lane => {
    const name = hospitalNameOf(roles, id);
    if (id === study?.hospital)
      return { id, name, activity: t('studies.hospitals.own'), patientConsent, ...ownLink(study, book, Date.now()) };
    return { id, name, activity: state ? t(`office.hospitals.states.${state}`) : '', isOpen: state === 'connected' };
  });
  const unverified = { look: 'absent', name: t('common.server'), detail: '', more: '' } as const;
  return (
    <LivePanel
      lanes={lanes.toSorted((a, b) => Number(b.id === study?.hospital) - Number(a.id === study?.hospital))}
      server={study?.progress.proof && study.progress.refusal === null ? verified : unverified}
      foot={`${t(`live.channel.${terms.flower ? 'flower' : terms.channel}`)} ${partners} ${t('live.ownOnly')}`}
    >
      {children}
    </LivePanel>
  );
}
