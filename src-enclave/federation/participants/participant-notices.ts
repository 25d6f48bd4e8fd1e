// Turns a coordinator's refusals, notices and invalid messages into warnings and failures for the user at a hospital.

import { assertNever } from '../../common/base/expect.ts';
import type { Failure } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';
import type { WarningCode } from '../../common/schemas/results/warning-code.ts';

export type Warning = {
  readonly kind: 'warning';
  readonly code: WarningCode;
  readonly message: string;
  readonly round?: number;
};

export const linearStageAbandoned: Warning = {
  kind: 'warning',
  code: 'linear-stage-abandoned',
  message:
    'A hospital dropped out, declined, changed its data or sent invalid numbers while the linear models were being fitted. Fitting them again could reveal that hospital’s contribution, so the study continues without word features, and its model may be less accurate.',
};

export function planMismatch(id: string): Failure {
  return failureFor('plan-mismatch', 'planNotApproved', { hospital: id });
}

/** Returns the warning for a refusal that the hospital can continue after. @throws Failure for any other refusal. */
export function warningOf({ code, reason, round }: MessageOf<'refuse'>, id: string): Warning {
  // A translation words the reason from its code, because the server sends only English.
  const why = {
    code: 'failures.englishOnly',
    args: { value: reason, other: { code: `refusals.${code}`, args: { round } } },
  };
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
      throw failureFor('not-approved', 'hospitalHasLeft', { reason: why });
    case 'unknown-participant':
    case 'wrong-round':
    case 'malformed':
    case 'not-finite':
      throw failureFor('contribution-refused', 'messageRejected', { hospital: id, reason: why });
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
      return 'The study office has ended the study. The result is the best model so far.';
    default:
      return assertNever(what);
  }
}

export function invalid(what: string, options?: ErrorOptions): Failure {
  return failureFor('message-invalid', 'serverMessageInvalid', { what }, options);
}

export const tooFewRemain = (message: MessageOf<'too-few'>): Failure =>
  failureFor('study-too-small', 'tooFewRemain', {
    remaining: message.remaining,
    quorum: message.quorum,
    round: String(message.round),
    outcome: failureMessage(message.round === 1 ? 'noModelTrained' : 'lastAdapterKept').sentence,
  });
