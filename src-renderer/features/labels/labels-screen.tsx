// The page with a dataset's table. For labels, further tabs show the likely mistakes and the agreement with a second annotator.

import { useEffect, useState, type ReactElement } from 'react';
import { supports, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { formatPlace, go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { DatasetScreen } from '../data/dataset-screen.tsx';
import { Unread } from '../frame/unread.tsx';
import { AgreementTab } from './agreement-tab.tsx';
import { ExportTableDialog } from './export-table-dialog.tsx';
import { RowsTab } from './rows-tab.tsx';
import { MistakesTab } from './mistakes-tab.tsx';
import type { Review } from './review.ts';
import { SecondLabelling } from './second-labelling.tsx';
import './labels.css';

type Tab = 'list' | 'mistakes' | 'agreement';

export function LabelsScreen({ dataset }: { readonly dataset: string }): ReactElement {
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset));
  // The dataset's page offers to unlock the vault, or explains what is missing.
  if (entry?.state !== 'ready') return <DatasetScreen name={dataset} />;
  return <Labels entry={entry} />;
}

function Labels({ entry: { card, withdrawn } }: { readonly entry: DatasetEntry }): ReactElement {
  const { t } = useTexts();
  const { dataset } = card;
  const hasLabels = supports(card.task, 'labelling');
  const isEditable = (card.toLabel ?? card.labelled) !== undefined;
  const [changes, setChanges] = useState(0);
  const [tab, setTab] = useState<Tab | null>(null);
  const [name, setName] = useState<string | null>(null);
  const [isExporting, setExporting] = useState(false);
  const [isSampling, setSampling] = useState(false);
  const [revision, refresh] = [`${changes} ${withdrawn} ${card.version}`, () => setChanges((count) => count + 1)];
  const { answer, failure } = useCallResult(
    async () =>
      await Promise.all([api.labels.summary({ dataset }), isEditable ? api.labels.agreement({ dataset }) : null]),
    revision,
    true,
  );
  useEffect(() => () => void api.labels.close().catch(() => undefined), []);
  const breadcrumb = [
    { label: t('common.data'), href: formatPlace({ kind: 'data' }) },
    { label: card.title, href: formatPlace({ kind: 'dataset', name: dataset }) },
  ];
  if (answer === null || failure !== null)
    return (
      <div className="page">
        <PageHeader title={t('labels.title')} breadcrumb={breadcrumb} />
        <Unread failure={failure} shapes={['table']} onRetry={refresh} />
      </div>
    );
  const [summary, agreement] = answer;
  const by = name?.trim() || summary.by;
  const review: Review = {
    card,
    summary,
    isEditable,
    revision,
    refresh,
    by,
    decide: async (row, labels, resolves = false) => {
      const isSaved = await succeeds(api.labels.decide({ dataset, row, labels: [...labels], by, resolves }));
      refresh();
      return isSaved;
    },
  };
  const sampling = (isOn: boolean) => (): void => {
    setSampling(isOn);
    setTab('agreement');
    refresh();
  };
  if (isSampling) return <SecondLabelling review={review} breadcrumb={breadcrumb} onLeave={sampling(false)} />;
  // A second annotator who comes back to an unfinished sample must not be shown the first labels.
  const selected = tab ?? (agreement?.unfinished ? 'agreement' : 'list');
  const tabs = isEditable ? (['list', 'mistakes', 'agreement'] as const) : (['list', 'mistakes'] as const);
  return (
    <div className="page">
      <PageHeader
        title={t('labels.title')}
        breadcrumb={breadcrumb}
        actions={
          <div className="labels-fields">
            {hasLabels || card.form ? (
              <TextField label={t('labels.reviewer')} value={name ?? summary.by} maxLength={300} onChange={setName} />
            ) : null}
            {isEditable ? (
              <Button onPress={() => go({ kind: 'labelling', dataset })}>{t('labelling.more')}</Button>
            ) : null}
            <Button variant="primary" icon="download" onPress={() => setExporting(true)}>
              {t('labels.export.open')}
            </Button>
          </div>
        }
      />
      {hasLabels ? (
        <Tabs
          label={t('labels.title')}
          tabs={tabs.map((id) => ({ id, label: t(`labels.tabs.${id}`) }))}
          selected={selected}
          onSelect={setTab}
        >
          {selected === 'list' ? <RowsTab review={review} /> : null}
          {selected === 'mistakes' ? <MistakesTab review={review} /> : null}
          {selected === 'agreement' && agreement ? (
            <AgreementTab review={review} view={agreement} onLabel={sampling(true)} />
          ) : null}
        </Tabs>
      ) : (
        <RowsTab review={review} />
      )}
      {isExporting ? <ExportTableDialog review={review} onClose={() => setExporting(false)} /> : null}
    </div>
  );
}
