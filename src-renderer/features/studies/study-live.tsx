// The live view of a study: its status, key figures, results and rounds, with the study office's cards if this computer is the office. The
// home page and the study's page both show it.

import { memo, useDeferredValue, type ReactElement } from 'react';
import { accuracyOf, intervalOf, type StudyView, sayKept } from '../../../src-main/contract/index.ts';
import { KeyFigures } from '../../components/key-figures.tsx';
import { useResultWords } from '../../app/result-words.ts';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { CountCards } from '../counts/count-cards.tsx';
import { OfficeCounts } from '../counts/office-counts.tsx';
import { hasOwnAdapter } from '../models/tried-choice.ts';
import { OfficeFiles, OfficeServer } from '../office/office-files.tsx';
import { CasesCards, ModelsCard } from '../runs/cases-card.tsx';
import { MostConfidentMistakes, WrongCard } from '../runs/mistakes-card.tsx';
import { GenerationCard } from '../runs/generation-card.tsx';
import { awaitsComparison } from '../study-page/next-steps.ts';
import { RoundsCard } from '../study-page/rounds-card.tsx';
import { RoundsChart } from '../study-page/rounds-chart.tsx';
import { StatusCard } from '../study-page/status-card.tsx';
import { HospitalWarnings } from './contributor-notes.tsx';
import { DataWarnings } from './data-warnings.tsx';
import { JoiningCard } from './joining-card.tsx';
import { MembersCard } from './members-card.tsx';
import { StatesLine } from './states-line.tsx';
import { measureOfStudy, roundsDone } from './study-numbers.ts';
import { Note } from '../../components/note.tsx';

type StudyLiveProps = { readonly roles: StudyRoles; readonly isOnHome?: boolean };

export function StudyLive({ roles, isOnHome = false }: StudyLiveProps): ReactElement {
  const { language } = useTexts();
  const { office } = roles;
  const study = roles.study?.agreement ? roles.study : null;
  const view = office?.view ?? null;
  // The status is updated first. React renders the memoised results and rounds afterwards, in interruptible slices.
  const deferred = useDeferredValue(study);
  const trainer = deferred?.validates ? null : deferred;
  const rounds = trainer?.progress.rounds;
  // A hospital's status names the kept model together with its own result.
  const [kept] = study?.progress.test ? [] : sayKept(view?.fineTuning, language);
  return (
    <div className="page">
      <StatusCard roles={roles} isOnHome={isOnHome} />
      {study && !isOnHome && awaitsComparison(study) && <MembersCard study={study} />}
      {kept && <Note>{kept}</Note>}
      {study && <HospitalWarnings study={study} />}
      {study && <DataWarnings warnings={study.progress.warnings} />}
      {study?.state !== 'running' || study.progress.states === null ? null : (
        <StatesLine
          doing={study.progress.phase === 'sending-states' ? 'send' : 'compute'}
          states={study.progress.states}
        />
      )}
      {study && <Figures study={study} />}
      {office === null || view === null ? (
        study && <CountCards counts={study.progress.counts} terms={study.terms} />
      ) : (
        <OfficeCounts record={office} />
      )}
      {office && !isOnHome && <OfficeFiles record={office} />}
      {deferred && <TestResults study={deferred} />}
      {trainer && <JoiningCard study={trainer} />}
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

/** Shows the final model's results on this hospital's test set. */
const TestResults = memo(({ study }: { readonly study: StudyView }): ReactElement => {
  const { id, progress } = study;
  return (
    <>
      <ModelsCard metrics={progress.test} />
      <CasesCards metrics={progress.test} tried={{ id, from: 'study' }} isSimulated={study.terms.isSimulated} />
      <GenerationCard metrics={progress.test} tried={hasOwnAdapter(study) ? { id, from: 'study' } : null} />
      {progress.test === null || progress.confusion === null ? null : (
        <WrongCard confusion={progress.confusion} metrics={progress.test}>
          {hasOwnAdapter(study) ? <MostConfidentMistakes tried={{ id, from: 'study' }} /> : null}
        </WrongCard>
      )}
    </>
  );
});

function Figures({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const results = useResultWords();
  const { progress, terms, bytesOut, bytesIn } = study;
  const large = results.large(progress.test);
  const test = large === null ? accuracyOf(progress.test) : null;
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
        ...(large ?? []),
        test !== null && {
          id: 'test',
          label: t('studies.progress.testFigure'),
          figure: format.percent(test.share),
          detail: t('studies.progress.testDetail', {
            right: results.rightOf(test),
            interval: results.interval(intervalOf(test)),
          }),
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
