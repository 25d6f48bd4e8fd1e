// Lists the fields of a form with their types.

import type { ReactElement } from 'react';
import { renderMessage, typeSentence, type DatasetEntry, type Form } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function FormFields({ form }: { readonly form: Form }): ReactElement {
  const { language } = useTexts();
  const items = form.fields.map((field) => ({ term: field.name, value: renderMessage(typeSentence(field), language) }));
  return <KeyValues items={items} />;
}

type FormCardProps = {
  readonly form: Form | undefined;
  /** The dataset that has this form, if it is registered. */
  readonly entry?: DatasetEntry;
};

export function FormCard({ form, entry }: FormCardProps): ReactElement | null {
  const { t, format } = useTexts();
  if (form === undefined) return null;
  const reviewed = entry?.card.reviewed;
  const notes = [
    ...(reviewed ? [t('forms.review.reviewed', { forms: format.count(reviewed.forms) })] : []),
    ...(entry?.hasNewLabels ? [t('labelling.card.unkept')] : []),
  ];
  return (
    <Card title={t('forms.fields')} foot={notes.length === 0 ? undefined : notes.join(' ')}>
      <FormFields form={form} />
    </Card>
  );
}
