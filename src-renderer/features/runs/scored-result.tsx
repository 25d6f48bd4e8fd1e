// A test result in a table's cell, with the model that was scored. That model is not the chosen adapter if fine-tuning was discarded.

import type { ReactElement } from 'react';
import { sayScored, type Metrics } from '../../../src-main/contract/index.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function ScoredResult({ metrics }: { readonly metrics: Metrics | null }): ReactElement {
  const { t, format, language } = useTexts();
  const result =
    useResultMessages().brief(metrics) ??
    (metrics?.perplexity ? t('runs.withPerplexity', { value: format.perplexity(metrics.perplexity) }) : null);
  if (result === null) return <span className="t3">{t('runs.notMeasured')}</span>;
  return (
    <div>
      <div className="num">{result}</div>
      <div className="t2 sm">{sayScored(metrics, language)}</div>
    </div>
  );
}
