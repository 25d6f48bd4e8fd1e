// Reviews the rows that the table's filters select, in the table's order.

import { useEffect, useState, type ReactElement } from 'react';
import {
  noLabelFilter,
  type DatasetCard,
  type DatasetEntry,
  type ReviewSummary,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { api } from '../../app/api.ts';
import { go } from '../../app/places.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { usePrediction } from '../models/use-prediction.ts';
import { ReviewView } from './review-view.tsx';
import { useReviewStore, type TableQuery } from './review-store.ts';
import { ReviewerField } from './reviewer-field.tsx';
import { useTableLetter } from './table-letter.ts';
import { useRowQueue } from './use-row-queue.ts';

export function TableQueue({ entry: { card } }: { readonly entry: DatasetEntry }): ReactElement {
  const { dataset } = card;
  // After a reload there is no query, and the letters that need a review are the likeliest wish.
  const [query] = useState<TableQuery>(() => {
    const { query: last } = useReviewStore.getState();
    return last?.dataset === dataset
      ? last
      : { dataset, version: undefined, filter: { ...noLabelFilter, isToReview: true }, page: 0 };
  });
  const { version } = query;
  const { answer, failure } = useCallResult(async () =>
    version === undefined
      ? { card, summary: await api.labels.summary({ dataset }) }
      : await api.labels.ofVersion({ dataset, version }),
  );
  if (answer === null) return <Unread failure={failure} shapes={['lines']} />;
  return <Rows card={answer.card} summary={answer.summary} query={query} />;
}

type RowsProps = {
  readonly card: DatasetCard;
  readonly summary: ReviewSummary;
  readonly query: TableQuery;
};

function Rows({
  card,
  summary: { names, by, question },
  query: { dataset, version, filter },
}: RowsProps): ReactElement {
  const { t, format } = useTexts();
  const isReadOnly = version !== undefined;
  const { queue, position, settled } = useRowQueue({
    dataset,
    batchFrom: async () => ({ rows: await api.labels.queue({ dataset, version, filter }), later: 0, next: 0, by }),
    firstRow: useReviewStore.getState().firstRow,
    read: async (row) => await api.labels.text({ dataset, version, row }),
    letterOf: useTableLetter({ card, names }, isReadOnly),
  });
  // A letter that was just added or redacted gets its prediction while it is shown.
  const isPredicted = usePrediction()?.state === 'done';
  useEffect(() => (isPredicted && position !== null ? queue.reload() : undefined), [isPredicted]);
  const tab = isReadOnly ? 'details' : filter.isToReview ? 'review' : 'letters';
  return (
    <ReviewView
      card={card}
      tab={tab}
      title={
        isReadOnly ? t('question.earlier', { version: format.count(version) }) : question || t('app.places.review')
      }
      progress={
        position && queue.letter
          ? `${t('review.position', { at: format.count(position.at), rows: format.count(position.rows) })}${isReadOnly ? '' : ` · ${t('review.savedCount', { saved: format.count(position.saved) })}`}`
          : undefined
      }
      actions={
        <>
          {!isReadOnly && <ReviewerField usual={by} />}
          <Button
            variant={queue.letter === null ? 'primary' : undefined}
            onPress={() => void settled().then(() => go({ kind: 'dataset', name: dataset, tab }))}
          >
            {t('labelling.finish')}
          </Button>
        </>
      }
      queue={{ ...queue, confirmsEmpty: true, isReadOnly }}
      end={t('review.end', {
        saved: format.count(position?.saved ?? 0),
        skipped: format.count(position?.skipped ?? 0),
      })}
    />
  );
}
