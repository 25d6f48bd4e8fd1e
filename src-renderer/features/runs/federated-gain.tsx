// A table cell with a run's gain from federated over local-only training. It shows a number only if the difference is significant.

import type { ReactElement } from 'react';
import { compareWithLocalOnly, mainMetrics, verdictOn, type RunSummary } from '../../../src-main/contract/index.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function GainOverLocalOnly({ run }: { readonly run: RunSummary }): ReactElement {
  const { t } = useTexts();
  const results = useResultMessages();
  const comparison = compareWithLocalOnly(mainMetrics(run), run.localOnly);
  if (run.kind === 'train') return <span className="t3">–</span>;
  if (comparison === null) return <span className="t3">{t('runs.notMeasured')}</span>;
  const verdict = verdictOn(comparison);
  if (verdict === 'few' || verdict === 'same') return <span className="t3">{t(`runs.gainUnclear.${verdict}`)}</span>;
  const points = results.scaleOf(comparison.measure).difference(comparison.difference.difference);
  return (
    <span className="num">{t(comparison.measure === 'auroc' ? 'runs.gainAuroc' : 'runs.gainPoints', { points })}</span>
  );
}
