// Asks for confirmation before an irreversible action. The buttons name their actions, and the safe one has the focus.

import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../i18n/use-texts.ts';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';

type ConfirmDialogProps = {
  readonly isOpen?: boolean;
  readonly title: string;
  readonly children: ReactNode;
  /** The confirm button's label, which names the action, such as "Remove and write certificate". */
  readonly confirmLabel: string;
  readonly cancelLabel?: string;
  readonly isDanger?: boolean;
  readonly isPending?: boolean;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
};

export function ConfirmDialog(props: ConfirmDialogProps): ReactElement {
  const { isOpen = true, title, children, confirmLabel, cancelLabel, isDanger = false, isPending = false } = props;
  const { t } = useTexts();
  return (
    <Dialog
      isOpen={isOpen}
      onClose={props.onCancel}
      title={title}
      size="sm"
      role="alertdialog"
      actions={
        <>
          <Button onPress={props.onCancel} autoFocus>
            {cancelLabel ?? t('common.cancel')}
          </Button>
          <Button variant={isDanger ? 'danger' : 'primary'} isPending={isPending} onPress={props.onConfirm}>
            {confirmLabel}
          </Button>
        </>
      }
    >
      {children}
    </Dialog>
  );
}
