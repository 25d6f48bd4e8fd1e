// The import wizard's first page, where the user drops or picks a file or folder. The enclave inspects it and reports its name, columns and
// counts to the renderer.

import { useEffect, type ReactElement } from 'react';
import { importAnswerSchemas } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { FilePick } from '../../components/file-pick.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { keepImport, useApp } from '../../app/use-app.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useTestRun, type ToBeImported } from '../test-run/test-run-store.ts';
import { ImportFrame } from './import-frame.tsx';
import { SourceProgress, SourceRefused, SourceTrigger } from './source-choosing.tsx';

/** Starts the import of a file that was already chosen on another screen, with the same read options. */
async function beginChosen({ ticket, reading }: ToBeImported): Promise<void> {
  const { id } = await api.imports.begin({ ticket });
  keepImport(await api.imports.answer({ id, answers: { source: importAnswerSchemas.source.parse(reading) } }));
  go({ kind: 'import', id, page: 'source' });
}

export function ChoosePage(): ReactElement {
  const { t } = useTexts();
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  const choice = useSourceChoice(async ({ ticket }) => {
    const begun = await api.imports.begin({ ticket });
    keepImport(begun);
    go({ kind: 'import', id: begun.id, page: 'source' });
  });
  useEffect(() => {
    const { toBeImported } = useTestRun.getState();
    if (toBeImported === null) return;
    useTestRun.setState({ file: null, toBeImported: null });
    void attempt(beginChosen(toBeImported));
  }, []);
  return (
    <ImportFrame
      view={null}
      page="source"
      title={t('importing.source.title')}
      help={t('importing.source.help')}
      next={<Button onPress={() => go({ kind: 'home' })}>{t('common.cancel')}</Button>}
    >
      <SourceRefused failure={choice.failure} />
      <Card label={t('importing.source.file')}>
        <div className="stack loose">
          <FilePick
            label={t('importing.source.file')}
            buttonLabel={t('common.chooseFile')}
            help={t('importing.source.kindsHelp')}
            onPick={(files) => choice.take(files.slice(0, 1), 'file')}
            onBrowse={hasDialog ? () => choice.browse('file') : undefined}
          />
          <div>
            <SourceTrigger choice={choice} kind="folder">
              {(press) => (
                <Button icon="folder" {...press}>
                  {t('importing.source.chooseFolder')}
                </Button>
              )}
            </SourceTrigger>
          </div>
          <SourceProgress choice={choice} />
        </div>
      </Card>
    </ImportFrame>
  );
}
