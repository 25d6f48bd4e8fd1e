// The title bar, with the logo, the menus, the current page's name and a SIMULATED mark where it applies. Dragging it moves the window.

import type { ReactElement, ReactNode } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { useTexts } from '../i18n/use-texts.ts';
import { Icon } from './icon.tsx';
import { Logo } from './logo.tsx';
import '../styles/frame.css';

type TitleBarProps = {
  readonly appName: string;
  readonly place?: string;
  readonly isSimulated?: boolean;
  readonly menuBar?: ReactNode;
  /** The handlers of the window buttons. Set them only if the system does not draw its own buttons. */
  readonly windowControls?:
    | { readonly onMinimise: () => void; readonly onMaximise: () => void; readonly onClose: () => void }
    | undefined;
};

export function TitleBar({
  appName,
  place,
  isSimulated = false,
  menuBar,
  windowControls,
}: TitleBarProps): ReactElement {
  const { t } = useTexts();
  return (
    <header className="title-bar">
      <a
        className="skip-link btn"
        href="#main"
        onClick={(event) => {
          // The URL hash holds the current route, so the skip link must not change it.
          event.preventDefault();
          document.querySelector('main')?.focus();
        }}
      >
        {t('components.frame.skip')}
      </a>
      <Logo />
      {menuBar}
      <div className="window-title">
        <b>{appName}</b>
        {place === undefined ? null : <span className="place">— {place}</span>}
        {isSimulated ? (
          <span>
            — <span className="sim">{t('components.simulatedMark')}</span>
          </span>
        ) : null}
      </div>
      {windowControls === undefined ? null : (
        <div className="window-controls">
          <AriaButton aria-label={t('components.frame.minimise')} onPress={() => windowControls.onMinimise()}>
            <Icon name="minimise" />
          </AriaButton>
          <AriaButton aria-label={t('components.frame.maximise')} onPress={() => windowControls.onMaximise()}>
            <Icon name="maximise" />
          </AriaButton>
          <AriaButton
            className="close"
            aria-label={t('components.frame.closeWindow')}
            onPress={() => windowControls.onClose()}
          >
            <Icon name="x" />
          </AriaButton>
        </div>
      )}
    </header>
  );
}
