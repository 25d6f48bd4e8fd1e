// An error boundary that contains a crash to one screen, so that the frame and the other pages keep working. It neither shows nor reports
// the stack, which might contain what was on screen.

import { Component, type ReactElement, type ReactNode } from 'react';
import { ErrorPanel } from '../../components/error-panel.tsx';
import { publicCode } from '../../../src-main/contract/index.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useEgressFact } from './data-sent-fact.ts';

type Props = { readonly children: ReactNode };
type State = { readonly isBroken: boolean };

/** This is a class because React has no hook for error boundaries. */
export class CrashBoundary extends Component<Props, State> {
  override readonly state: State = { isBroken: false };

  static getDerivedStateFromError(): State {
    return { isBroken: true };
  }

  override render(): ReactNode {
    if (!this.state.isBroken) return this.props.children;
    return <CrashPage onReload={() => this.setState({ isBroken: false })} />;
  }
}

function CrashPage({ onReload }: { readonly onReload: () => void }): ReactElement {
  const { t } = useTexts();
  const left = useEgressFact();
  // A browser caches a failed script load and retries only after a page reload.
  const isBrowser = useApp(({ info }) => info?.shell !== 'electron');
  const again = isBrowser ? () => window.location.reload() : onReload;
  const code = publicCode('internal');
  return (
    <div className="page">
      <h1 className="visually-hidden" tabIndex={-1}>
        {t('app.crash.headline')}
      </h1>
      <ErrorPanel
        headline={t('app.crash.headline')}
        explanation={t('app.crash.explanation')}
        code={code}
        facts={[left]}
        actions={[
          {
            id: 'again',
            who: t('app.failure.anyone'),
            title: t('app.crash.again'),
            text: t('app.crash.againText'),
            button: { label: t('app.crash.again'), onPress: again, icon: 'redo', isPrimary: true },
          },
          {
            id: 'home',
            who: t('app.failure.anyone'),
            title: t('app.crash.homeTitle'),
            text: t('app.crash.homeText'),
            button: { label: t('app.crash.home'), onPress: () => go({ kind: 'home' }) },
          },
        ]}
        details={[{ term: t('app.failure.codeTerm'), value: code, isMono: true }]}
        onHelp={() => go({ kind: 'help', topic: 'errors', code })}
      />
    </div>
  );
}
