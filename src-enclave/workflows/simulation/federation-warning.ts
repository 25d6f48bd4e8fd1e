// Converts a problem between the coordinator and the hospitals into a warning event of the run.

import type { CoordinatorEvent } from '../../federation/coordinators/coordinator-step.ts';
import type { FederationEvent } from '../../federation/local/local-federation.ts';
import { describeOutlier } from '../../federation/coordinators/outliers.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { beginsAgain, notLearning } from '../../ml/training/collapse-detection.ts';

type ProblemEvent =
  | Extract<FederationEvent<RunEvent>, { kind: 'warning' }>
  | Extract<CoordinatorEvent, { kind: 'message-refused' | 'contribution-stands-out' | 'begun-again' }>;

export function federationWarning(event: ProblemEvent): Extract<RunEvent, { kind: 'warning' }> {
  switch (event.kind) {
    case 'warning':
      return { kind: 'warning', code: event.code, message: `${event.hospital}: ${event.message}` };
    case 'message-refused': {
      const { code, participant, reason } = event;
      return { kind: 'warning', code, message: `The server rejected a message from ${participant}: ${reason}` };
    }
    case 'contribution-stands-out': {
      const note = { code: event.kind, args: { round: event.round, hospital: event.participant } };
      return { kind: 'warning', code: event.kind, message: describeOutlier(event), note };
    }
    case 'begun-again':
      return { kind: 'warning', code: event.kind, message: `${notLearning(event.steps)} ${beginsAgain}` };
  }
}
