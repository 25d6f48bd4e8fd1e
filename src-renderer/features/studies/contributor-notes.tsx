// Warnings about the hospitals that contribute to a study's sums: that there are too few of them, that this one is too small or late, or
// that its own ε does not cover the counts. The sentences are the same as on the command line.

import type { ReactElement, ReactNode } from 'react';
import {
  countsOutsideOwnEpsilon,
  hospitalWarnings,
  renderMessage,
  ownLatenessSentence,
  shortageSentences,
  type Shortage,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function shortageWords(shortage: Shortage, language: Parameters<typeof renderMessage>[1]) {
  const [problem, remedy] = shortageSentences(shortage);
  const [firstLine, secondLine] = [`${renderMessage(problem, language)}.`, `${renderMessage(remedy, language)}.`];
  return { tone: 'serverSilent', firstLine, secondLine } as const;
}

export function OwnEpsilonNote({ terms }: Pick<StudyView, 'terms'>): ReactElement | null {
  const { language } = useTexts();
  const caution = countsOutsideOwnEpsilon(terms);
  return caution ? <Note tone="caution">{`${renderMessage(caution, language)}.`}</Note> : null;
}

/** Shows this hospital's warnings, from the moment it has agreed until its part in the study ends. */
export function HospitalWarnings({ study }: { readonly study: StudyView }): ReactNode {
  const { language } = useTexts();
  const { terms, agreement, state } = study;
  if (agreement === null || state === 'finished' || state === 'cancelled' || state === 'left') return null;
  const { late } = study.progress;
  return (
    <>
      {late && (
        <Note
          tone={late.state === 'back' ? 'info' : 'caution'}
        >{`${renderMessage(ownLatenessSentence(late), language)}.`}</Note>
      )}
      {hospitalWarnings(terms, { ...study, ...agreement, hasOwnEpsilon: agreement.epsilon !== null }).map(
        ({ says }) => (
          <Note tone="caution" key={says.code}>{`${renderMessage(says, language)}.`}</Note>
        ),
      )}
    </>
  );
}
