// The Studies page, which lists the studies that this hospital was invited to or joined. The user opens an invitation by choosing its file
// or dropping it here.

import { useEffect, useState, type ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { FilePick } from '../../components/file-pick.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tag } from '../../components/tag.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { takeFile } from '../../app/take-file.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { ConsentsCard } from '../governance/consents-card.tsx';
import { OfficesCard } from '../office/offices-card.tsx';
import { chooseInvitation, openInvitation, useInvitationFailure } from './study-commands.ts';
import { roundsDone } from './study-numbers.ts';
import { StudyTag } from './study-tag.tsx';
import { Unread } from '../frame/unread.tsx';

export function StudiesScreen(): ReactElement {
  const { t } = useTexts();
  const studies = useApp((state) => state.studies);
  const failure = useApp((state) => state.studiesFailure);
  const isOffice = useApp(({ offices }) => (offices ?? []).length > 0);
  return (
    <div className="page">
      <PageHeader
        title={t('studies.title')}
        help={t('studies.help')}
        actions={
          <>
            <Button onPress={() => go({ kind: 'withdraw', dataset: null })}>{t('withdrawal.open')}</Button>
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
          {studies.length === 0 ? (
            isOffice ? null : (
              <EmptyState icon="study" title={t('studies.empty.title')}>
                {t('studies.empty.text')}
              </EmptyState>
            )
          ) : (
            <Card label={t('studies.table')} padding="none">
              <StudiesTable studies={studies} />
            </Card>
          )}
          <OfficesCard />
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
  // The original message names the cause but is in English only, so other languages show it after the translated generic message.
  const error = words === null ? undefined : language === 'en' ? detail : `${words.title} ${words.todo} (${detail})`;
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

const studyKey = ({ id }: StudyView): string => id;

function StudiesTable({ studies }: { readonly studies: readonly StudyView[] }): ReactElement {
  const { t, format } = useTexts();
  const hostOf = ({ server }: StudyView): string => new URL(server).host;
  return (
    <DataTable
      label={t('studies.table')}
      rows={studies}
      rowKey={studyKey}
      onRowAction={({ id }) => go({ kind: 'study', id, tab: null })}
      columns={[
        {
          id: 'title',
          header: t('common.study'),
          isRowHeader: true,
          isWrapping: true,
          sortBy: ({ terms }) => terms.title,
          cell: ({ terms }) => (
            <span className="name-with-tag">
              <span className="med">{terms.title}</span>
              {terms.isSimulated ? (
                <Tag tone="simulated" verdict="simulated">
                  {t('components.simulatedMark')}
                </Tag>
              ) : null}
            </span>
          ),
        },
        {
          id: 'state',
          header: t('common.state'),
          sortBy: ({ state }) => t(`studies.states.${state}`),
          cell: ({ state }) => <StudyTag state={state} />,
        },
        {
          id: 'office',
          header: t('studies.columns.office'),
          priority: 3,
          isWrapping: true,
          sortBy: ({ terms }) => terms.office,
          cell: ({ terms }) => terms.office,
        },
        { id: 'place', header: t('studies.columns.place'), priority: 4, cell: ({ hospital }) => hospital },
        { id: 'server', header: t('common.server'), priority: 5, sortBy: hostOf, cell: hostOf },
        {
          id: 'hospitals',
          header: t('common.hospitals'),
          align: 'end',
          priority: 2,
          sortBy: ({ terms }) => terms.hospitals.length,
          cell: ({ terms }) => format.count(terms.hospitals.length),
        },
        {
          id: 'rounds',
          header: t('common.rounds'),
          align: 'end',
          cell: (study) => (
            <span className="num">
              {t('studies.roundsOf', {
                done: format.count(roundsDone(study)),
                rounds: format.count(study.terms.rounds),
              })}
            </span>
          ),
        },
      ]}
    />
  );
}
