// The Models page, which lists the base models and adapters on this computer and the models being added.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { go } from '../../app/places.ts';
import { readAll, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { Unread } from '../frame/unread.tsx';
import { roundsDone } from '../studies/study-numbers.ts';
import { AdaptersTable } from './adapters-table.tsx';
import { JobsCard } from './jobs-card.tsx';
import { runsWithAdapter } from './model-facts.ts';
import { ModelsTable } from './models-table.tsx';
import { StudyAdapters } from './study-adapters.tsx';
import { UploadLine } from './upload-line.tsx';
import './models.css';

export function ModelsScreen(): ReactElement {
  const { t } = useTexts();
  const models = useApp((state) => state.models);
  const failure = useApp((state) => state.modelsFailure);
  const studies = (useApp((state) => state.studies) ?? []).filter((study) => roundsDone(study) > 0);
  return (
    <div className="page">
      <PageHeader
        title={t('common.models')}
        help={t('models.help')}
        actions={
          <Button variant="primary" icon="plus" onPress={() => go({ kind: 'add-model' })}>
            {t('models.add')}
          </Button>
        }
      />
      <UploadLine />
      <JobsCard />
      {models === null ? (
        <Unread failure={failure} shapes={['table']} />
      ) : (
        <Card title={t('models.base.title')} padding="none">
          <ModelsTable models={models} />
        </Card>
      )}
      {studies.length === 0 ? null : <StudyAdapters studies={studies} />}
      <AdaptersCard isAlone={studies.length === 0} />
    </div>
  );
}

/** @param isAlone True if no study has an adapter, in which case the card is shown even when empty. */
function AdaptersCard({ isAlone }: { readonly isAlone: boolean }): ReactElement | null {
  const { t } = useTexts();
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  const hasModels = useApp((state) => state.models !== null);
  // If the models failed to load too, the page already shows an error.
  if (runs === null)
    return failure !== null && hasModels ? <FailurePanel failure={failure} onRetry={() => void readAll()} /> : null;
  const rows = runsWithAdapter(runs);
  if (rows.length === 0 && !isAlone) return null;
  return (
    <Card
      title={t('models.adapters.title')}
      help={t('models.adapters.help')}
      padding={rows.length === 0 ? 'normal' : 'none'}
    >
      {rows.length === 0 ? <p className="t2 sm">{t('models.adapters.empty')}</p> : <AdaptersTable rows={rows} />}
    </Card>
  );
}
