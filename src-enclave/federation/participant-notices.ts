// Turns a coordinator's refusals, notices and invalid messages into warnings and failures for the user at a hospital.

import { assertNever } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import type { MessageOf } from './common-coordinator.ts';

type Warning = { readonly kind: 'warning'; readonly code: string; readonly message: string; readonly round?: number };

export const linearStageAbandoned: Warning = {
  kind: 'warning',
  code: 'linear-stage-abandoned',
  message:
    'A hospital dropped out of the linear stage, changed its rows or sent invalid numbers. Repeating the sums would reveal its part, so the study continues without word models, and its result may be less accurate.',
};

export function planMismatch(id: string): Failure {
  return new Failure(
    'plan-mismatch',
    `The coordinator runs another plan than the one approved at ${id}. Nothing was trained. Review and approve its plan first.`,
  );
}

/** Returns the warning for a refusal that the hospital can continue after. @throws Failure for any other refusal. */
export function warningOf({ code, reason, round }: MessageOf<'refuse'>, id: string): Warning {
  switch (code) {
    case 'late':
    case 'duplicate':
      return { kind: 'warning', code, message: `The contribution to round ${round} was not counted. ${reason}`, round };
    case 'wrong-plan':
      throw planMismatch(id);
    case 'left':
      throw new Failure('not-approved', `${reason} Ask the study office to free the place, and join again.`);
    case 'unknown-participant':
    case 'wrong-round':
    case 'malformed':
    case 'not-finite':
      throw new Failure(
        'contribution-refused',
        `The coordinator refused a message of ${id}. ${reason} Ask whoever runs the coordinator.`,
      );
    default:
      return assertNever(code);
  }
}

export function describeNotice({ what, until }: MessageOf<'notice'>): string {
  switch (what) {
    case 'paused':
      return 'The study office has paused the study. What is under way here is finished; then this hospital waits.';
    case 'resumed':
      return 'The study office lets the study go on.';
    case 'deadline':
      return `The study office has changed how long the open round waits: until ${until ?? 'all are there'}.`;
    case 'ended':
      return 'The study office has ended the study. Its result is the adapter of the last complete round.';
    default:
      return assertNever(what);
  }
}

export function invalid(what: string, options?: ErrorOptions): Failure {
  return new Failure(
    'message-invalid',
    `A message of the coordinator is not valid: ${what}. Check that both sides run the same version.`,
    options,
  );
}
