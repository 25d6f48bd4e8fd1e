// The live view of a study: its status, diagram, results and rounds, with the study office's cards if this computer is the office.

import { useDeferredValue, type ReactElement } from 'react';
import type { StudyRoles } from '../../app/study-roles.ts';
import { StudyPanel } from '../live/study-panel.tsx';
import { OfficeFiles, OfficeServer } from '../office/office-files.tsx';
import { awaitsComparison, finishedAtMs } from '../study-page/next-steps.ts';
import { RoundsCard } from '../study-page/rounds-card.tsx';
import { RoundsChart } from '../study-page/rounds-chart.tsx';
import { StagesCard } from '../study-page/stages-card.tsx';
import { StatusCard } from '../study-page/status-card.tsx';
import { StudyResults } from '../study-page/study-results.tsx';
import { HospitalWarnings } from './contributor-notes.tsx';
import { DataWarnings } from './data-warnings.tsx';
import { MembersCard } from './members-card.tsx';
import { StatesLine } from './states-line.tsx';
import { measureOfStudy } from './study-numbers.ts';
import { Disclosure } from '../../components/disclosure.tsx';
import { pendingCount } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function StudyLive({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t } = useTexts();
  const { office } = roles;
  const study = roles.study?.agreement ? roles.study : null;
  const view = office?.view ?? null;
  // The status is updated first. React renders the memoised rounds afterwards, in interruptible slices.
  const deferred = useDeferredValue(study);
  const trainer = deferred?.validates ? null : deferred;
  const rounds = trainer?.progress.rounds;
  const panel = (
    <StudyPanel roles={roles}>
      {trainer && rounds && (
        <RoundsChart id={trainer.id} terms={trainer.terms} rounds={rounds} test={trainer.progress.test} />
      )}
    </StudyPanel>
  );
  // Results come first, and so do the files that a study office has to hand out.
  const isPanelFirst = study !== null && finishedAtMs(roles) === null;
  const isOver = office
    ? office.state === 'over' && pendingCount(view?.counts) === undefined
    : study?.state === 'finished';
  const details = (
    <>
      {isPanelFirst && panel}
      <StudyResults roles={roles} />
      {office && <OfficeFiles record={office} />}
      {!isPanelFirst && panel}
      <StagesCard roles={roles} />
      <RoundsCard
        names={office?.names}
        recorded={rounds}
        reported={view?.completed}
        measure={trainer === null ? 'loss' : measureOfStudy(trainer)}
      />
      {office && <OfficeServer record={office} />}
    </>
  );
  return (
    <div className="page">
      <StatusCard roles={roles} />
      {study && awaitsComparison(study) && <MembersCard study={study} />}
      {study && <HospitalWarnings study={study} />}
      {study && <DataWarnings study={study} />}
      {study?.state !== 'running' || study.progress.states === null ? null : (
        <StatesLine
          doing={study.progress.phase === 'sending-states' ? 'send' : 'compute'}
          states={study.progress.states}
        />
      )}
      {isOver ? <Disclosure title={t('common.details')}>{details}</Disclosure> : details}
    </div>
  );
}
