// The part of the Settings page that lists the base models on this computer and the models being added.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { JobsCard } from './jobs-card.tsx';
import { ModelsTable } from './models-table.tsx';
import { UploadLine } from './upload-line.tsx';
import './models.css';

export function BaseModels(): ReactElement {
  const { t } = useTexts();
  const models = useApp((state) => state.models);
  const failure = useApp((state) => state.modelsFailure);
  return (
    <>
      <UploadLine />
      <JobsCard />
      {models === null ? (
        <Unread failure={failure} shapes={['table']} />
      ) : (
        <Card
          title={t('models.base.title')}
          end={
            <Button size="sm" icon="plus" onPress={() => go({ kind: 'add-model' })}>
              {t('models.add')}
            </Button>
          }
          foot={t('method.builtIn')}
          padding="none"
        >
          <ModelsTable models={models} />
        </Card>
      )}
    </>
  );
}
