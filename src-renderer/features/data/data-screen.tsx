// The Data page, which lists the datasets and whether they may be used. Unfinished imports come first and the sample datasets last.

import type { ReactElement } from 'react';
import { importPages, importSteps, type ImportView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { Unread } from '../frame/unread.tsx';
import { OwnFileCard } from '../test-run/own-file-card.tsx';
import { RegisteredTable } from './registered-table.tsx';
import { SampleData } from './sample-card.tsx';
import { BackupButton } from './backup-dialogs.tsx';
import { VaultUnlock } from './vault-forms.tsx';

const toImport = (): void => go({ kind: 'import', id: null, page: null });

export function DataScreen(): ReactElement {
  const { t } = useTexts();
  const datasets = useApp((state) => state.datasets);
  const failure = useApp((state) => state.datasetsFailure);
  const imports = useApp((state) => state.imports) ?? [];
  const isLocked = useApp(({ vault }) => vault?.state === 'locked');
  return (
    <div className="page">
      <PageHeader
        title={t('common.data')}
        help={t('data.help')}
        actions={
          <Button variant={isLocked ? 'secondary' : 'primary'} icon="plus" onPress={toImport}>
            {t('data.import')}
          </Button>
        }
      />
      {imports
        .filter(({ state }) => state !== 'signed')
        .map((view) => (
          <OpenImport key={view.id} view={view} />
        ))}
      <Registered />
      <OwnFileCard />
      {datasets === null ? (
        <Unread failure={failure} shapes={['table', 'lines']} />
      ) : (
        <SampleData datasets={datasets} />
      )}
    </div>
  );
}

function Registered(): ReactElement | null {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const failure = useApp((state) => state.vaultFailure);
  const registered = useApp((state) => state.registered);
  if (vault === null) return failure === null ? null : <VaultUnlock />;
  if (vault.state === 'locked') return <VaultUnlock />;
  if (registered === null) return <Loading shapes={['table']} />;
  if (registered.length === 0)
    return (
      <EmptyState
        icon="data"
        title={t('data.none')}
        actions={
          <>
            <Button onPress={toImport}>{t('data.import')}</Button>
            <BackupButton action="restore" />
          </>
        }
      >
        {t('data.registeredEmptyText')}
      </EmptyState>
    );
  return (
    <Card title={t('data.registered')} padding="none">
      <RegisteredTable datasets={registered} />
    </Card>
  );
}

/** A notice about an unfinished import, with a button to continue it. */
function OpenImport({ view }: { readonly view: ImportView }): ReactElement {
  const { t, format } = useTexts();
  const { id, fileName, answers, progress, step, state } = view;
  const page = importSteps.find((one) => one.id === step)?.page;
  const words = ((): string => {
    if (state === 'working' && progress !== null && progress.total > 0)
      return t('data.open.working', { file: fileName, percent: format.percent(progress.done / progress.total, 0) });
    if (page === undefined) return t('data.open.ready');
    return t('data.open.at', {
      number: format.count(importPages.indexOf(page) + 1),
      steps: format.count(importPages.length),
      page: t(`importing.pages.${page}`),
    });
  })();
  return (
    <Note
      tone="info"
      title={answers.task?.title ?? fileName}
      action={
        <Button size="sm" onPress={() => go({ kind: 'import', id, page: null })}>
          {t('data.open.proceed')}
        </Button>
      }
    >
      {words}
    </Note>
  );
}
