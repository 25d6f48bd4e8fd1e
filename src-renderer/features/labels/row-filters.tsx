// The filters and the order of a dataset's table. Those that few people need appear on request.

import { useState, type ReactElement } from 'react';
import { choicesOf, responds, supports, type LabelFilter, type TablePage } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { isLabelledInApp, useValueMessages, type Review } from './review.ts';

const parts = ['train', 'validation', 'test'] as const;
const orders = ['file', 'highest', 'lowest'] as const;

type RowFiltersProps = {
  readonly review: Review;
  readonly filter: LabelFilter;
  readonly shown: TablePage | null;
  readonly onChange: (changed: Partial<LabelFilter>) => void;
};

type Options<Value> = readonly (readonly [value: Value, name: string])[];

export function RowFilters({ review: { card, summary }, filter, shown, onChange }: RowFiltersProps): ReactElement {
  const { t, format } = useTexts();
  const word = useValueMessages();
  const [hasMore, setMore] = useState(
    [filter.label, filter.by, filter.part, filter.file].some((value) => value !== null),
  );
  const { answer: files } = useCallResult(
    async () => (hasMore ? await api.labels.files({ dataset: card.dataset }) : []),
    `${hasMore} ${card.version}`,
  );
  const predictions: Options<LabelFilter['predicted']> = card.form
    ? card.form.fields.flatMap((field, at) =>
        (choicesOf(field) ?? []).map(
          (value) => [{ at, value }, `${field.title ?? field.name}: ${word(value)}`] as const,
        ),
      )
    : summary.names.map((value) => [{ at: 0, value }, value]);
  return (
    <>
      <div className="labels-search">
        <TextField
          label={t('labels.search')}
          isLabelInside
          value={filter.search}
          maxLength={300}
          onChange={(search) => onChange({ search })}
        />
      </div>
      {(shown?.model || filter.predicted !== null) && (
        <Filter<LabelFilter['predicted']>
          label={t('labels.columns.predicted')}
          options={[...predictions, ['hidden', t('labels.hidden')]]}
          value={filter.predicted}
          // The likeliest cases answer "who has it?" best.
          onChange={(predicted) =>
            onChange({ predicted, order: predicted === null || predicted === 'hidden' ? 'file' : 'highest' })
          }
        />
      )}
      {shown?.model && !responds(card.task) && (
        <Select
          label={t('labels.order.title')}
          isLabelHidden
          options={orders.map((id) => ({ id, label: t(`labels.order.${id}`) }))}
          value={filter.order}
          onChange={(order) => onChange({ order })}
        />
      )}
      {supports(card.task, 'labelling') && (hasMore || !shown?.model) && (
        <Filter<number | 'skipped'>
          label={t(card.isModelLabelled ? 'common.label' : 'labels.columns.human')}
          options={[
            ...summary.names.entries(),
            ...(isLabelledInApp(card) ? [['skipped', t('labelling.skipped')] as const] : []),
          ]}
          value={filter.label}
          onChange={(label) => onChange({ label })}
        />
      )}
      {hasMore ? (
        <>
          <Filter
            label={t('labels.columns.by')}
            options={[...new Set([...summary.annotators, filter.by ?? []].flat())].map((name) => [name, name])}
            value={filter.by}
            onChange={(by) => onChange({ by })}
          />
          <Filter
            label={t('labels.columns.part')}
            options={parts.filter((part) => card.rows[part] > 0).map((part) => [part, t(`importing.split.${part}`)])}
            value={filter.part}
            onChange={(part) => onChange({ part })}
          />
          <Filter
            label={t('question.files.name')}
            options={(files ?? []).map(({ number, fileName, atMs }) => [
              number,
              `${fileName} (${format.dateTime(atMs)})`,
            ])}
            value={filter.file}
            onChange={(file) => onChange({ file })}
          />
        </>
      ) : (
        <Button variant="quiet" onPress={() => setMore(true)}>
          {t('labels.moreFilters')}
        </Button>
      )}
    </>
  );
}

type FilterProps<Value> = {
  readonly label: string;
  readonly options: Options<Value>;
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
      isLabelHidden
      options={all.map(([, name], at) => ({ id: String(at), label: `${label}: ${name}` }))}
      value={String(all.findIndex(([own]) => JSON.stringify(own) === JSON.stringify(value)))}
      onChange={(id) => onChange(all[Number(id)]?.[0] ?? null)}
    />
  );
}
