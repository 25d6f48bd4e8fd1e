// After the first round: whether the average of what hospitals trained is worse than what each has by itself. Where they saw different
// cases it often is, and more rounds seldom help.

import type { Metrics, RunEvent } from '../protocol/results/run-events.ts';
import { findingOf } from '../protocol/results/run-finding.ts';
import { formatPercent } from '../report/format.ts';
import type { RunWarning } from '../runs/plan/run-warnings.ts';
import { meanMetrics } from './mean-metrics.ts';

/** @param shared On held-out rows. @param events Of the run so far; hospitals measure their own models only where they train by themselves. */
export function worseThanAlone(shared: Metrics, events: readonly RunEvent[]): RunWarning | null {
  const own = events.flatMap((event) =>
    event.kind === 'evaluation' && event.setting === 'federated' && event.hospital !== null ? [event.metrics] : [],
  );
  if (own.length === 0) return null;
  const found = findingOf({ federated: shared, localOnly: meanMetrics(own) });
  // Accuracy, which is all that these rows are compared by, says nothing of a rare finding.
  if (found.kind !== 'worse' || found.cases !== undefined) return null;
  const [together, alone] = [found.together, found.alone].map(({ share }) => formatPercent(share));
  return {
    code: 'worse-than-alone-yet',
    message: `So far joining makes it worse: ${together} right together, ${alone} for a hospital by itself, on held-out rows. Hospitals that are online at the same time learn more step by step. Use --together steps.`,
  };
}
