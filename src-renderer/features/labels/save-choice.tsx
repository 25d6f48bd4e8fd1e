// The buttons that save a row's labels or spans. An editor that began without a value or a prediction is saved empty only on request.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SaveChoiceProps = { readonly isUnanswered: boolean; readonly onSave: () => void };

export function SaveChoice({ isUnanswered, onSave }: SaveChoiceProps): ReactElement {
  const { t } = useTexts();
  return (
    <>
      {isUnanswered && <Button onPress={onSave}>{t('labelling.none')}</Button>}
      <Button
        variant="primary"
        blockedReason={isUnanswered ? t('review.edit.unanswered') : undefined}
        reasonPlacement="hidden"
        onPress={onSave}
      >
        {t('common.save')}
      </Button>
    </>
  );
}
