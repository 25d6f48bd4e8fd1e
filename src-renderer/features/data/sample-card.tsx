// Shows Cloister's built-in sample datasets on the Data page.

import type { ReactElement } from 'react';
import { hasPair, type Dataset } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Tag } from '../../components/tag.tsx';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { HashValue } from '../models/hash-value.tsx';
import { rowsLeftOut, runsOn, sampleLabelOf } from './dataset-facts.ts';

export function SampleData({ datasets }: { readonly datasets: readonly Dataset[] }): ReactElement {
  const { t } = useTexts();
  if (datasets.length === 0)
    return (
      <EmptyState icon="data" title={t('data.none')}>
        {t('data.noneText')}
      </EmptyState>
    );
  return (
    <>
      <Card title={t('data.sampleTable')} padding="none">
        <DatasetsTable datasets={datasets} />
      </Card>
      {datasets.map((dataset) => (
        <DatasetCard key={dataset.id} dataset={dataset} />
      ))}
    </>
  );
}

const datasetKey = ({ id }: Dataset): string => id;

function DatasetsTable({ datasets }: { readonly datasets: readonly Dataset[] }): ReactElement {
  const { t, format } = useTexts();
  const columnCounts = ({ columns, columnsUsed }: Dataset) => ({
    used: format.count(columnsUsed.length),
    all: format.count(columns.length),
  });
  const words = useRunMessages();
  const runs = useApp((state) => state.runs);
  const usedIn = (dataset: Dataset): string => {
    // The cell stays empty until the runs have loaded.
    if (runs === null) return '';
    const count = runsOn(runs, dataset);
    return count === 0 ? t('data.unused') : t('data.usedIn', { count, runs: format.count(count) });
  };
  return (
    <DataTable
      label={t('data.sampleTable')}
      rows={datasets}
      rowKey={datasetKey}
      columns={[
        {
          id: 'name',
          header: t('common.dataset'),
          isRowHeader: true,
          cell: (dataset) => (
            <span className="name-with-tag">
              <span className="med">{words.data(dataset.id)}</span>
              {dataset.isSample ? <Tag>{t('data.sample')}</Tag> : null}
            </span>
          ),
        },
        { id: 'rows', header: t('common.rows'), align: 'end', cell: ({ rows }) => format.count(rows) },
        {
          id: 'size',
          header: t('common.size'),
          align: 'end',
          priority: 3,
          cell: ({ sizeBytes }) => <span className="num">{format.bytes(sizeBytes)}</span>,
        },
        {
          id: 'columns',
          header: t('data.columns.columns'),
          priority: 2,
          cell: (dataset) => <span className="num">{t('data.columnsUsed', columnCounts(dataset))}</span>,
        },
        { id: 'licence', header: t('common.licence'), priority: 3, cell: ({ licence }) => licence },
        {
          id: 'origin',
          header: t('common.from'),
          priority: 2,
          isWrapping: true,
          cell: ({ origin }) => origin,
        },
        { id: 'usedIn', header: t('data.columns.usedIn'), cell: usedIn },
      ]}
    />
  );
}

function DatasetCard({ dataset }: { readonly dataset: Dataset }): ReactElement {
  const { t, format } = useTexts();
  const leftOut = rowsLeftOut(dataset);
  const { columns, columnsUsed, labels } = dataset;
  const columnsLeftOut = columns.filter((column) => !columnsUsed.includes(column));
  const answers = labels.map((label) => {
    const answer = dataset.isSample ? sampleLabelOf(label) : null;
    return answer === null || t(`data.answers.${answer}`) === label
      ? label
      : t('data.detail.answerValue', { answer: t(`data.answers.${answer}`), label });
  });
  const name = useRunMessages().data(dataset.id);
  return (
    <Card title={name} help={t('data.detail.title')}>
      <div className="stack">
        <p className="reading">{t(hasPair(dataset.task) ? 'data.detail.aboutPairs' : 'data.detail.aboutLetters')}</p>
        <KeyValues
          items={[
            { term: t('data.detail.file'), value: dataset.id, isMono: true },
            {
              term: t('data.detail.split'),
              value: t('data.detail.splitValue', {
                train: format.count(dataset.train),
                validation: format.count(dataset.validation),
                test: format.count(dataset.test),
              }),
            },
            leftOut > 0 && {
              term: t('data.detail.leftOut'),
              value: t('data.detail.leftOutValue', { count: leftOut, rows: format.count(leftOut) }),
            },
            { term: t('data.detail.labels'), value: format.list(answers) },
            {
              term: t('data.columns.columns'),
              value: t('data.detail.columnsValue', {
                used: format.count(columnsUsed.length),
                all: format.count(columns.length),
                names: format.list(columnsUsed),
              }),
            },
            columnsLeftOut.length > 0 && { term: t('data.detail.columnsLeftOut'), value: format.list(columnsLeftOut) },
            { term: t('common.from'), value: dataset.origin },
            { term: t('common.licence'), value: dataset.licence },
            { term: t('common.size'), value: format.fullBytes(dataset.sizeBytes) },
            { term: t('common.sha256'), value: <HashValue value={dataset.sha256} name={name} /> },
          ]}
        />
      </div>
    </Card>
  );
}
