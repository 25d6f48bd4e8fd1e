// Metrics of a run as other commands and settings give them.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Metrics } from '../../src-enclave/common/schemas/results/run-events.ts';

/** Only who has the training rows can count their words. */
export function withoutBaseline(metrics: Metrics | undefined): Metrics {
  const {
    baseline: _baseline,
    linearStage: _linear,
    keptModel: _kept,
    fineTuning: _outcome,
    ...rest
  } = expectDefined(metrics, 'metrics');
  return rest;
}
