// The table of a finished run's hospitals: each one's data, and whether federated training beat its local-only training.

import type { ReactElement } from 'react';
import { verdictOn, type RunRecord } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SeriesName } from '../../components/charts/series-swatch.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import type { VerdictKind } from '../../components/verdict-shape.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hospitalRows, type HospitalRow } from './hospital-rows.ts';
import { styleOf } from './run-chart-data.ts';
import { useLabelNames } from '../models/use-answer-words.ts';

const shapes: Readonly<Record<ReturnType<typeof verdictOn>, VerdictKind>> = {
  few: 'notChecked',
  better: 'proved',
  same: 'notChecked',
  worse: 'caution',
};

export function RunHospitalsCard({ record }: { readonly record: RunRecord }): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const { summary, plan } = record;
  const wordOf = useLabelNames(summary);
  const rows = hospitalRows(record);
  const all = rows.at(-1);
  const percent = (share: number | null): string => (share === null ? t('runs.notMeasured') : format.percent(share));
  const notMeasured = <span className="t3">{t('runs.notMeasured')}</span>;
  const columns: readonly DataColumn<HospitalRow>[] = [
    {
      id: 'name',
      header: t('common.hospital'),
      isRowHeader: true,
      cell: (row) => (
        <SeriesName
          styleIndex={row.id === null ? null : styleOf(row.id, rows.indexOf(row))}
          name={row.id === null ? t('runs.hospitals.all') : words.hospital(row.id)}
        />
      ),
    },
    {
      id: 'rows',
      header: t('runs.hospitals.rows'),
      align: 'end',
      priority: 3,
      cell: ({ examples }) => format.count(examples),
    },
    ...(all?.share == null
      ? []
      : [
          {
            id: 'share',
            header: t('runs.hospitals.share', { label: wordOf(plan?.recipe.labels.at(-1) ?? '') }),
            align: 'end' as const,
            priority: 3 as const,
            cell: ({ share }: HospitalRow) => percent(share),
          },
        ]),
  ];
  const isCompared = rows.some(({ comparison }) => comparison !== null);
  const compared: readonly DataColumn<HospitalRow>[] = [
    {
      id: 'alone',
      header: t('runs.hospitals.alone'),
      align: 'end',
      cell: ({ comparison }) =>
        comparison === null ? (
          notMeasured
        ) : (
          <span className="num">{results.score(comparison.measure, comparison.alone.share)}</span>
        ),
    },
    {
      id: 'together',
      header: t('runs.hospitals.together'),
      align: 'end',
      cell: ({ comparison }) =>
        comparison === null ? (
          notMeasured
        ) : (
          <b className="num">{results.score(comparison.measure, comparison.together.share)}</b>
        ),
    },
    {
      id: 'difference',
      header: t(
        all?.comparison?.measure === 'auroc' ? 'runs.hospitals.differenceInAuroc' : 'runs.hospitals.difference',
      ),
      align: 'end',
      priority: 2,
      cell: ({ comparison }) =>
        comparison === null ? null : (
          <span className="num">
            {t('runs.hospitals.differenceValue', {
              difference: results.scaleOf(comparison.measure).difference(comparison.difference.difference),
              between: results.scaleOf(comparison.measure).between(comparison.difference),
            })}
          </span>
        ),
    },
    {
      id: 'joining',
      header: t('runs.hospitals.joining'),
      cell: ({ comparison }) => {
        if (comparison === null) return null;
        const verdict = verdictOn(comparison);
        return <Verdict kind={shapes[verdict]}>{t(`runs.hospitals.verdict.${verdict}`)}</Verdict>;
      },
    },
  ];
  return (
    <Card
      title={t('common.hospitals')}
      {...(isCompared && { help: t('runs.hospitals.help') })}
      padding="none"
      foot={
        all?.comparison == null
          ? summary.localOnly === null
            ? t('runs.hospitals.footEarly')
            : undefined
          : t('runs.hospitals.footAll', { examples: format.count(all.comparison.alone.examples) })
      }
    >
      <SimpleTable
        label={t('common.hospitals')}
        rows={rows.slice(0, -1)}
        rowKey={({ id }) => id ?? 'all'}
        columns={isCompared ? [...columns, ...compared] : columns}
        foot={all}
      />
    </Card>
  );
}
