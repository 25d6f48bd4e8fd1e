// The standard layout for errors: what happened, which check failed and when, what it means for the data, what to do, copyable details and
// a code that links to help. It must not contain stack traces, apologies, blame or patient text.

import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../i18n/use-texts.ts';
import { Button } from './button.tsx';
import { Card } from './card.tsx';
import { CheckStrip, type CheckStep } from './check-strip.tsx';
import { ErrorActions, type ErrorAction } from './error-actions.tsx';
import { FactList, type Fact } from './fact-list.tsx';
import { KeyValues, type KeyValue } from './key-values.tsx';
import { Link } from './link.tsx';
import { useAnnounce } from './use-announce.ts';
import { VerdictShape } from './verdict-shape.tsx';
import '../styles/checks.css';
import '../styles/layout.css';

type ErrorPanelProps = {
  readonly headline: string;
  /** Explains which check failed, when, and what Cloister did about it. */
  readonly explanation?: ReactNode;
  /** The public error code, in the form CL-AREA-NNN. */
  readonly code: string;
  readonly steps?: readonly CheckStep[] | undefined;
  /** The consequences for the user's data: what was sent, what is safe and what was used up. */
  readonly facts: readonly Fact[];
  readonly actions: readonly ErrorAction[];
  /** Technical details that the user can copy. They must not contain patient text. */
  readonly details: readonly KeyValue[];
  readonly onCopyDetails?: () => void;
  readonly onHelp?: () => void;
};

export function ErrorPanel(props: ErrorPanelProps): ReactElement {
  const { headline, explanation, code, steps = [], facts, actions, details, onCopyDetails, onHelp } = props;
  const { t } = useTexts();
  useAnnounce(headline, { isAssertive: true, topic: `error ${code}` });
  return (
    <div className="error-panel">
      <section className="card danger what" aria-label={headline}>
        <div className="error-head">
          <VerdictShape kind="failed" size={34} />
          <div className="grow">
            <p className="headline" tabIndex={-1}>
              {headline}
            </p>
            {explanation === undefined ? null : <p>{explanation}</p>}
          </div>
          <span className="code mono" aria-label={t('components.error.code', { code })}>
            {onHelp === undefined ? (
              code
            ) : (
              <Link isQuiet onPress={onHelp} label={t('components.error.aboutCode', { code })}>
                {code}
              </Link>
            )}
          </span>
        </div>
        {steps.length === 0 ? null : <CheckStrip label={headline} steps={steps} />}
      </section>
      <div className="split wide-side">
        <Card title={t('components.error.whatYouCanDo')}>
          <ErrorActions actions={actions} />
        </Card>
        <div className="stack loose">
          <Card title={t('components.error.yourData')}>
            <FactList facts={facts} />
          </Card>
          {details.length === 0 ? null : (
            <Card
              title={t('common.details')}
              end={
                onCopyDetails === undefined ? undefined : (
                  <Button size="sm" variant="quiet" icon="copy" onPress={onCopyDetails}>
                    {t('components.error.copyDetails')}
                  </Button>
                )
              }
            >
              <KeyValues items={details} />
            </Card>
          )}
        </div>
      </div>
    </div>
  );
}
