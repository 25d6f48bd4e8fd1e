// Turns a coordinator's refusals, notices and invalid messages into warnings and failures for the user at a hospital.

import { assertNever } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';

type Warning = { readonly kind: 'warning'; readonly code: string; readonly message: string; readonly round?: number };

export const linearStageAbandoned: Warning = {
  kind: 'warning',
  code: 'linear-stage-abandoned',
  message:
    'A hospital dropped out, declined, changed its data or sent invalid numbers while the linear models were being fitted. Fitting them again could reveal that hospital’s contribution, so the study continues without word features, and its model may be less accurate.',
};

export function planMismatch(id: string): Failure {
  return new Failure(
    'plan-mismatch',
    `The coordinator’s training plan differs from the plan that ${id} approved. Nothing was trained with the unapproved plan. Review and approve the coordinator’s plan first.`,
  );
}

/** Returns the warning for a refusal that the hospital can continue after. @throws Failure for any other refusal. */
export function warningOf({ code, reason, round }: MessageOf<'refuse'>, id: string): Warning {
  switch (code) {
    case 'late':
    case 'duplicate':
      return {
        kind: 'warning',
        code,
        message: `This hospital’s update for round ${round} was not used. ${reason}`,
        round,
      };
    case 'wrong-plan':
      throw planMismatch(id);
    case 'left':
      throw new Failure(
        'not-approved',
        `${reason} Ask the study office to free this hospital’s place in the study, then join again.`,
      );
    case 'unknown-participant':
    case 'wrong-round':
    case 'malformed':
    case 'not-finite':
      throw new Failure(
        'contribution-refused',
        `The coordinator rejected a message from ${id}. ${reason} Contact the server’s operator.`,
      );
    default:
      return assertNever(code);
  }
}

export function describeNotice({ what, until }: MessageOf<'notice'>): string {
  switch (what) {
    case 'paused':
      return 'The study office has paused the study. This hospital will finish its current work and then wait.';
    case 'resumed':
      return 'The study office has resumed the study.';
    case 'deadline':
      return `The study office has changed the deadline: the current round now waits until ${until ?? 'all hospitals have contributed'}.`;
    case 'ended':
      return 'The study office has ended the study. The result is the adapter from the last completed round.';
    default:
      return assertNever(what);
  }
}

export function invalid(what: string, options?: ErrorOptions): Failure {
  return new Failure(
    'message-invalid',
    `The server sent an invalid message: ${what}. Check that this computer and the server run the same version of Cloister.`,
    options,
  );
}

export const tooFewRemain = (message: MessageOf<'too-few'>): Failure =>
  new Failure(
    'study-too-small',
    `Other hospitals have left: ${message.remaining} remain and the study needs ${message.quorum}. Round ${message.round} is cancelled, and its updates were not aggregated. ${message.round === 1 ? 'No model has been trained. Ask the study office how to proceed.' : 'This hospital keeps the adapter from the last completed round.'}`,
  );
