// Shows the counts summed across hospitals (feasibility, results and validation), each as a headline and a table. The study office and the
// hospitals use the same cards.

import type { ReactElement } from 'react';
import {
  describeCount,
  resultsFirst,
  withHospitalNames,
  type CountView,
  type OfficeRecord,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type CountCardsProps = {
  readonly counts: readonly CountView[];
  readonly terms: StudyView['terms'];
  /** The hospitals' names, if more are known than the terms list. */
  readonly names?: OfficeRecord['names'];
  /** The topic whose headline is already the study's status. */
  readonly inStatus?: CountView['topic'] | undefined;
};

/** Counts that are still being collected get no card, because the status line reports them. */
export function CountCards({ counts, terms, names = terms.names, inStatus }: CountCardsProps): ReactElement {
  const { language } = useTexts();
  const cards = resultsFirst(withHospitalNames({ names }, counts))
    .filter(({ training }) => training !== 'called-off')
    .map((count) => ({ ...describeCount(count, terms, language), count }))
    .filter(({ table, count }) => table !== null || count.state === 'too-few');
  return (
    <>
      {cards.map(({ title, headline, doubt, table, notes, count }) => (
        <Card key={title} title={title}>
          <div className="stack">
            {count.topic === inStatus ? null : (
              <p>
                <strong>{headline}</strong> {doubt?.text}
              </p>
            )}
            {table === null ? null : (
              <SimpleTable
                label={title}
                density="compact"
                rows={table.rows}
                rowKey={(row) => row.join(' ')}
                columns={table.head.map((header, at) => ({
                  id: header,
                  header,
                  ...(at === 0 ? { isRowHeader: true } : { align: 'end' }),
                  cell: (row: readonly string[]) => (at === 0 ? row[at] : <span className="num">{row[at]}</span>),
                }))}
              />
            )}
            {notes.length === 0 ? null : <p className="t2 sm">{notes.join(' ')}</p>}
          </div>
        </Card>
      ))}
    </>
  );
}
