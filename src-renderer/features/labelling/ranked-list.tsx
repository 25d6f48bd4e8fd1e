// Lists texts in the order of how well they match the description. Choosing a passage opens its text for labelling.

import { useState, type ReactElement } from 'react';
import { rankedPageSize, type RankedRow, type RankingProgress } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { detailOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { Pager } from '../../components/table-tools.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type MatchListProps = {
  readonly rows: readonly RankedRow[];
  readonly label: string;
  /** The number of rows before the first. */
  readonly offset?: number;
  readonly choose: (row: number) => void;
};

export function MatchList({ rows, label, offset = 0, choose }: MatchListProps): ReactElement {
  const { t, format } = useTexts();
  return (
    <ol className="matches" aria-label={label}>
      {rows.map(({ row, passage, status }, at) => (
        <li key={row}>
          {/* The second click of a double click is ignored, because the list has moved up by then. */}
          <button type="button" onClick={({ detail }) => (detail < 2 ? choose(row) : undefined)}>
            <span className="t2 num">{format.count(offset + at + 1)}</span>
            <span className="passage">{passage}</span>
            {status && (
              <Tag tone={status === 'denied' || status === 'similar' ? 'neutral' : 'accent'}>
                {t(`labelling.search.statuses.${status}`)}
              </Tag>
            )}
          </button>
        </li>
      ))}
    </ol>
  );
}

type RankedListProps = Pick<MatchListProps, 'choose'> & {
  readonly dataset: string;
  readonly progress: RankingProgress;
  readonly onClose: () => void;
};

export function RankedList({ dataset, progress, choose, onClose }: RankedListProps): ReactElement {
  const { t, format } = useTexts();
  const [page, setPage] = useState(0);
  const { read, candidates, isDone } = progress;
  const ask = async () => await api.labelling.ranked({ dataset, page });
  const { answer, failure } = useCallResult(ask, JSON.stringify([dataset, page, read]), true);
  const { rows = [], total = 0 } = answer ?? {};
  const open = (row: number): void => {
    choose(row);
    onClose();
  };
  return (
    <Dialog title={t('labelling.search.allTitle')} size="lg" onClose={onClose}>
      <div className="stack ranked-list">
        <p className="t2 sm">
          <Tag tone="caution">{t('labelling.search.unmeasured')}</Tag>{' '}
          {t('labelling.search.allHelp', { count: format.count(total) })}{' '}
          {!isDone && t('labelling.search.ranking', { read: format.count(read), candidates: format.count(candidates) })}
        </p>
        {failure && <Note tone="danger">{detailOf(failure)}</Note>}
        {rows.length > 0 && (
          <MatchList rows={rows} label={t('labelling.search.allTitle')} offset={page * rankedPageSize} choose={open} />
        )}
        <Pager page={page} pageCount={Math.ceil(total / rankedPageSize)} onPage={setPage} />
      </div>
    </Dialog>
  );
}
