// Confirms that the dataset has been registered and offers the next steps.

import type { ReactElement } from 'react';
import { type ImportView, responds } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { formatPlace, go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useApp } from '../../app/use-app.ts';
import { EarlierValuesNotes } from '../data/earlier-values.tsx';
import { ModelInUse } from '../question/model-in-use.tsx';

export function SignedPage({ view }: { readonly view: ImportView }): ReactElement {
  const { t, format } = useTexts();
  const { dataset, answers, fileName } = view;
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset?.id));
  const names = { title: answers.task?.title ?? fileName, version: format.count(dataset?.version ?? 1) };
  const isPermitted = answers.permission?.when === 'now';
  const isToLabel = answers.fields?.toLabel !== undefined;
  const seeDataset = (): void => go({ kind: 'dataset', name: dataset?.id ?? '' });
  return (
    <div className="page">
      <PageHeader
        title={t('common.signed')}
        breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
      />
      {entry && <EarlierValuesNotes entry={entry} />}
      {entry?.modelOutOfUse && <ModelInUse entry={entry} />}
      <EmptyState
        icon="check"
        title={t(
          isToLabel ? 'labelling.signed' : isPermitted ? 'importing.signed.ready' : 'importing.signed.later',
          names,
        )}
        actions={
          <>
            {isToLabel ? (
              <Button variant="primary" onPress={() => go({ kind: 'review', dataset: dataset?.id ?? '' })}>
                {t('labelling.start')}
              </Button>
            ) : isPermitted ? (
              <>
                <Button
                  variant="primary"
                  icon="play"
                  onPress={() => go({ kind: 'new-simulation', dataset: dataset?.id ?? '' })}
                >
                  {t('importing.signed.train')}
                </Button>
                <Button onPress={seeDataset}>{t('common.seeTheDataset')}</Button>
              </>
            ) : (
              <Button variant="primary" onPress={seeDataset}>
                {t('common.givePermission')}
              </Button>
            )}
            {!isPermitted && entry && responds(entry.card.task) && (
              <Button icon="play" onPress={() => go({ kind: 'new-simulation', dataset: entry.card.dataset })}>
                {t('generate.testRun')}
              </Button>
            )}
            <Button onPress={() => go({ kind: 'import', id: null, page: null })}>
              {t('importing.signed.another')}
            </Button>
          </>
        }
      />
    </div>
  );
}
