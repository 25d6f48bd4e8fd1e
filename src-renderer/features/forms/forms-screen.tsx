// The page on which a dataset's forms are filled. It needs no model, but an added generative one can be tried for the suggestions.

import { useState, type ReactElement } from 'react';
import type { DatasetCard } from '../../../src-main/contract/index.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { Select } from '../../components/select.tsx';
import { formatPlace, go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FormReview } from './form-review.tsx';

export function FormsScreen({ card: { dataset, title } }: { readonly card: DatasetCard }): ReactElement {
  const { t } = useTexts();
  const added = (useApp((state) => state.models) ?? []).filter(({ isEmbedded }) => !isEmbedded);
  const [model, setModel] = useState('');
  const page = { kind: 'dataset', name: dataset } as const;
  return (
    <div className="page">
      <PageHeader
        title={t('forms.fill')}
        breadcrumb={[
          { label: t('app.places.home'), href: formatPlace({ kind: 'home' }) },
          { label: title, href: formatPlace(page) },
        ]}
      />
      <FormReview key={model} tried={model === '' ? null : { model }} dataset={dataset} onLeave={() => go(page)}>
        {added.length > 0 && (
          <Select
            label={t('forms.review.model')}
            value={model}
            onChange={setModel}
            options={[
              { id: '', label: t('forms.linearExtractor') },
              ...added.map(({ name }) => ({ id: name, label: name })),
            ]}
          />
        )}
      </FormReview>
    </div>
  );
}
