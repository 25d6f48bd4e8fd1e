// A dialog that collects and saves a governance record. If the record is rejected, the dialog keeps the input and shows the reason.

import { useState, type ReactElement, type ReactNode } from 'react';
import type { FailureRecord, GovernanceRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { describeFailure, detailOf, failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type RecordDialogProps = {
  readonly title: string;
  readonly help?: string;
  readonly size?: 'md' | 'lg';
  readonly addLabel: string;
  /** Builds the record from the form, or returns null if the form is incomplete. */
  readonly record: () => GovernanceRecord | null;
  readonly problem: string | undefined;
  readonly onClose: () => void;
  readonly onAdded: () => void;
  readonly children: ReactNode;
};

export function RecordDialog(props: RecordDialogProps): ReactElement {
  const { title, help, size = 'md', addLabel, record, problem, onClose, onAdded, children } = props;
  const { t } = useTexts();
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const add = async (): Promise<void> => {
    const made = record();
    if (made === null) return;
    setPending(true);
    setFailure(null);
    try {
      await api.records.add({ record: made });
      onAdded();
    } catch (error) {
      setFailure(failureOf(error));
      setPending(false);
    }
  };
  return (
    <Dialog
      title={title}
      size={size}
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button
            variant="primary"
            isPending={isPending}
            onPress={() => void add()}
            blockedReason={problem}
            reasonPlacement="beside"
          >
            {addLabel}
          </Button>
        </>
      }
    >
      <div className="stack loose">
        {help === undefined ? null : <p className="t2">{help}</p>}
        {failure === null ? null : (
          <Note tone="danger" title={describeFailure(t, failure).title} isAlert>
            {detailOf(failure)}
          </Note>
        )}
        {children}
      </div>
    </Dialog>
  );
}
