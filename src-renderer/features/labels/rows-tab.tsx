// Shows a dataset's table. The enclave does the filtering and paging, so the window holds one page at a time.

import { useEffect, useState, type ReactElement } from 'react';
import type { LabelFilter, TablePage } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { SegmentedControl } from '../../components/segmented-control.tsx';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useThrottled } from '../../app/use-throttled.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailureNote } from '../models/failure-text.tsx';
import { usePrediction } from '../models/use-prediction.ts';
import { queryOf, reviewRows, useReviewStore } from '../review/review-store.ts';
import { ExportTableDialog } from './export-table-dialog.tsx';
import type { Review } from './review.ts';
import { RowFilters } from './row-filters.tsx';
import { RowsTable } from './rows-table.tsx';
import './labels.css';

const searchIntervalMs = 400;

type RowsTabProps = {
  readonly review: Review;
  readonly isToReview: boolean;
  readonly onToReview: (isToReview: boolean) => void;
};

export function RowsTab({ review, isToReview, onToReview }: RowsTabProps): ReactElement {
  const { t, format } = useTexts();
  const { card, earlier, revision } = review;
  const { dataset } = card;
  const [isExporting, setExporting] = useState(false);
  // The table returns from a review with the filters that it had.
  const [chosen, setChosen] = useState(() => queryOf(useReviewStore.getState(), dataset, earlier));
  useEffect(() => useReviewStore.setState({ query: null }), []);
  const change = (changed: Partial<LabelFilter>): void =>
    setChosen({ ...chosen, filter: { ...chosen.filter, ...changed }, page: 0 });
  const search = useThrottled(chosen.filter.search, searchIntervalMs, '');
  const query = { ...chosen, filter: { ...chosen.filter, isToReview, search } };
  const prediction = usePrediction();
  const { answer, failure } = useCallResult(
    async () => await api.labels.page(query),
    JSON.stringify([query, revision, prediction?.state]),
    true,
  );
  const remarkOn = useRemark(review, query.filter);
  const remark = answer && remarkOn(answer);
  const toReview = answer?.toReview ?? 0;
  return (
    <div className="stack">
      <div className="labels-fields">
        <SegmentedControl
          label={t('labels.columns.status')}
          options={[
            { id: 'all', label: t('labels.all') },
            { id: 'review', label: t('labels.toReview', { rows: format.count(toReview) }) },
          ]}
          value={isToReview ? 'review' : 'all'}
          onChange={(id) => {
            change({});
            onToReview(id === 'review');
          }}
        />
        <RowFilters review={review} filter={chosen.filter} shown={answer} onChange={change} />
      </div>
      <div className="row labels-summary">
        {earlier === undefined && answer !== null && answer.matches > 0 && (
          <Button variant={isToReview ? 'primary' : undefined} onPress={() => reviewRows(query, null)}>
            {t('labels.review', { count: answer.matches, rows: format.count(answer.matches) })}
          </Button>
        )}
        <p className="t2 sm grow">
          <span className="num" role="status">
            {answer && t('labels.matches', { shown: format.count(answer.matches), total: format.count(answer.total) })}
          </span>
          {remark && <span> · {remark}</span>}
        </p>
        <Button icon="download" onPress={() => setExporting(true)}>
          {t('labels.export.open')}
        </Button>
      </div>
      {isExporting && <ExportTableDialog review={review} version={earlier} onClose={() => setExporting(false)} />}
      {failure === null ? null : <FailureNote failure={failure} />}
      {answer?.rows[0]?.sourceRow === null && card.recordId === undefined ? (
        <Note tone="caution">{t('labels.noSourceRows')}</Note>
      ) : null}
      {answer === null || failure !== null || answer.matches === 0 ? null : (
        <RowsTable
          review={review}
          shown={answer}
          onPage={(page) => setChosen({ ...chosen, page })}
          onOpen={(row) => reviewRows(query, row)}
        />
      )}
    </div>
  );
}

/** Returns a function that explains which rows a page lists or lacks, or else says how the model does in the random check. */
function useRemark({ card, earlier }: Review, { predicted }: LabelFilter): (shown: TablePage) => string {
  const { t, format } = useTexts();
  return ({ total, hidden, ofPatient, model, sample: { open, checked, right } }) => {
    const left = card.rows.train + card.rows.validation + card.rows.test - total;
    if (ofPatient > 0) return t('labels.ofPatient', { rows: format.count(ofPatient) });
    if (earlier !== undefined) return left > 0 ? t('labels.leftSince', { rows: format.count(left) }) : '';
    if (predicted !== null && predicted !== 'hidden' && hidden > 0) return t('labels.notListed', { count: hidden });
    if (open + checked === 0) return model ? t('labels.model.predicts') : '';
    const sentences = [
      checked > 0 && t('review.sample.checked', { right, checked }),
      open > 0 && t('review.sample.open', { rows: open }),
    ];
    return sentences.filter(Boolean).join(' ');
  };
}
