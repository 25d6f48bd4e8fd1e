// Opens one row of a dataset's table with its whole redacted text, so that its value can be corrected.

import { useState, type ReactElement, type ReactNode } from 'react';
import {
  entryOf,
  renderMessage,
  typedValue,
  typeSentence,
  type TableRow,
  type EarlierValue,
  type TextCorrection,
  hasTarget,
  supports,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { LabelPicker } from './label-picker.tsx';
import { RowText, useRowText } from './label-table.tsx';
import { useValueMessages, type Review } from './review.ts';
import { Note } from '../../components/note.tsx';
import { fieldEntry, suggestedLabels, suggestionsOf } from './form-entries.ts';
import { ResponseEditor, SpansEditor } from './text-editors.tsx';

type RowProps = { readonly review: Review; readonly row: TableRow };
type RowDialogProps = RowProps & { readonly version: number; readonly title: string; readonly onClose: () => void };

export function RowLabel({ review, row }: RowProps): ReactElement {
  const { t } = useTexts();
  return (
    <LabelPicker
      review={review}
      row={row}
      suggested={suggestedLabels(row, review.summary.names)}
      placeholder={row.human === null ? t('labels.agreement.choose') : undefined}
    />
  );
}

export function RowDialog(props: RowDialogProps): ReactElement {
  const { card, earlier } = props.review;
  return card.form !== undefined && earlier === undefined ? <FormDialog {...props} /> : <ValueDialog {...props} />;
}

function ValueDialog({ review, row, title, onClose }: RowDialogProps): ReactElement {
  const { t } = useTexts();
  const word = useValueMessages();
  const { card, earlier, by } = review;
  const fetched = useRowText(review, row.row);
  const text = fetched.answer;
  const correct = async (value: TextCorrection['value']): Promise<void> => {
    if (await succeeds(api.labels.correct({ dataset: card.dataset, row: row.row, by, value }))) onClose();
    review.refresh();
  };
  const suggested = suggestionsOf(row)?.[0]?.value;
  const isPrefilled =
    row.human === null &&
    earlier === undefined &&
    !supports(card.task, 'labelling') &&
    (text?.spans ? text.suggestedSpans : suggested) !== undefined;
  const editor = (): ReactNode => {
    if (earlier !== undefined) return row.human?.map((value) => word(value)).join(' · ');
    if (supports(card.task, 'labelling')) return <RowLabel review={review} row={row} />;
    if (text === null) return null;
    if (text.spans)
      return (
        <SpansEditor
          text={text.first}
          labels={review.summary.names}
          first={row.human === null ? text.suggestedSpans : text.spans}
          onSave={correct}
        />
      );
    return <ResponseEditor first={(row.human?.[0] ?? suggested)?.toString()} onSave={correct} />;
  };
  return (
    <Dialog size="lg" title={title} onClose={onClose}>
      <div className="stack loose">
        <RowText {...fetched} />
        {isPrefilled && <p className="t2 sm">{t('review.edit.prefilled')}</p>}
        <KeyValues
          items={[
            hasTarget(card.task) && {
              term: t(card.isModelLabelled ? 'common.label' : 'labels.columns.human'),
              value: editor(),
            },
            row.predicted !== null && {
              term: t('labels.columns.predicted'),
              value: row.predicted.map(({ value }) => word(value)).join(' · '),
            },
            row.by !== null && { term: t('labels.columns.by'), value: row.by },
            { term: t('labels.columns.part'), value: t(`importing.split.${row.part}`) },
          ]}
        />
        {row.part === 'test' && row.predicted ? <p className="t2 sm">{t('labels.testRow')}</p> : null}
        <RowHistory history={text?.history ?? []} />
      </div>
    </Dialog>
  );
}

function RowHistory({ history }: { readonly history: readonly EarlierValue[] }): ReactElement | null {
  const { t, format } = useTexts();
  const word = useValueMessages();
  if (history.length === 0) return null;
  return (
    <ul className="t2 sm" aria-label={t('review.history.title')}>
      {history.map(({ values, by, untilMs, fileName }, at) => (
        <li key={at}>
          {t(values === null ? 'review.history.text' : 'review.history.value', {
            time: format.dateTime(untilMs),
            value: values?.map((value) => word(value)).join(' · ') ?? '',
            by: by ?? t('labels.statuses.imported'),
          })}{' '}
          {fileName !== undefined && t('review.history.replacedBy', { file: fileName })}
        </li>
      ))}
    </ul>
  );
}

function FormDialog({ review, row: opened, version, title, onClose }: RowDialogProps): ReactElement {
  const { t, format, language } = useTexts();
  const { row, part, human } = opened;
  const predicted = suggestionsOf(opened);
  const word = useValueMessages();
  const { dataset, form } = review.card;
  const fetched = useRowText(review, row);
  const text = fetched.answer;
  const [typed, setTyped] = useState<Readonly<Record<number, string>>>({});
  const [isChecked, setChecked] = useState(false);
  const values = (form?.fields ?? []).map((field, at) => {
    const drafted = text?.draft?.find(({ name, entry }) => name === field.name && entry !== '');
    const own = fieldEntry(opened, at, typed[at] ?? drafted?.entry);
    return { ...own, field, isInvalid: own.isSent && typedValue(field, own.entry, text?.first ?? '') === undefined };
  });
  const unanswered = values.filter(({ isUnanswered }) => isUnanswered).map(({ field }) => field.title ?? field.name);
  const save = async ({ allowsUnanswered = false } = {}): Promise<void> => {
    setChecked(true);
    if (values.some(({ isInvalid }) => isInvalid) || (unanswered.length > 0 && !allowsUnanswered)) return;
    const entries = values.filter(({ isSent }) => isSent).map(({ field: { name }, entry }) => ({ name, entry }));
    if (await succeeds(api.models.saveForm({ dataset, version, row, by: review.by, entries }))) onClose();
    review.refresh();
  };
  return (
    <Dialog
      size="lg"
      title={title}
      onClose={onClose}
      actions={
        <Button variant="primary" onPress={() => void save()}>
          {t('common.save')}
        </Button>
      }
    >
      <div className="stack loose">
        <RowText {...fetched} />
        {part === 'test' && <p className="t2 sm">{t('forms.review.testRow')}</p>}
        {predicted && human === null && <p className="t2 sm">{t('forms.review.prefilled')}</p>}
        <div className="field-pair">
          {values.map(({ field, entry, isInvalid }, at) => {
            const label = field.title ?? field.name;
            const common = {
              value: entry,
              help: predicted ? t('labels.predictedAs', { value: word(predicted[at]?.value) }) : field.description,
              onChange: (next: string) => setTyped({ ...typed, [at]: next }),
            };
            if (field.type !== 'category' && field.type !== 'boolean')
              return (
                <TextField
                  key={field.name}
                  {...common}
                  label={`${label} (${renderMessage(typeSentence(field), language)})`}
                  maxLength={200}
                  error={isChecked && isInvalid ? t(`forms.review.invalid.${field.type}`) : undefined}
                />
              );
            const choices = field.type === 'category' ? field.options.map((option) => option.label) : [true, false];
            return (
              <Select
                key={field.name}
                {...common}
                label={label}
                options={[...choices, null].map((one) => ({ id: entryOf(one), label: word(one) }))}
              />
            );
          })}
        </div>
        <RowHistory history={text?.history ?? []} />
        {isChecked && unanswered.length > 0 && (
          <Note
            tone="caution"
            isAlert
            action={
              <Button size="sm" onPress={() => void save({ allowsUnanswered: true })}>
                {t('forms.review.saveUnanswered')}
              </Button>
            }
          >
            {t('forms.review.unanswered', { fields: format.list(unanswered) })}
          </Note>
        )}
      </div>
    </Dialog>
  );
}
