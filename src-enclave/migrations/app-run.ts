// Recognises the facts that earlier releases of the app stored with a finished run. They are rebuilt from the run's events.

import type { RunSummary } from '../common/schemas/results/run-record.ts';

/** Returns true if the facts lack the stages of training, which release 0.3.0 added, or the metrics by which a classifier is assessed. */
export function areOutdated({
  federated,
  test,
  participation,
}: Pick<RunSummary, 'federated' | 'test' | 'participation'>): boolean {
  const result = federated ?? test;
  if (result === null) return false;
  return participation === undefined || (result.accuracy !== undefined && result.mostGiven === undefined);
}
