// The live view of a study: its status, key figures, results and rounds, with the study office's cards if this computer is the office. The
// home page and the study's page both show it.

import { useDeferredValue, type ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { KeyFigures } from '../../components/key-figures.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { OfficeFiles, OfficeServer } from '../office/office-files.tsx';
import { awaitsComparison } from '../study-page/next-steps.ts';
import { RoundsCard } from '../study-page/rounds-card.tsx';
import { RoundsChart } from '../study-page/rounds-chart.tsx';
import { StatusCard } from '../study-page/status-card.tsx';
import { StudyResults } from '../study-page/study-results.tsx';
import { HospitalWarnings } from './contributor-notes.tsx';
import { DataWarnings } from './data-warnings.tsx';
import { MembersCard } from './members-card.tsx';
import { StatesLine } from './states-line.tsx';
import { measureOfStudy, roundsDone } from './study-numbers.ts';

type StudyLiveProps = { readonly roles: StudyRoles; readonly isOnHome?: boolean };

export function StudyLive({ roles, isOnHome = false }: StudyLiveProps): ReactElement {
  const { office } = roles;
  const study = roles.study?.agreement ? roles.study : null;
  const view = office?.view ?? null;
  // The status is updated first. React renders the memoised rounds afterwards, in interruptible slices.
  const deferred = useDeferredValue(study);
  const trainer = deferred?.validates ? null : deferred;
  const rounds = trainer?.progress.rounds;
  return (
    <div className="page">
      <StatusCard roles={roles} isOnHome={isOnHome} />
      {study && !isOnHome && awaitsComparison(study) && <MembersCard study={study} />}
      {study && <HospitalWarnings study={study} />}
      {study && <DataWarnings warnings={study.progress.warnings} />}
      {study?.state !== 'running' || study.progress.states === null ? null : (
        <StatesLine
          doing={study.progress.phase === 'sending-states' ? 'send' : 'compute'}
          states={study.progress.states}
        />
      )}
      <StudyResults roles={roles} />
      {study && <Figures study={study} />}
      {office && !isOnHome && <OfficeFiles record={office} />}
      {trainer && rounds && (
        <RoundsChart id={trainer.id} terms={trainer.terms} rounds={rounds} test={trainer.progress.test} />
      )}
      <RoundsCard
        names={office?.names}
        recorded={rounds}
        reported={view?.completed}
        measure={trainer === null ? 'loss' : measureOfStudy(trainer)}
      />
      {office && !isOnHome && <OfficeServer record={office} />}
    </div>
  );
}

function Figures({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { progress, terms, bytesOut, bytesIn } = study;
  const isTraining = study.state === 'running' && progress.phase === 'training' && progress.steps > 0;
  return (
    <KeyFigures
      label={t('studies.progress.figures')}
      figures={[
        !study.validates && {
          id: 'rounds',
          label: t('common.rounds'),
          figure: format.count(roundsDone(study)),
          unit: t('studies.progress.roundFigureOf', { rounds: format.count(terms.rounds) }),
          ...(isTraining
            ? {
                detail: t('studies.progress.step', {
                  step: format.count(progress.step),
                  steps: format.count(progress.steps),
                }),
                meter: {
                  value: progress.step,
                  max: progress.steps,
                  label: t('studies.progress.stepLabel', { round: format.count(progress.round) }),
                },
              }
            : {}),
        },
        {
          id: 'out',
          label: t('common.leftThisComputer'),
          figure: format.bytes(bytesOut),
          detail: t(`studies.progress.outDetail${terms.flower ? 'Flower' : terms.recipe.split ? 'Split' : ''}`),
        },
        {
          id: 'in',
          label: t('studies.progress.inFigure'),
          figure: bytesIn === null ? t('common.none') : format.bytes(bytesIn),
          ...(bytesIn === null ? { detail: t('studies.progress.inUnknown') } : {}),
        },
      ]}
    />
  );
}
