// A dataset's page: its permitted uses, its contents, where it was used and how many people were withdrawn. It shows names and counts,
// never rows.

import { useState, type ReactElement } from 'react';
import { renderNote, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tag } from '../../components/tag.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FormCard } from '../forms/form-fields.tsx';
import { Loading } from '../frame/loading.tsx';
import { EarlierValuesNotes } from './earlier-values.tsx';
import { NewVersionDialog } from './new-version-dialog.tsx';
import { LabelsCard } from './labels-card.tsx';
import { LabelCountsCard, FactsCard } from './dataset-card.tsx';
import { DatasetNeeds, GivePermission } from './give-permission.tsx';
import { LineageCard, VersionsCard } from './lineage-card.tsx';
import { MisreadNote } from './misread-note.tsx';
import { NextStep } from './next-step.tsx';
import { PermissionLine, usePermissionMessages } from './permission-verdict.tsx';
import { PrivacyCard } from './privacy-card.tsx';
import { VaultUnlock } from './vault-forms.tsx';
import { TestRunButton } from '../generate/test-run-button.tsx';
import './data.css';

export function DatasetScreen({ name }: { readonly name: string }): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const registered = useApp((state) => state.registered);
  const breadcrumb = [{ label: t('common.data'), href: formatPlace({ kind: 'data' }) }];
  const entry = registered?.find(({ card }) => card.dataset === name);
  if (entry !== undefined) return <Entry entry={entry} />;
  return (
    <div className="page">
      <PageHeader title={t('app.places.dataset')} breadcrumb={breadcrumb} />
      {vault?.state === 'locked' ? (
        <VaultUnlock />
      ) : registered === null ? (
        <Loading shapes={['lines']} />
      ) : (
        <EmptyState
          icon="data"
          title={t('data.card.missing')}
          actions={<Button onPress={() => go({ kind: 'data' })}>{t('data.card.all')}</Button>}
        >
          {t('data.card.missingText')}
        </EmptyState>
      )}
    </div>
  );
}

function Entry({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t, format, language } = useTexts();
  const { card, state, withdrawn, rowsLeft, filled } = entry;
  const [isImporting, setImporting] = useState(false);
  const verify = async (): Promise<void> => {
    const checked = await attempt(api.datasets.verify({ dataset: card.dataset }));
    if (checked?.state === 'ready') toasts.show({ message: t('data.card.whole') });
  };
  return (
    <div className="page">
      <PageHeader
        title={card.title}
        breadcrumb={[{ label: t('common.data'), href: formatPlace({ kind: 'data' }) }]}
        help={t('data.list.version', { version: format.count(card.version) })}
        tag={
          state === 'ready' ? (
            card.isModelLabelled && <Tag>{t('labelling.card.model')}</Tag>
          ) : (
            <Tag tone="caution">{t(`data.states.${state}`)}</Tag>
          )
        }
        actions={
          <>
            <MenuButton
              label={t('common.more')}
              icon="more"
              items={[
                { id: 'import', label: t('data.card.newVersion') },
                { id: 'verify', label: t('data.card.verify') },
              ]}
              onAction={(id) => (id === 'verify' ? void verify() : setImporting(true))}
            />
            <Button onPress={() => go({ kind: 'withdraw', dataset: card.dataset })}>{t('data.card.remove')}</Button>
            <TestRunButton dataset={card.dataset} />
            <NextStep entry={entry} />
          </>
        }
      />
      {state === 'damaged' ? (
        <Note tone="danger" isAlert>
          {t('data.card.damaged')}
        </Note>
      ) : null}
      {isImporting && <NewVersionDialog entry={entry} onClose={() => setImporting(false)} />}
      <MisreadNote entry={entry} />
      <EarlierValuesNotes entry={entry} />
      <LabelsCard entry={entry} />
      <DatasetNeeds dataset={card.dataset} isSignOffOnly />
      <KeyFigures
        label={t('data.card.figures')}
        figures={(['train', 'validation', 'test'] as const).map((part) => ({
          id: part,
          label: t(`importing.split.${part}`),
          figure: format.count((filled?.rows ?? rowsLeft)[part]),
        }))}
      />
      {filled && <Note>{renderNote({ code: 'forms-unfilled', args: { count: filled.unfilled } }, language)}</Note>}
      <PermissionsCard entry={entry} />
      <div className="split">
        <FactsCard card={card} withdrawn={withdrawn} />
        <LabelCountsCard card={card} />
      </div>
      <FormCard form={card.form} entry={entry} />
      {state === 'removed' ? null : <PrivacyCard dataset={card.dataset} runs={entry.uses.length} />}
      <LineageCard uses={entry.uses} />
      <VersionsCard entry={entry} />
    </div>
  );
}

function PermissionsCard({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t } = useTexts();
  const words = usePermissionMessages();
  const [isGiving, setGiving] = useState(false);
  return (
    <Card
      title={t('data.card.permitted')}
      help={t('data.card.permittedHelp')}
      end={
        entry.state === 'removed' ? undefined : (
          <Button size="sm" onPress={() => setGiving(true)}>
            {t('common.givePermission')}
          </Button>
        )
      }
    >
      {isGiving ? <GivePermission card={entry.card} onClose={() => setGiving(false)} /> : null}
      {entry.permissions.length === 0 ? (
        <p>{t('data.card.noConsent')}</p>
      ) : (
        <ul className="permission-list">
          {entry.permissions.map(({ consent, title, permission, termsHash }) => (
            <li key={consent}>
              <span className="med">{termsHash === undefined ? title : t('studies.sign.withOthers', { title })}</span>{' '}
              <PermissionLine permission={permission} words={words} />
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}
