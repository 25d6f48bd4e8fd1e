// Shows how well a binary classifier detects the positive label: its metrics next to the word-count baseline's, and its curves with the
// threshold marked. For a task with per-label metrics, it shows a table of those instead.

import type { ReactElement } from 'react';
import {
  caseMessages,
  curvesOf,
  figureRows,
  sayCases,
  withFolds,
  labelTable,
  type FigureRow,
  type FindingCurve,
  type Metrics,
  type TriedModel,
  type LabelTable,
  modelsTable,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useChartView } from './use-chart-view.ts';

type CasesCardsProps = {
  readonly metrics: Metrics | null;
  readonly tried: TriedModel;
  readonly isSimulated: boolean;
};

export function CasesCards({ metrics, tried, isSimulated }: CasesCardsProps): ReactElement | null {
  const { t, format, language } = useTexts();
  const table = labelTable(metrics, language);
  if (table !== null) return <TableCard {...table} />;
  if (metrics?.finding === undefined) return null;
  const { finding, baseline } = metrics;
  const { title, columns, interval } = caseMessages[language];
  const number = (id: 'value' | 'interval' | 'words', header: string): DataColumn<FigureRow> => ({
    id,
    header,
    align: 'end',
    cell: (row) => <span className="num">{row[id]}</span>,
  });
  const curves = curvesOf(finding, language);
  return (
    <>
      <Card
        title={title({ label: finding.label })}
        help={withFolds(sayCases(finding, language), metrics, language)}
        foot={
          finding.threshold === undefined
            ? undefined
            : t('results.threshold.now', { label: finding.label, threshold: format.percent(finding.threshold) })
        }
        padding="none"
      >
        <SimpleTable
          label={title({ label: finding.label })}
          rows={figureRows(metrics, language)}
          rowKey={({ name }) => name}
          density="compact"
          columns={[
            { id: 'name', header: columns.figure, isRowHeader: true, cell: ({ name }) => name },
            {
              id: 'meaning',
              header: columns.meaning,
              priority: 2,
              cell: (row) => <span className="t2">{row.meaning}</span>,
            },
            number('value', columns.model),
            number('interval', interval),
            ...(baseline === undefined ? [] : [number('words', columns.words)]),
          ]}
        />
      </Card>
      {curves.length === 0 ? null : (
        <div className="split even">
          {curves.map((curve) => (
            <CurveCard key={curve.id} curve={curve} of={tried} isSimulated={isSimulated} />
          ))}
        </div>
      )}
    </>
  );
}

/** Shows the baseline, the linear stage and the fine-tuned model side by side. */
export function ModelsCard({ metrics }: Pick<CasesCardsProps, 'metrics'>): ReactElement | null {
  const table = modelsTable(metrics, useTexts().language);
  return table && <TableCard {...table} />;
}

function TableCard({ title, help, heads, rows }: LabelTable): ReactElement {
  const columns = heads.map((header, at): DataColumn<readonly string[]> =>
    at === 0
      ? { id: header, header, isRowHeader: true, cell: ([label]) => label }
      : { id: header, header, align: 'end', cell: (row) => <span className="num">{row[at]}</span> },
  );
  return (
    <Card title={title} {...(help === null ? {} : { help })} padding="none">
      <SimpleTable label={title} rows={rows} rowKey={([label = '']) => label} density="compact" columns={columns} />
    </Card>
  );
}

type CurveCardProps = { readonly curve: FindingCurve; readonly of: TriedModel; readonly isSimulated: boolean };

function CurveCard({ curve, of, isSimulated }: CurveCardProps): ReactElement {
  const { t, format, language } = useTexts();
  const { view, onViewChange } = useChartView();
  const { id, title, xLabel, yLabel, values, chance, mark } = curve;
  const words = caseMessages[language];
  return (
    <ChartWithTable
      title={title}
      caption={of.from === 'study' ? t('counts.localCurve') : words.onTestRows}
      xLabel={xLabel}
      yFormat={(value) => format.percent(value)}
      yTickFormat={(value) => format.percent(value, 0)}
      x={values.map((_, hundredths) => hundredths)}
      series={[
        { id: 'chance', label: words.chance, values: chance, styleIndex: 1 },
        { id: 'model', label: yLabel, values, isGlobal: true },
      ]}
      mark={mark}
      yRange={[0, 1]}
      hasEndValues={false}
      view={view}
      onViewChange={onViewChange}
      isSimulated={isSimulated}
      fileName={`${id}-${of.id}`}
    />
  );
}
