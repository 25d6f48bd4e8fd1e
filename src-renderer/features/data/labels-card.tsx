// For a dataset that is labelled in the app, shows who labelled how many rows and offers the next steps.

import type { ReactElement } from 'react';
import type { DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { OnwardButtons } from '../labelling/next-step-buttons.tsx';

export function LabelsCard({ entry }: { readonly entry: DatasetEntry }): ReactElement | null {
  const { t, format } = useTexts();
  const { dataset, toLabel, labelled } = entry.card;
  if (entry.state !== 'ready' || (toLabel ?? labelled) === undefined) return null;
  const by = labelled?.by.map(({ name, rows }) => t('labelling.card.by', { name, rows: format.count(rows) })) ?? [];
  return (
    <Card title={t('labelling.card.title')}>
      <div className="row wrap between">
        <div>
          {labelled === undefined ? null : (
            <p>
              {t('labelling.card.value', {
                by: format.list(by),
                proposed: format.count(labelled.proposed),
                without: format.count(labelled.without),
              })}
            </p>
          )}
          {entry.hasNewLabels ? (
            <p>{t('labelling.card.unkept')}</p>
          ) : (
            toLabel && <p>{t('labelling.card.unlabelled')}</p>
          )}
        </div>
        <div className="row wrap">
          <Button variant={toLabel && 'primary'} onPress={() => go({ kind: 'labelling', dataset })}>
            {t(toLabel && !entry.hasNewLabels ? 'labelling.start' : 'labelling.more')}
          </Button>
          {labelled === undefined ? null : <OnwardButtons dataset={dataset} isPrimary={false} />}
        </div>
      </div>
    </Card>
  );
}
