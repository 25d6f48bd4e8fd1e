// Turns the events that any release wrote to a run's metrics.jsonl into today's form.

import { withConfusion } from '../common/schemas/results/case-figures.ts';
import type { Confusion, RunEvent } from '../common/schemas/results/run-events.ts';

/**
 * Returns a function that migrates the events of one run, in their order. The first releases stored only a confusion matrix with an
 * evaluation, and none with the result. The metrics that follow from those matrices are added to both.
 */
export function eventMigration(): (event: RunEvent) => RunEvent {
  let ofMain: Confusion | null = null;
  let ofCentralised: Confusion | null = null;
  return (event) => {
    if (event.kind === 'evaluation') {
      const { setting, hospital, split, metrics, confusion } = event;
      if ((setting === 'federated' || setting === 'train') && hospital === null && split === 'test') ofMain = confusion;
      if (setting === 'centralised') ofCentralised = confusion;
      return { ...event, metrics: withConfusion(metrics, confusion) };
    }
    if (event.kind !== 'result') return event;
    const { federated, test, centralised } = event;
    return {
      ...event,
      ...(federated && { federated: withConfusion(federated, ofMain) }),
      ...(test && { test: withConfusion(test, ofMain) }),
      ...(centralised && { centralised: withConfusion(centralised, ofCentralised) }),
    };
  };
}
