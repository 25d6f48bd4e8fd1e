// Offers to review the forms that a model fills from the letters of a registered dataset.

import { useState, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type ReviewOfferProps = { readonly blockedReason: string | undefined; readonly onReview: (dataset: string) => void };

export function ReviewOffer({ blockedReason, onReview }: ReviewOfferProps): ReactElement {
  const { t } = useTexts();
  const options = (useApp((state) => state.registered) ?? [])
    .filter(({ state, card }) => state === 'ready' && card.form !== undefined)
    .map(({ card }) => ({ id: card.dataset, label: card.title }));
  const [chosen, setChosen] = useState<string | null>(null);
  const dataset = chosen ?? options[0]?.id;
  return (
    <Card title={t('forms.review.title')} help={t('forms.review.help')}>
      {dataset === undefined ? (
        <p className="t2">{t('forms.review.noDataset')}</p>
      ) : (
        <div className="row wrap">
          <Button variant="primary" blockedReason={blockedReason} onPress={() => onReview(dataset)}>
            {t('forms.review.start')}
          </Button>
          <Select label={t('common.dataset')} isLabelHidden value={dataset} onChange={setChosen} options={options} />
        </div>
      )}
    </Card>
  );
}
