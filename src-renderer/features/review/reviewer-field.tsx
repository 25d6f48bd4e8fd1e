// The field for the name under which values are saved.

import type { ReactElement } from 'react';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useReviewStore } from './review-store.ts';
import './review.css';

export function ReviewerField({ usual }: { readonly usual: string }): ReactElement {
  const { t } = useTexts();
  const name = useReviewStore((state) => state.name);
  return (
    <div className="reviewer-field">
      <TextField
        label={t('labelling.by')}
        value={name ?? usual}
        maxLength={300}
        onChange={(typed) => useReviewStore.setState({ name: typed })}
      />
    </div>
  );
}
