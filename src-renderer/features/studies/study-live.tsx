// The live view of a study: its status, diagram, results and rounds, with the study office's cards if this computer is the office.
// Once the study is over, the page shows its results, its chart and how it was protected, and the rest moves under Details.

import { useDeferredValue, type ReactElement } from 'react';
import type { StudyRoles } from '../../app/study-roles.ts';
import { StudyPanel } from '../live/study-panel.tsx';
import { OfficeFiles, OfficeServer } from '../office/office-files.tsx';
import { awaitsMembers, finishedAtMs, leadingAccount } from '../study-page/next-steps.ts';
import { LossChart } from '../study-page/loss-chart.tsx';
import { ProtectionsCard } from '../study-page/protections-card.tsx';
import { RoundsCard } from '../study-page/rounds-card.tsx';
import { RoundsChart } from '../study-page/rounds-chart.tsx';
import { StagesCard } from '../study-page/stages-card.tsx';
import { StatusCard } from '../study-page/status-card.tsx';
import { FollowUps, StudyResults } from '../study-page/study-results.tsx';
import { usePads } from '../trust/use-pads.ts';
import { HospitalWarnings } from './contributor-notes.tsx';
import { DataWarnings } from './data-warnings.tsx';
import { MembersCard } from './members-card.tsx';
import { StatesLine } from './states-line.tsx';
import { measureOfStudy } from './study-numbers.ts';
import { Disclosure } from '../../components/disclosure.tsx';
import { isOver } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { ContinuationNotes, ContinueStudy } from '../office/continue-study.tsx';

export function StudyLive({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t } = useTexts();
  const { office, terms } = roles;
  const padBooks = usePads((pads) => pads.books);
  const study = roles.study?.agreement ? roles.study : null;
  const view = office?.view ?? null;
  // The status is updated first. React renders the memoised rounds afterwards, in interruptible slices.
  const deferred = useDeferredValue(study);
  const trainer = deferred?.validates ? null : deferred;
  const rounds = trainer?.progress.rounds;
  const chart =
    trainer && rounds ? (
      <RoundsChart id={trainer.id} terms={trainer.terms} rounds={rounds} test={trainer.progress.test} />
    ) : (
      office && <LossChart record={office} />
    );
  const records = (
    <>
      <RoundsCard
        names={office?.names}
        recorded={rounds}
        reported={view?.completed}
        measure={trainer === null ? 'loss' : measureOfStudy(trainer)}
      />
      {office && <OfficeServer record={office} />}
    </>
  );
  const hasFinished = finishedAtMs(roles) !== null;
  // Results come first, and so do the files that a study office has to hand out.
  const isPanelFirst = study !== null && !hasFinished;
  const panel = <StudyPanel roles={roles}>{chart}</StudyPanel>;
  const underWay = (
    <>
      {isPanelFirst && panel}
      <StudyResults roles={roles} />
      {office && <OfficeFiles record={office} />}
      {!isPanelFirst && panel}
      <StagesCard roles={roles} />
      {records}
    </>
  );
  const ended = (
    <>
      <StudyResults roles={roles} />
      {chart}
      {hasFinished && terms && <ProtectionsCard terms={terms} study={study} />}
      <StagesCard roles={roles} />
      <Disclosure title={t('common.details')}>
        <StudyPanel roles={roles}>{null}</StudyPanel>
        {records}
      </Disclosure>
    </>
  );
  const account = leadingAccount(roles);
  return (
    <div className="page">
      <StatusCard roles={roles} />
      {office && <ContinueStudy record={office} />}
      {office && <ContinuationNotes record={office} />}
      {study && awaitsMembers(study) && <MembersCard study={study} />}
      {study && <HospitalWarnings study={study} />}
      {study && <DataWarnings study={study} padBooks={padBooks ?? []} />}
      {study?.state !== 'running' || study.progress.states === null ? null : (
        <StatesLine
          doing={study.progress.phase === 'sending-states' ? 'send' : 'compute'}
          states={study.progress.states}
        />
      )}
      {account !== null && isOver(account) ? ended : underWay}
      {office && <FollowUps record={office} />}
    </div>
  );
}
