// Leads from a test run into the full import of its file. It asks the user to unlock the vault if necessary and then continues
// automatically.

import { useEffect, useState, type ReactElement } from 'react';
import type { FailureRecord, ImportView } from '../../../src-main/contract/index.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { keepImport, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { SourceRefused } from '../dataset-import/source-choosing.tsx';
import { Loading } from '../frame/loading.tsx';

export function ImportTestRunScreen({ run }: { readonly run: string }): ReactElement {
  const { t } = useTexts();
  const isOpen = useApp(({ vault }) => vault?.state === 'open');
  const imports = useApp((state) => state.imports);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  // An import that was already started from this run is resumed.
  const begun = imports?.find((view) => view.trial === run && view.state !== 'signed') ?? null;
  const canBegin = isOpen && imports !== null && begun === null;
  useEffect(() => {
    if (begun !== null) replacePlace(begun);
  }, [begun]);
  useEffect(() => {
    if (!canBegin) return;
    api.trials.import({ id: run }).then(keepImport, (error: unknown) => setFailure(failureOf(error)));
  }, [canBegin, run]);
  return (
    <div className="page">
      <PageHeader
        title={t('trial.import.title')}
        help={t('trial.import.help')}
        breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
      />
      {isOpen ? (
        failure === null ? (
          <Loading shapes={['lines']} />
        ) : (
          <SourceRefused failure={failure} />
        )
      ) : (
        <VaultUnlock />
      )}
    </div>
  );
}

/**
 * Opens the import at its current page, or at the columns page if no column identifies the person. It replaces the history entry, so that
 * Back leads to the test run.
 */
function replacePlace({ id, answers }: ImportView): void {
  const hasPerson = Object.values(answers.fields?.columns ?? {}).includes('person');
  window.location.replace(formatPlace({ kind: 'import', id, page: hasPerson ? null : 'fields' }));
}
