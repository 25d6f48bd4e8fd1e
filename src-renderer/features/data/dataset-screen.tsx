// The page of one question, which is a dataset with its table, its review queue, its models and its permissions.

import { useState, type ReactElement } from 'react';
import { type DatasetEntry, hasLetters, supports } from '../../../src-main/contract/index.ts';
import { consentShareOf, sayConsent } from '../../../src-main/contract/patient-consent.ts';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tag } from '../../components/tag.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go, type DatasetTab } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { EarlierValuesNotes } from './earlier-values.tsx';
import { NewVersionDialog } from './new-version-dialog.tsx';
import { MisreadNote } from './misread-note.tsx';
import { NextStep } from './next-step.tsx';
import { VaultUnlock } from './vault-forms.tsx';
import './data.css';
import { AddLetters } from '../question/add-letters.tsx';
import { AgreementTab } from '../labels/agreement-tab.tsx';
import { DetailsTab } from './details-tab.tsx';
import { MistakesTab } from '../labels/mistakes-tab.tsx';
import { ModelInUse } from '../question/model-in-use.tsx';
import { ModelsTab } from '../question/models-tab.tsx';
import { RowsTab } from '../labels/rows-tab.tsx';
import { NewQuestion } from '../question/new-question.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { Unread } from '../frame/unread.tsx';
import { isLabelledInApp, useReview } from '../labels/review.ts';
import { Link } from '../../components/link.tsx';

export function DatasetScreen({ name, tab }: { readonly name: string; readonly tab: DatasetTab }): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const registered = useApp((state) => state.registered);
  const breadcrumb = [{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }];
  const entry = registered?.find(({ card }) => card.dataset === name);
  if (entry !== undefined) return <Question entry={entry} tab={tab} />;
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
          actions={<Button onPress={() => go({ kind: 'home' })}>{t('data.card.all')}</Button>}
        >
          {t('data.card.missingText')}
        </EmptyState>
      )}
    </div>
  );
}

function tabsOf({ card, state }: DatasetEntry): readonly Exclude<DatasetTab, 'review'>[] {
  if (state !== 'ready') return ['details'];
  const checks = isLabelledInApp(card) ? (['mistakes', 'agreement'] as const) : (['mistakes'] as const);
  return ['letters', ...(supports(card.task, 'labelling') ? checks : []), 'models', 'details'];
}

function Question({ entry, tab }: { readonly entry: DatasetEntry; readonly tab: DatasetTab }): ReactElement {
  const { t, format, language } = useTexts();
  const { card, state } = entry;
  const isReady = state === 'ready';
  const offered = tabsOf(entry);
  const wanted = offered.find((id) => id === (tab === 'review' ? 'letters' : tab)) ?? 'details';
  const { review, agreement, failure, refresh } = useReview(entry, wanted !== 'details' && wanted !== 'models');
  const [isTabChosen, setTabChosen] = useState(false);
  const [isImporting, setImporting] = useState(false);
  const verify = async (): Promise<void> => {
    const checked = await attempt(api.datasets.verify({ dataset: card.dataset }));
    if (checked?.state === 'ready') toasts.show({ message: t('data.card.whole') });
  };
  const show = (next: DatasetTab): void => go({ kind: 'dataset', name: card.dataset, tab: next });
  const labelSample = (): void => go({ kind: 'review', dataset: card.dataset, queue: 'second' });
  // A second annotator who comes back to an unfinished sample must not be shown the first labels.
  const selected = agreement?.unfinished && wanted === 'letters' && !isTabChosen ? 'agreement' : wanted;
  const panel = (): ReactElement | null => {
    if (selected === 'details') return <DetailsTab entry={entry} />;
    if (selected === 'models') return <ModelsTab entry={entry} />;
    if (review === null) return <Unread failure={failure} shapes={['table']} onRetry={refresh} />;
    if (selected === 'mistakes') return <MistakesTab review={review} />;
    if (selected === 'agreement')
      return agreement && <AgreementTab review={review} view={agreement} onLabel={labelSample} />;
    return (
      <RowsTab review={review} isToReview={tab === 'review'} onToReview={(isOn) => show(isOn ? 'review' : 'letters')} />
    );
  };
  const more = [
    { id: 'import', label: t('data.card.newVersion'), act: () => setImporting(true) },
    { id: 'verify', label: t('data.card.verify'), act: () => void verify() },
  ];
  return (
    <div className="page">
      <PageHeader
        title={card.title}
        breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
        help={
          <>
            <span>{t('data.list.version', { version: format.count(card.version) })}</span>
            {isReady && (
              <>
                {' · '}
                <Link href={formatPlace({ kind: 'withdraw', dataset: card.dataset })}>
                  {sayConsent(consentShareOf(entry.consent), language)}
                </Link>
              </>
            )}
          </>
        }
        tag={
          isReady ? (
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
              items={more}
              onAction={(id) => more.find((one) => one.id === id)?.act()}
            />
            {isReady && hasLetters(card.task) && <NewQuestion entry={entry} />}
            {isReady && <AddLetters entry={entry} />}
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
      {isReady && <ModelInUse entry={entry} />}
      <Tabs
        label={card.title}
        tabs={offered.map((id) => ({ id, label: t(`question.tabs.${id}`) }))}
        selected={selected}
        onSelect={(id) => {
          setTabChosen(true);
          show(id);
        }}
      >
        {panel()}
      </Tabs>
    </div>
  );
}
