// The always-visible status bar that shows what data is on this computer, the state of the network connection and what has been sent.
// Pressing the connection indicator opens the Trust page's tab on outgoing traffic.

import type { ReactElement, ReactNode } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { Icon } from './icon.tsx';
import { VerdictShape } from './verdict-shape.tsx';
import '../styles/frame.css';

type ConnectionState = 'closed' | 'opening' | 'open' | 'openSimulated' | 'failed';

type BoundarySide = { readonly label?: string; readonly detail: ReactNode };

type BoundaryBarProps = {
  readonly inside: BoundarySide;
  readonly gate: { readonly state: ConnectionState; readonly label: string; readonly onPress: () => void };
  readonly outside: BoundarySide;
};

export function BoundaryBar({ inside, gate, outside }: BoundaryBarProps): ReactElement {
  const { t } = useTexts();
  return (
    <footer className="boundary" aria-label={t('components.frame.boundary')} data-region="boundary">
      <div className="inside">
        <Icon name="arch" />
        <b>{inside.label ?? t('components.frame.inside')}</b>
        <span className="detail">{inside.detail}</span>
      </div>
      <AriaButton className={classNames('gate', gate.state)} onPress={() => gate.onPress()}>
        <ConnectionIcon state={gate.state} />
        {gate.label}
        <span className="visually-hidden">. {t('components.frame.gateHelp')}</span>
      </AriaButton>
      <div className="outside">
        <b>{outside.label ?? t('components.frame.outside')}</b>
        <span className="detail">{outside.detail}</span>
      </div>
    </footer>
  );
}

function ConnectionIcon({ state }: { readonly state: ConnectionState }): ReactElement {
  switch (state) {
    case 'closed':
      return <Icon name="gate" size={18} />;
    case 'opening':
    case 'open':
      return <Icon name="gateopen" size={18} />;
    case 'openSimulated':
      return <VerdictShape kind="simulated" size={18} />;
    case 'failed':
      return <VerdictShape kind="failed" size={18} />;
  }
}
