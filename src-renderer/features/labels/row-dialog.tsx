// Opens one row of a dataset's table with its whole redacted text, so that its label or form can be corrected.

import { useState, type ReactElement } from 'react';
import { entryOf, renderMessage, typedValue, typeSentence, type TableRow } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { LabelPicker } from './label-picker.tsx';
import { RowText } from './label-table.tsx';
import { useValueMessages, type Review } from './review.ts';

type RowProps = { readonly review: Review; readonly row: TableRow };
type RowDialogProps = RowProps & { readonly version: number; readonly title: string; readonly onClose: () => void };

export function RowLabel({ review, row }: RowProps): ReactElement {
  const { t } = useTexts();
  return (
    <LabelPicker
      review={review}
      row={row}
      placeholder={row.human === null ? t('labels.agreement.choose') : undefined}
    />
  );
}

export function RowDialog(props: RowDialogProps): ReactElement {
  const { review, row, title, onClose } = props;
  const { t } = useTexts();
  const word = useValueMessages();
  const { card, isEditable } = review;
  if (card.form !== undefined) return <FormDialog {...props} />;
  return (
    <Dialog size="lg" title={title} onClose={onClose}>
      <div className="stack loose">
        <RowText dataset={card.dataset} row={row.row} />
        <KeyValues
          items={[
            row.human?.length !== 0 && {
              term: t(card.isModelLabelled ? 'common.label' : 'labels.columns.human'),
              value: isEditable ? <RowLabel review={review} row={row} /> : word(row.human?.[0]),
            },
            row.predicted !== null && { term: t('labels.columns.predicted'), value: word(row.predicted[0]?.value) },
            row.by !== null && { term: t('labels.columns.by'), value: row.by },
            { term: t('labels.columns.part'), value: t(`importing.split.${row.part}`) },
          ]}
        />
        {isEditable && row.part === 'test' && row.predicted ? <p className="t2 sm">{t('labels.testRow')}</p> : null}
        {isEditable ? null : <p className="t2 sm">{t('labels.imported')}</p>}
      </div>
    </Dialog>
  );
}

function FormDialog({ review, row: { row, human, predicted }, version, title, onClose }: RowDialogProps): ReactElement {
  const { t, language } = useTexts();
  const word = useValueMessages();
  const { dataset, form } = review.card;
  const { answer: text } = useCallResult(async () => await api.labels.text({ dataset, row }));
  const [typed, setTyped] = useState<Readonly<Record<number, string>>>({});
  const [isChecked, setChecked] = useState(false);
  const values = (form?.fields ?? []).map((field, at) => {
    // A prediction that needs review is shown below its field, but is not filled in.
    const known = human === null ? (predicted?.[at]?.isReliable ? predicted[at].value : null) : human[at];
    const [entry, isSent] = [typed[at] ?? entryOf(known ?? null), human === null || at in typed];
    return { field, entry, isSent, isInvalid: isSent && typedValue(field, entry, text?.first ?? '') === undefined };
  });
  const save = async (): Promise<void> => {
    setChecked(true);
    if (values.some(({ isInvalid }) => isInvalid)) return;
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
        <>
          {predicted && human === null ? (
            <Button
              onPress={() =>
                setTyped({ ...Object.fromEntries(predicted.map(({ value }, at) => [at, entryOf(value)])), ...typed })
              }
            >
              {t('labels.usePredictions')}
            </Button>
          ) : null}
          <Button variant="primary" onPress={() => void save()}>
            {t('common.save')}
          </Button>
        </>
      }
    >
      <div className="stack loose">
        <RowText dataset={dataset} row={row} />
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
      </div>
    </Dialog>
  );
}
