// Reviews the rows that the table's filters select, in the table's order.

import { useEffect, useState, type ReactElement } from 'react';
import { z } from 'zod';
import {
  noLabelFilter,
  type DatasetCard,
  type DatasetEntry,
  type ReviewSummary,
  labelFilterSchema,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { formatPlace, go, rememberPlace } from '../../app/places.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { usePrediction } from '../models/use-prediction.ts';
import { useQuestionTitle } from './question-title.ts';
import { ReviewView } from './review-view.tsx';
import { useReviewStore, type TableQuery } from './review-store.ts';
import { ReviewerField } from './reviewer-field.tsx';
import { useTableLetter } from './table-letter.ts';
import { useRowQueue } from './use-row-queue.ts';

type Start = { readonly query: TableQuery; readonly firstRow: number | null };

/**
 * A review survives a reload, because its filter and its current row are kept in the entry of the browser's history. The browser may write
 * that to the disk, so it never holds the search, which may be a patient's ID.
 */
const savedSchema = z.object({
  version: z.int().optional(),
  filter: labelFilterSchema,
  hadSearch: z.boolean(),
  row: z.int().nullable(),
});

const savedReview = ({ version, filter }: TableQuery, row: number | null): z.infer<typeof savedSchema> => ({
  version,
  filter: { ...filter, search: '' },
  hadSearch: filter.search !== '',
  row,
});

/** Returns the review that `savedReview` describes, `search-lost` if its rows cannot be selected again, and null for any other state. */
function reloadedReview(dataset: string, state: unknown) {
  const saved = savedSchema.safeParse(state).data;
  if (saved === undefined) return null;
  const { version, filter, hadSearch, row } = saved;
  return hadSearch ? 'search-lost' : { query: { dataset, version, filter, page: 0 }, firstRow: row };
}

/** Returns null after a reload that has lost the review's search. */
function startOf(dataset: string): Start | null {
  const { query, firstRow } = useReviewStore.getState();
  const reloaded = reloadedReview(dataset, window.history.state);
  if (reloaded !== null && reloaded !== 'search-lost') return reloaded;
  if (query?.dataset === dataset) return { query, firstRow };
  if (reloaded === 'search-lost') return null;
  // A link has no query, and the letters that need a review are the likeliest wish.
  const filter = { ...noLabelFilter, isToReview: true };
  return { query: { dataset, version: undefined, filter, page: 0 }, firstRow: null };
}

export function TableQueue({ entry }: { readonly entry: DatasetEntry }): ReactElement | null {
  const { card } = entry;
  const { t } = useTexts();
  const question = useQuestionTitle(entry);
  const [start] = useState(() => startOf(card.dataset));
  useEffect(() => {
    if (start !== null) return;
    toasts.show({ tone: 'info', message: t('review.searchLost') });
    window.location.replace(formatPlace({ kind: 'dataset', name: card.dataset, tab: 'letters' }));
  }, []);
  return start && <StartedQueue card={card} question={question} {...start} />;
}

type QueueProps = Start & { readonly card: DatasetCard; readonly question: string | undefined };

function StartedQueue({ card, question, query, firstRow }: QueueProps): ReactElement {
  const { dataset } = card;
  const { version } = query;
  const { answer, failure } = useCallResult(async () =>
    version === undefined
      ? { card, summary: await api.labels.summary({ dataset }) }
      : await api.labels.ofVersion({ dataset, version }),
  );
  if (answer === null) return <Unread failure={failure} shapes={['lines']} />;
  return <Rows card={answer.card} question={question} summary={answer.summary} query={query} firstRow={firstRow} />;
}

type RowsProps = QueueProps & { readonly summary: ReviewSummary };

function Rows({ card, question, summary: { names, by }, query, firstRow }: RowsProps): ReactElement {
  const { dataset, version, filter } = query;
  const { t, format } = useTexts();
  const isReadOnly = version !== undefined;
  const { queue, position, settled } = useRowQueue({
    dataset,
    batchFrom: async () => ({ rows: await api.labels.queue({ dataset, version, filter }), later: 0, next: 0, by }),
    firstRow,
    read: async (row) => await api.labels.text({ dataset, version, row }),
    letterOf: useTableLetter({ card, names }, isReadOnly),
  });
  // A letter that was just added or redacted gets its prediction while it is shown.
  const isPredicted = usePrediction()?.state === 'done';
  useEffect(() => (isPredicted && position !== null ? queue.reload() : undefined), [isPredicted]);
  const row = queue.letter?.row ?? firstRow;
  useEffect(() => window.history.replaceState(savedReview(query, row), ''), [row]);
  const tab = isReadOnly ? 'details' : filter.isToReview ? 'review' : 'letters';
  const finish = async (): Promise<void> => {
    const isStillHere = rememberPlace();
    await settled();
    if (isStillHere()) go({ kind: 'dataset', name: dataset, tab });
  };
  return (
    <ReviewView
      card={card}
      tab={tab}
      title={
        isReadOnly ? t('question.earlier', { version: format.count(version) }) : (question ?? t('app.places.review'))
      }
      progress={
        position && queue.letter
          ? `${t('review.position', { at: format.count(position.at), rows: format.count(position.rows) })}${isReadOnly ? '' : ` · ${t('review.savedCount', { saved: format.count(position.saved) })}`}`
          : undefined
      }
      actions={
        <>
          {!isReadOnly && <ReviewerField usual={by} />}
          <Button variant={queue.letter === null ? 'primary' : undefined} onPress={() => void finish()}>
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
