// Shows a dataset's table with its filters. The enclave does the filtering and paging, so the window holds one page at a time.

import { useState, type ReactElement } from 'react';
import {
  noLabelFilter,
  supports,
  type LabelFilter,
  type TablePage,
  hasTarget,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { SegmentedControl } from '../../components/segmented-control.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useThrottled } from '../../app/use-throttled.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailureNote } from '../models/failure-text.tsx';
import { usePrediction } from '../models/use-prediction.ts';
import { RowsTable } from './rows-table.tsx';
import { type Review, isLabelledInApp } from './review.ts';
import { Button } from '../../components/button.tsx';
import { ExportTableDialog } from './export-table-dialog.tsx';

import './labels.css';

const parts = ['train', 'validation', 'test'] as const;
const searchIntervalMs = 400;

type RowsTabProps = {
  readonly review: Review;
  readonly isToReview: boolean;
  readonly onToReview: (isToReview: boolean) => void;
};

export function RowsTab({ review, isToReview, onToReview }: RowsTabProps): ReactElement {
  const { t, format } = useTexts();
  const { card, summary, earlier, revision } = review;
  const [isExporting, setExporting] = useState(false);
  const [{ page, ...chosen }, setChosen] = useState({ ...noLabelFilter, page: 0 });
  const change = (changed: Partial<LabelFilter>): void => setChosen({ ...chosen, ...changed, page: 0 });
  const filter = { ...chosen, isToReview, search: useThrottled(chosen.search, searchIntervalMs, '') };
  const prediction = usePrediction();
  const { answer, failure } = useCallResult(
    async () => await api.labels.page({ dataset: card.dataset, version: earlier, filter, page }),
    JSON.stringify([filter, page, revision, prediction?.state]),
    true,
  );
  return (
    <div className="stack loose">
      {answer && earlier === undefined && <SampleNote {...answer.sample} />}
      <div className="labels-fields">
        <SegmentedControl
          label={t('labels.columns.status')}
          options={[
            { id: 'all', label: t('labels.all') },
            { id: 'review', label: t('labels.toReview', { rows: format.count(answer?.toReview ?? 0) }) },
          ]}
          value={isToReview ? 'review' : 'all'}
          onChange={(id) => {
            change({});
            onToReview(id === 'review');
          }}
        />
        <p className="t2 num" role="status">
          {answer && t('labels.matches', { shown: format.count(answer.matches), total: format.count(answer.total) })}
        </p>
        <Button icon="download" onPress={() => setExporting(true)}>
          {t('labels.export.open')}
        </Button>
      </div>
      <div className="labels-fields">
        <TextField
          label={t('labels.search')}
          value={chosen.search}
          maxLength={300}
          onChange={(search) => change({ search })}
        />
        {supports(card.task, 'labelling') ? (
          <Filter<number | 'skipped'>
            label={t('common.label')}
            options={[
              ...summary.names.entries(),
              ...(isLabelledInApp(card) ? [['skipped', t('labelling.skipped')] as const] : []),
            ]}
            value={chosen.label}
            onChange={(label) => change({ label })}
          />
        ) : null}
        {summary.annotators.length > 1 || chosen.by !== null ? (
          <Filter
            label={t('labels.columns.by')}
            options={[...new Set([...summary.annotators, chosen.by ?? []].flat())].map((name) => [name, name])}
            value={chosen.by}
            onChange={(by) => change({ by })}
          />
        ) : null}
        <Filter
          label={t('labels.columns.part')}
          options={parts.filter((part) => card.rows[part] > 0).map((part) => [part, t(`importing.split.${part}`)])}
          value={chosen.part}
          onChange={(part) => change({ part })}
        />
        {earlier === undefined && hasTarget(card.task) && (
          <TextField label={t('labels.reviewer')} maxLength={300} {...review.nameField} />
        )}
      </div>
      {isExporting && <ExportTableDialog review={review} version={earlier} onClose={() => setExporting(false)} />}
      {failure === null ? null : <FailureNote failure={failure} />}
      {answer?.rows[0]?.sourceRow === null && card.recordId === undefined ? (
        <Note tone="caution">{t('labels.noSourceRows')}</Note>
      ) : null}
      {answer === null || failure !== null || answer.matches === 0 ? null : (
        <RowsTable review={review} shown={answer} onPage={(next) => setChosen({ ...chosen, page: next })} />
      )}
    </div>
  );
}

/** Says how the model in use does on the random sample of added letters. */
function SampleNote({ open, checked, right }: TablePage['sample']): ReactElement | null {
  const { t } = useTexts();
  if (open + checked === 0) return null;
  return (
    <p className="t2">
      {checked > 0 && t('review.sample.checked', { right, checked })}{' '}
      {open > 0 && t('review.sample.open', { count: open })}
    </p>
  );
}

type FilterProps<Value> = {
  readonly label: string;
  readonly options: readonly (readonly [value: Value, name: string])[];
  /** Null selects all rows. */
  readonly value: Value | null;
  readonly onChange: (value: Value | null) => void;
};

function Filter<Value>({ label, options, value, onChange }: FilterProps<Value>): ReactElement {
  const { t } = useTexts();
  const all = [[null, t('labels.all')] as const, ...options];
  return (
    <Select
      label={label}
      options={all.map(([, name], at) => ({ id: String(at), label: name }))}
      value={String(all.findIndex(([own]) => own === value))}
      onChange={(id) => onChange(all[Number(id)]?.[0] ?? null)}
    />
  );
}
