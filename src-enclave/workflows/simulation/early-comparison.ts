// Warns after the first round if the averaged model is worse than the hospitals' own local models. That is common with non-IID data, and
// more rounds seldom help.

import type { Metrics, RunEvent } from '../../common/schemas/results/run-events.ts';
import { findingOf } from '../../common/schemas/results/run-finding.ts';
import { formatPercent } from '../../reports/format.ts';
import type { RunWarning } from '../runs/plan/run-warnings.ts';
import { meanMetrics } from './mean-metrics.ts';

/**
 * @param shared The shared model's metrics on held-out rows.
 * @param events The run's events so far. They include evaluations of local models only for training in rounds.
 */
export function worseThanLocalOnly(shared: Metrics, events: readonly RunEvent[]): RunWarning | null {
  const own = events.flatMap((event) =>
    event.kind === 'evaluation' && event.setting === 'federated' && event.hospital !== null ? [event.metrics] : [],
  );
  if (own.length === 0) return null;
  const found = findingOf({ federated: shared, localOnly: meanMetrics(own) });
  // No warning is given if the positive label is rare, because this comparison uses only accuracy, which says nothing about such a label.
  if (found.kind !== 'worse' || found.cases !== undefined) return null;
  const [together, alone] = [found.together, found.alone].map(({ share }) => formatPercent(share));
  return {
    code: 'worse-than-alone-yet',
    message: `So far, the federated model is worse than the hospitals’ own models: its accuracy on held-out data is ${together}, compared with their mean of ${alone}. Synchronous training learns more if all hospitals can be online at the same time. Use --mode steps.`,
  };
}
