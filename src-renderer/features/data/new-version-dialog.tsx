// Asks for the file of a dataset's next version, and opens the import wizard with the dataset's settings.

import type { ReactElement } from 'react';
import type { DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { api } from '../../app/api.ts';
import { go } from '../../app/places.ts';
import { keepImport, useApp } from '../../app/use-app.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { formsOf } from '../dataset-import/import-forms.ts';
import { SourceProgress, SourceRefused, SourceTrigger } from '../dataset-import/source-choosing.tsx';
import { formsForVersion } from './version-import.ts';

type NewVersionDialogProps = { readonly entry: DatasetEntry; readonly onClose: () => void };

export function NewVersionDialog({ entry, onClose }: NewVersionDialogProps): ReactElement {
  const { t } = useTexts();
  const hospital = useApp(
    ({ governanceRecords }) => governanceRecords?.findLast((record) => record.kind === 'consent')?.hospital ?? '',
  );
  const choice = useSourceChoice(async ({ ticket }) => {
    const begun = await api.imports.begin({ ticket });
    const columns = begun.facts.source?.columns.map(({ name }) => name) ?? [];
    await api.imports.keepForms({ id: begun.id, forms: formsForVersion(formsOf(begun, hospital), entry, columns) });
    keepImport(begun);
    go({ kind: 'import', id: begun.id, page: 'source' });
  });
  return (
    <Dialog
      title={t('data.card.newVersionTitle')}
      onClose={onClose}
      actions={
        <>
          <SourceTrigger choice={choice} kind="folder">
            {(press) => <Button {...press}>{t('importing.source.chooseFolder')}</Button>}
          </SourceTrigger>
          <SourceTrigger choice={choice} kind="file">
            {(press) => (
              <Button variant="primary" {...press}>
                {t('common.chooseFile')}
              </Button>
            )}
          </SourceTrigger>
        </>
      }
    >
      <div className="stack">
        <p>{t('data.card.newVersionHelp')}</p>
        <SourceProgress choice={choice} />
        <SourceRefused failure={choice.failure} />
      </div>
    </Dialog>
  );
}
