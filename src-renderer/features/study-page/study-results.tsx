// A study's results. The counts of all hospitals come first, and this hospital's own figures follow under a heading that calls them local.

import { memo, useDeferredValue, type ReactElement } from 'react';
import {
  findingLines,
  findingOf,
  mainCount,
  sayKept,
  type OfficeRecord,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Disclosure } from '../../components/disclosure.tsx';
import { Note } from '../../components/note.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hasConsortium } from '../office/office-status.ts';
import { CountCards } from '../counts/count-cards.tsx';
import { InviteValidator } from '../counts/office-counts.tsx';
import { hasOwnAdapter } from '../models/tried-choice.ts';
import { CasesCards, ModelsCard } from '../runs/cases-card.tsx';
import { GenerationCard } from '../runs/generation-card.tsx';
import { MostConfidentMistakes, WrongCard } from '../runs/mistakes-card.tsx';
import { JoiningCard } from '../studies/joining-card.tsx';
import { headlineCount, shownCounts } from './main-result.ts';
import { leadingOffice } from './next-steps.ts';
import { Button } from '../../components/button.tsx';
import { go } from '../../app/places.ts';

export function StudyResults({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t, language } = useTexts();
  const { office, terms } = roles;
  // The status is updated first. React renders the memoised local result afterwards, in interruptible slices.
  const study = useDeferredValue(roles.study);
  const counts = shownCounts(roles);
  const inStatus = headlineCount(roles)?.topic;
  // A verdict already names the model that was kept.
  const kept =
    inStatus || study?.progress.test
      ? undefined
      : sayKept(office?.view?.fineTuning, language, office?.view?.keptRound).join(' ') || undefined;
  const isLocalInStatus = !inStatus && study?.state === 'finished' && !study.validates && !leadingOffice(roles);
  return (
    <>
      {kept && <Note>{kept}</Note>}
      {terms && <CountCards counts={counts} terms={terms} names={office?.names} inStatus={inStatus} />}
      {study?.progress.test ? (
        <Disclosure title={t('counts.local')} help={t('counts.localHelp')} isOpen={mainCount(counts) === undefined}>
          <LocalResult study={study} hasVerdict={!isLocalInStatus} />
        </Disclosure>
      ) : (
        study && !study.validates && <JoiningCard study={study} />
      )}
    </>
  );
}

/** Offers the study office to start a further study in the consortium, to repeat a study that has ended, or to have its model validated. */
export function FollowUps({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t } = useTexts();
  return (
    <>
      <InviteValidator record={record} />
      <div className="row wrap">
        {hasConsortium(record) && (
          <Button icon="plus" onPress={() => go({ kind: 'new-study', from: { after: record.id } })}>
            {t('consortia.office.newStudy')}
          </Button>
        )}
        {record.state === 'over' && (
          <Button onPress={() => go({ kind: 'new-study', from: { study: record.id } })}>{t('question.repeat')}</Button>
        )}
      </div>
    </>
  );
}

const LocalResult = memo(
  ({ study, hasVerdict }: { readonly study: StudyView; readonly hasVerdict: boolean }): ReactElement => {
    const { language } = useTexts();
    const { test, confusion } = study.progress;
    const tried = { id: study.id, from: 'study' } as const;
    return (
      <>
        {hasVerdict && <p>{findingLines(findingOf({ test }), language).join(' ')}</p>}
        <ModelsCard metrics={test} />
        <CasesCards metrics={test} tried={tried} isSimulated={study.terms.isSimulated} />
        <GenerationCard metrics={test} tried={hasOwnAdapter(study) ? tried : null} />
        {test && confusion && (
          <WrongCard confusion={confusion} metrics={test}>
            {hasOwnAdapter(study) ? <MostConfidentMistakes tried={tried} /> : null}
          </WrongCard>
        )}
        {study.validates ? null : <JoiningCard study={study} />}
      </>
    );
  },
);
