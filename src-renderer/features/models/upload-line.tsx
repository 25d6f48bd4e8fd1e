// Shows the progress of a model's upload from the browser, if there is one.

import type { ReactElement } from 'react';
import { Card } from '../../components/card.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useModelUpload } from './use-adding.ts';

export function UploadLine(): ReactElement | null {
  const { t, format } = useTexts();
  const { upload } = useModelUpload();
  if (upload === null) return null;
  const { name, doneBytes, totalBytes, cancel } = upload;
  return (
    <Card label={t('models.adding.uploading', { name })}>
      <ProgressLine
        label={t('models.adding.uploading', { name })}
        value={totalBytes === 0 ? undefined : doneBytes / totalBytes}
        count={t('models.jobs.bytes', { done: format.bytes(doneBytes), total: format.bytes(totalBytes) })}
        onCancel={cancel}
        cancelLabel={t('common.cancel')}
      />
    </Card>
  );
}
