// The question before the study office ends a study, which says what its result will be.

import { useState, type ReactElement } from 'react';
import { actionOf, can, sayEffect, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { give } from './office-commands.ts';
import { officeAccount } from './office-status.ts';

type EndDialogProps = { readonly record: OfficeRecord; readonly onClose: () => void };

export function EndDialog({ record, onClose }: EndDialogProps): ReactElement {
  const { t, language } = useTexts();
  return (
    <ConfirmDialog
      isDanger
      title={t('office.end.title')}
      confirmLabel={t('office.end.confirm')}
      onCancel={onClose}
      onConfirm={() => {
        onClose();
        void give(record.id, { kind: 'end' });
      }}
    >
      {[...sayEffect(actionOf(officeAccount(record), 'end'), language), t('office.end.text')].join(' ')}
    </ConfirmDialog>
  );
}

export function EndStudyButton({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  const [isAsking, setAsking] = useState(false);
  if (!can(officeAccount(record), 'end')) return null;
  return (
    <>
      <Button onPress={() => setAsking(true)}>{t('office.end.button')}</Button>
      {isAsking ? <EndDialog record={record} onClose={() => setAsking(false)} /> : null}
    </>
  );
}
