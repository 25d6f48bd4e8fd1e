// The table of adapters from runs, with buttons to use and export them. Adapters from simulations are marked as simulated.

import type { ReactElement, ReactNode } from 'react';
import { mainMetrics, mainScore, type RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Link } from '../../components/link.tsx';
import { SimulatedTag } from '../../components/tag.tsx';
import { formatPlace } from '../../app/places.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { UseModelButton } from './use-model-button.tsx';
import { useRoundsColumn } from '../runs/runs-table.tsx';
import { askHowToExport } from '../frame/run-dialogs.tsx';

const runKey = ({ id }: RunSummary): string => id;

export function AdaptersTable({ rows }: { readonly rows: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const roundsColumn = useRoundsColumn();
  const accuracyCell = (run: RunSummary): ReactNode => {
    const accuracy = results.brief(mainMetrics(run));
    if (accuracy === null) return <span className="t3">{t('models.adapters.notTested')}</span>;
    return <span className="num">{accuracy}</span>;
  };
  return (
    <DataTable
      label={t('models.adapters.title')}
      rows={rows}
      rowKey={runKey}
      defaultSort={{ column: 'run', direction: 'descending' }}
      columns={[
        {
          id: 'run',
          header: t('models.adapters.run'),
          isRowHeader: true,
          sortBy: ({ createdAtMs }) => createdAtMs,
          cell: (run) => <Link href={formatPlace({ kind: 'run', id: run.id })}>{words.name(run)}</Link>,
        },
        {
          id: 'base',
          header: t('common.baseModel'),
          priority: 3,
          sortBy: ({ model }) => model,
          cell: ({ model }) => model ?? '',
        },
        {
          id: 'kind',
          header: t('common.adapter'),
          priority: 2,
          sortBy: (run) => words.adapter(run, null),
          cell: (run) => words.adapter(run, null),
        },
        roundsColumn,
        {
          id: 'accuracy',
          header: t('models.adapters.accuracy'),
          align: 'end',
          sortBy: (run) => mainScore(mainMetrics(run)),
          cell: accuracyCell,
        },
        {
          id: 'attestation',
          header: t('common.attestation'),
          priority: 2,
          cell: ({ kind }) => (kind === 'simulate' ? <SimulatedTag /> : ''),
        },
        {
          id: 'actions',
          header: t('common.actions'),
          isHeaderHidden: true,
          align: 'end',
          cell: (run) => (
            <span className="cell-actions">
              <UseModelButton tried={{ id: run.id, from: 'run' }} rowName={words.name(run)} />
              {run.trial === null ? (
                <Button
                  size="sm"
                  label={t('models.adapters.exportLabel', { run: words.name(run) })}
                  onPress={() => askHowToExport('runs', run.id)}
                >
                  {t('common.exportAdapter')}
                </Button>
              ) : null}
            </span>
          ),
        },
      ]}
    />
  );
}
