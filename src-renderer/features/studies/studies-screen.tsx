// The Studies page, which lists the studies that this computer runs, has joined or was invited to. The user opens an invitation by choosing
// its file or dropping it here.

import { useEffect, useState, type ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { FilePick } from '../../components/file-pick.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { allStudies } from '../../app/study-roles.ts';
import { takeFile } from '../../app/take-file.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { NewStudiesCard } from '../consortium/new-studies-card.tsx';
import { ConsentsCard } from '../governance/consents-card.tsx';
import { openOffice } from '../office/office-commands.ts';
import { RemovedOffices } from '../office/removed-offices.tsx';
import { StudiesTable } from '../study-page/studies-table.tsx';
import { chooseInvitation, openInvitation, useInvitationFailure } from './study-commands.ts';
import { Unread } from '../frame/unread.tsx';

export function StudiesScreen(): ReactElement {
  const { t } = useTexts();
  const studies = useApp((state) => state.studies);
  const failure = useApp((state) => state.studiesFailure);
  const offices = useApp((state) => state.offices);
  // A study's folder holds the office's key and is never uploaded, so only a shell with file dialogs can open one.
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  const all = allStudies(studies, offices);
  return (
    <div className="page">
      <PageHeader
        title={t('studies.title')}
        help={t('office.list.help')}
        actions={
          <>
            <Button onPress={() => go({ kind: 'withdraw', dataset: null })}>{t('withdrawal.open')}</Button>
            {hasDialog ? <Button onPress={() => void openOffice()}>{t('office.list.choose')}</Button> : null}
            <Button icon="plus" onPress={() => go({ kind: 'new-study', from: null })}>
              {t('newStudy.open')}
            </Button>
          </>
        }
      />
      {studies === null ? (
        <Unread failure={failure} shapes={['table']} />
      ) : (
        <>
          <DamagedNote studies={studies} />
          <NewStudiesCard studies={studies} />
          {all.length === 0 ? (
            <EmptyState icon="study" title={t('studies.empty.title')}>
              {t('studies.empty.text')}
            </EmptyState>
          ) : (
            <Card label={t('office.list.title')} padding="none">
              <StudiesTable studies={all} />
            </Card>
          )}
          <RemovedOffices />
          <InvitationPick />
          <ConsentsCard />
        </>
      )}
    </div>
  );
}

/** Lists the studies that cannot be read. It reloads when the number of studies changes, because reopening an invitation repairs one. */
function DamagedNote({ studies }: { readonly studies: readonly StudyView[] }): ReactElement | null {
  const { t } = useTexts();
  const [damaged, setDamaged] = useState<readonly string[]>([]);
  const count = studies.length;
  useEffect(() => {
    void attempt(api.studies.damaged()).then((names) => setDamaged(names ?? []));
  }, [count]);
  if (damaged.length === 0) return null;
  return (
    <Note tone="danger" title={t('studies.damaged.title', { names: damaged.join(', ') })}>
      {t('studies.damaged.text')}
    </Note>
  );
}

function InvitationPick(): ReactElement {
  const { t, format, language } = useTexts();
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  const { failure } = useInvitationFailure();
  const words = failure && describeFailure(t, failure);
  const detail = format.withLocalTimes(words?.detail ?? '');
  // The failure's own message names the cause. If it has no translation, it follows the translated generic message.
  const general = words?.isEnglish === true && language !== 'en' ? `${words.title} ${words.todo} (${detail})` : null;
  const error = words === null ? undefined : (general ?? detail);
  return (
    <Card label={t('studies.invitation.label')}>
      <FilePick
        label={t('studies.invitation.label')}
        buttonLabel={t('studies.invitation.choose')}
        accept={['.cloister-study']}
        help={t('studies.invitation.help')}
        error={error}
        onPick={([file]) => {
          if (file !== undefined) void openInvitation(takeFile(file, new AbortController().signal));
        }}
        onBrowse={hasDialog ? () => void chooseInvitation(true) : undefined}
      />
    </Card>
  );
}
