// Shows the counts summed across hospitals (feasibility, results and validation), each as a headline, a chart and a table. The study
// office and the hospitals use the same cards.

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
import { useTexts } from '../../i18n/use-texts.ts';
import { FigureTable } from '../../components/figure-table.tsx';
import { Note } from '../../components/note.tsx';
import { CountChart } from './count-chart.tsx';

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
      {cards.map(({ title, headline, doubt, warning, table, chart, notes, count }) => (
        <Card key={title} title={title}>
          <div className="stack">
            {count.topic === inStatus ? null : (
              <p>
                <strong>{headline}</strong> {doubt?.text}
              </p>
            )}
            {warning ? <Note tone="caution">{warning}</Note> : null}
            {chart && <CountChart chart={chart} />}
            {table === null ? null : <FigureTable title={title} heads={table.head} rows={table.rows} />}
            {notes.length === 0 ? null : <p className="t2 sm">{notes.join(' ')}</p>}
          </div>
        </Card>
      ))}
    </>
  );
}
