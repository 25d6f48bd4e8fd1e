// Offers to import a dataset from an invitation, and returns to the invitation with that dataset selected once the import is signed.

import { type ReactElement, useState } from 'react';
import { type StudyView, likelyLabelColumn, specOf, withFreeName } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { go, usePlace } from '../../app/places.ts';
import { appStore, useApp } from '../../app/use-app.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock, useVaultFields } from '../data/vault-forms.tsx';
import { formsOf, withUse } from '../dataset-import/import-forms.ts';
import { SourceProgress, SourceRefused, SourceTrigger } from '../dataset-import/source-choosing.tsx';
import { changeDraft, datasetSource, useDraft } from './joining-draft.ts';
import { formsForStudy } from './study-import.ts';
import { beginShortImport } from '../dataset-import/short-import.ts';

/** Waits for an import to be signed. The subscription outlives the invitation's page, which is closed while the wizard is shown. */
function returnWhenSigned(importId: string, study: string): void {
  const stop = appStore.subscribe(({ imports, registered }) => {
    const view = imports?.find(({ id }) => id === importId);
    if (view?.state !== 'signed' || view.dataset === null) return;
    if (!registered?.some(({ card }) => card.dataset === view.dataset?.id && card.version === view.dataset.version))
      return;
    stop();
    const { place } = usePlace.getState();
    const isWatching = place.kind === 'import' && place.id === importId;
    // Somebody who has moved on must not join later merely by opening the invitation.
    changeDraft(study, { source: datasetSource(view.dataset.id), ...(!isWatching && { signedSource: undefined }) });
    if (isWatching) go({ kind: 'study', id: study, tab: 'terms' });
  });
}

type ImportOfferProps = { readonly study: StudyView; readonly hasFitting: boolean };

export function ImportOffer({ study, hasFitting }: ImportOfferProps): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault?.state);
  const [isAsked, setAsked] = useState(false);
  const { source } = useDraft(study.id);
  const { fields: vaultFields, open } = useVaultFields();
  const choice = useSourceChoice(async ({ ticket }) => {
    setAsked(true);
    if (!(await open())) return;
    const { terms } = study;
    const taken = new Set(appStore.getState().registered?.map(({ card }) => card.dataset));
    const importId = await beginShortImport(ticket, (begun) => {
      const { task, fields, ...forms } = formsOf(begun, '');
      const found = begun.facts.source?.columns ?? [];
      const label = specOf(terms.recipe.task).target.kind === 'class' ? likelyLabelColumn(terms, found) : undefined;
      const columns = label === undefined ? fields.columns : withUse(fields.columns, label, 'answer');
      const named = withFreeName({ ...task, title: terms.title.slice(0, 300) }, taken);
      return formsForStudy(
        { ...forms, task: named, fields: { ...fields, columns } },
        terms.recipe,
        found.map(({ name }) => name),
      );
    });
    changeDraft(study.id, { importId });
    returnWhenSigned(importId, study.id);
  });
  if (vault === 'locked') return <VaultUnlock />;
  const button = (press: { readonly onPress?: () => void }): ReactElement => (
    <Button icon="plus" variant={hasFitting ? 'quiet' : 'secondary'} {...press}>
      {t('studies.agree.import')}
    </Button>
  );
  return (
    <>
      {(source === null || isAsked) && vaultFields}
      <div className="row wrap">
        {!hasFitting && vault !== 'absent' && <p>{t('studies.agree.noDatasets')}</p>}
        <SourceTrigger choice={choice} kind="file">
          {button}
        </SourceTrigger>
        <SourceTrigger choice={choice} kind="folder">
          {(press) => (
            <Button icon="folder" variant="quiet" {...press}>
              {t('studies.agree.importFolder')}
            </Button>
          )}
        </SourceTrigger>
      </div>
      <SourceProgress choice={choice} />
      <SourceRefused failure={choice.failure} />
    </>
  );
}
