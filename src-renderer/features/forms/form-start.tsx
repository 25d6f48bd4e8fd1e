// The start of "Fill a form", shown below the question of what to do with a file.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { importInFull, type OwnSource } from '../trial/trial-store.ts';

/** `source` is null if the user came without a file, to try a sample. */
export function FormStart({ source }: { readonly source: OwnSource | null }): ReactElement {
  const { t } = useTexts();
  return (
    <div>
      <Button variant="primary" onPress={() => importInFull(source)}>
        {t('trial.fullImport')}
      </Button>
    </div>
  );
}
