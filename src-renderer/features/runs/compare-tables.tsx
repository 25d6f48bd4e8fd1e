// The tables that compare the results and differing settings of several runs, with one column per run.

import type { ReactElement, ReactNode } from 'react';
import { mainMetrics, type Metrics, type RunRecord, type RunSummary } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Link } from '../../components/link.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { formatPlace } from '../../app/places.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { differingSettings } from './comparison.ts';
import { GainOverLocalOnly } from './federated-gain.tsx';

type Row = { readonly id: string; readonly name: string; readonly values: readonly ReactNode[] };

type ComparedProps = { readonly records: readonly RunRecord[] };

function useColumns(head: string, records: readonly RunRecord[]): readonly DataColumn<Row>[] {
  const words = useRunMessages();
  return [
    { id: 'name', header: head, isRowHeader: true, cell: ({ name }) => <span className="med">{name}</span> },
    ...records.map(({ summary }, index): DataColumn<Row> => ({
      id: summary.id,
      header: words.name(summary),
      align: 'end',
      cell: ({ values }) => values[index],
    })),
  ];
}

export function FiguresCompared({ records }: ComparedProps): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const runs = records.map(({ summary }) => summary);
  const share = (metrics: Metrics | null): ReactNode => {
    const accuracy = results.brief(metrics);
    if (accuracy === null) return <span className="t3">{t('runs.notMeasured')}</span>;
    return <span className="num">{accuracy}</span>;
  };
  const row = (id: string, name: string, of: (run: RunSummary) => ReactNode): Row => ({
    id,
    name,
    values: runs.map((run) => of(run)),
  });
  const rows = [
    row('accuracy', t('runs.comparison.accuracy'), (run) => share(mainMetrics(run))),
    row('alone', t('runs.comparison.alone'), ({ localOnly }) => share(localOnly)),
    row('central', t('runs.comparison.central'), ({ centralised }) => share(centralised)),
    row('gain', t('runs.comparison.gain'), (run) => <GainOverLocalOnly run={run} />),
    row('state', t('common.state'), ({ state }) => words.state(state)),
    row('rounds', t('runs.comparison.rounds'), ({ roundsDone, rounds }) =>
      t('runs.roundsOf', { done: format.count(roundsDone), rounds: format.count(rounds) }),
    ),
    row('time', t('runs.comparison.time'), ({ seconds }) =>
      seconds === null ? t('runs.notMeasured') : format.duration(seconds * 1000),
    ),
    row('exchanged', t('runs.comparison.exchanged'), ({ exchangedBytes }) => format.bytes(exchangedBytes)),
  ];
  return (
    <Card title={t('runs.comparison.figures')} padding="none">
      <SimpleTable
        label={t('runs.comparison.figures')}
        columns={useColumns(t('runs.comparison.figure'), records)}
        rows={[
          {
            id: 'run',
            name: t('common.run'),
            values: runs.map((run) => (
              <Link key={run.id} href={formatPlace({ kind: 'run', id: run.id })}>
                {run.id}
              </Link>
            )),
          },
          ...rows,
        ]}
        rowKey={({ id }) => id}
      />
    </Card>
  );
}

export function SettingsCompared({ records }: ComparedProps): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const rows = differingSettings(records, words, t, format).map(({ name, values }): Row => ({
    id: name,
    name: t(`runs.comparison.short.${name}`),
    values,
  }));
  const columns = useColumns(t('runs.comparison.setting'), records);
  return (
    <Card title={t('runs.comparison.settings')} padding={rows.length === 0 ? 'normal' : 'none'}>
      {rows.length === 0 ? (
        <p className="t2">{t('runs.comparison.settingsSame')}</p>
      ) : (
        <SimpleTable label={t('runs.comparison.settings')} columns={columns} rows={rows} rowKey={({ id }) => id} />
      )}
    </Card>
  );
}
