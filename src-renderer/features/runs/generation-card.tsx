// Shows a generative model's results on the test set: its metrics and, on request, some generated texts next to the expected ones.

import type { ReactElement } from 'react';
import {
  resultNumbers,
  writtenColumns,
  writtenRows,
  writtenMessages,
  type Metrics,
  type ShownAnswer,
  type TriedModel,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { CheckedText } from '../models/checked-text.tsx';
import { TextsOnRequest } from './mistakes-card.tsx';

type GenerationCardProps = {
  readonly metrics: Metrics | null;
  /** The model whose texts can be shown, or null if it is not on this computer. */
  readonly tried: TriedModel | null;
};

export function GenerationCard({ metrics, tried }: GenerationCardProps): ReactElement | null {
  const { t, language } = useTexts();
  if (metrics?.answers === undefined) return null;
  const { title, help, columns } = writtenMessages[language];
  const rows = writtenRows(metrics, language);
  return (
    <Card title={title} help={help({ rows: resultNumbers(language).testRows(metrics.answers) })}>
      <div className="stack loose">
        <SimpleTable
          label={title}
          rows={rows}
          rowKey={({ figure }) => figure}
          density="compact"
          columns={[
            { id: 'figure', header: columns.figure, isRowHeader: true, cell: ({ figure }) => figure },
            ...writtenColumns(rows).map((id) => ({
              id,
              header: columns[id],
              align: 'end' as const,
              cell: (row: (typeof rows)[number]) => <span className="num">{row[id]}</span>,
            })),
          ]}
        />
        {tried === null ? null : (
          <TextsOnRequest tried={tried} read={t('results.written.read')} label={t('results.written.list')}>
            {({ written = [] }) => written.map((answer, index) => <GeneratedExample key={index} answer={answer} />)}
          </TextsOnRequest>
        )}
      </div>
    </Card>
  );
}

function GeneratedExample({ answer }: { readonly answer: ShownAnswer }): ReactElement {
  const { t } = useTexts();
  return (
    <li className="written">
      <details>
        <summary className="sm t2">{t('results.written.input')}</summary>
        <p className="sm">{answer.input}</p>
      </details>
      <p className="sm">
        <b>{t('results.written.wanted')}</b> {answer.wanted}
      </p>
      <div className="sm">
        <b>{t('results.written.wrote')}</b>
        <CheckedText text={answer.written} checked={answer} />
        {answer.isRedrafted ? <p className="xs t2">{t('generate.chat.redrafted')}</p> : null}
      </div>
    </li>
  );
}
