// A modal dialog with a title, a body and action buttons. Escape closes it, and focus returns to the element that had it before.

import type { ReactElement, ReactNode } from 'react';
import { Dialog as AriaDialog } from 'react-aria-components/Dialog';
import { Heading } from 'react-aria-components/Heading';
import { Modal, ModalOverlay } from 'react-aria-components/Modal';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { IconButton } from './icon-button.tsx';
import '../styles/overlay.css';

export type DialogProps = {
  readonly isOpen?: boolean;
  readonly onClose: () => void;
  readonly title: string;
  readonly children: ReactNode;
  readonly actions?: ReactNode;
  readonly size?: 'sm' | 'md' | 'lg';
  /** An alert dialog requires a decision: it has no close button, and clicking outside does not dismiss it. */
  readonly role?: 'dialog' | 'alertdialog';
};

const widths = { sm: 'narrow', md: false, lg: 'wide' } as const;

/** Render this in the component that opens it. It is displayed over the whole window. */
export function Dialog(props: DialogProps): ReactElement {
  const { isOpen = true, onClose, title, children, actions, size = 'md', role = 'dialog' } = props;
  const { t } = useTexts();
  return (
    <ModalOverlay
      className="scrim"
      isOpen={isOpen}
      isDismissable={role === 'dialog'}
      onOpenChange={(isNowOpen) => {
        if (!isNowOpen) onClose();
      }}
    >
      <Modal className={classNames('modal', widths[size])}>
        <AriaDialog className="dialog" role={role}>
          <header>
            <Heading slot="title" level={2}>
              {title}
            </Heading>
            {role === 'alertdialog' ? null : <IconButton icon="x" label={t('common.close')} onPress={onClose} />}
          </header>
          <div className="body">{children}</div>
          {actions === undefined ? null : <footer>{actions}</footer>}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  );
}
