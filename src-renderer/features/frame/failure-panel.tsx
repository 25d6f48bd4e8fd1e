// Shows a failure as a full panel: what happened, what it means for the data and what to do, without a stack trace or a bare code. For
// minor failures on a page that still works, use attempt.ts or `Note`.

import type { ReactElement } from 'react';
import { useState } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import type { CheckStep } from '../../components/check-strip.tsx';
import type { ErrorAction } from '../../components/error-actions.tsx';
import { ErrorPanel } from '../../components/error-panel.tsx';
import type { Fact } from '../../components/fact-list.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure, knownCode } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useEgressFact } from './data-sent-fact.ts';

type FailurePanelProps = {
  readonly failure: FailureRecord;
  /** When the failure happened. The default is the time at which the panel was first shown. */
  readonly atMs?: number | undefined;
  /** Actions offered ahead of the standard ones. The first is the primary action. */
  readonly actions?: readonly ErrorAction[];
  /** The consequences for the data. The default states what has been sent so far. */
  readonly facts?: readonly Fact[];
  readonly onRetry?: () => void;
  /** Replaces the default explanation, which says when the failure happened and what to do. */
  readonly explanation?: string | undefined;
  readonly steps?: readonly CheckStep[] | undefined;
};

export function FailurePanel(props: FailurePanelProps): ReactElement {
  const { failure, atMs, actions = [], facts, onRetry, explanation, steps } = props;
  const { t, format } = useTexts();
  const version = useApp(({ info }) => info?.version ?? null);
  const left = useEgressFact();
  const [shownAtMs] = useState(() => Date.now());
  const { title, todo, code, detail } = describeFailure(t, failure);
  const whenMs = atMs ?? shownAtMs;
  const when = format.time(whenMs);
  const isOfEnclave = knownCode(failure.code).startsWith('enclave-');
  const offered: readonly (ErrorAction | false)[] = [
    ...actions,
    onRetry !== undefined && {
      id: 'retry',
      who: t('app.failure.anyone'),
      title: t('common.tryAgain'),
      text: t('app.failure.tryAgain'),
      button: { label: t('common.tryAgain'), onPress: onRetry, icon: 'redo' },
    },
    isOfEnclave && {
      id: 'restart',
      who: t('app.failure.anyone'),
      title: t('app.failure.restartTitle'),
      text: t('app.failure.restart'),
      button: {
        label: t('app.failure.restartButton'),
        onPress: () => void attempt(api.enclave.restart()),
        icon: 'redo',
      },
    },
    {
      id: 'check',
      who: t('app.failure.it'),
      title: t('app.failure.checkTitle'),
      text: t('app.failure.check'),
      button: { label: t('app.failure.checkButton'), onPress: () => go({ kind: 'trust', tab: 'checkup' }) },
    },
  ];
  const details = [
    { term: t('app.failure.codeTerm'), value: code, isMono: true },
    { term: t('common.whatTheProgramSaid'), value: format.withLocalTimes(detail) },
    { term: t('common.when'), value: `${format.dateOf(whenMs)}, ${when}` },
    ...(version === null ? [] : [{ term: t('common.version'), value: version }]),
  ];
  const copyDetails = async (): Promise<void> => {
    await navigator.clipboard.writeText(details.map(({ term, value }) => `${term}: ${value}`).join('\n'));
    toasts.show({ message: t('common.copied') });
  };
  return (
    <ErrorPanel
      headline={title}
      explanation={explanation ?? t('app.failure.explanation', { time: when, todo })}
      steps={steps}
      code={code}
      facts={facts ?? [left]}
      actions={offered.filter((action) => action !== false).slice(0, 3)}
      details={details}
      onCopyDetails={() => void copyDetails()}
      onHelp={() => go({ kind: 'help', topic: 'errors', code })}
    />
  );
}
