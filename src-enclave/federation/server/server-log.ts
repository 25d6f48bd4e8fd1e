// Defines the server's log events, each with a short name and a level that alerts can use. The log holds counts, codes and hospital names,
// never content.

import type { CoordinatorEvent } from '../coordinators/coordinator-step.ts';

/** The level of each event: the operator must look at it now (error), at some point (warn) or never (info). */
export const logLevels = {
  'round-started': 'info',
  'round-completed': 'info',
  'begun-again': 'info',
  'contribution-accepted': 'info',
  'sum-given-up': 'warn',
  'hospital-connected': 'info',
  'hospital-disconnected': 'info',
  'hospital-added': 'info',
  'office-order': 'info',
  'study-submitted': 'info',
  'state-saved-again': 'info',
  'layers-opened': 'info',
  'engine-fallback': 'warn',
  'contribution-stands-out': 'warn',
  'linear-stage-abandoned': 'warn',
  'message-refused': 'warn',
  'connection-refused': 'warn',
  'hospital-withdrew': 'warn',
  'states-not-removed': 'warn',
  'pad-book-needed': 'warn',
  'policy-expired': 'error',
  'state-not-saved': 'error',
  'study-failed': 'error',
  'training-failed': 'error',
} as const satisfies Readonly<Record<string, 'info' | 'warn' | 'error'>>;
type LogEvent = keyof typeof logLevels;

type LogFields = Readonly<Record<string, string | number | boolean | null>>;
export type ServerLog = (event: LogEvent, fields: LogFields) => void;

/** Converts a coordinator event into a log entry. Returns null for events that are too frequent to log. */
export function logged(event: CoordinatorEvent): readonly [LogEvent, LogFields] | null {
  switch (event.kind) {
    case 'round-started':
      return [event.kind, { round: event.round, rounds: event.rounds, deadline: event.deadline }];
    case 'contribution-accepted':
      return [event.kind, { round: event.round, hospital: event.participant, examples: event.examples }];
    case 'part-counted':
      return ['contribution-accepted', { round: event.round, hospital: event.participant }];
    case 'sum-given-up':
    case 'linear-stage-abandoned':
      return [event.kind, { round: event.round, missing: event.missing.join(', ') }];
    case 'message-refused':
      return [event.kind, { round: event.round, hospital: event.participant, code: event.code }];
    case 'contribution-stands-out':
      return [event.kind, { round: event.round, hospital: event.participant, what: event.what, times: event.times }];
    case 'participant-left':
      return ['hospital-withdrew', { round: event.round, hospital: event.participant, remaining: event.remaining }];
    case 'round-completed':
      return [event.kind, { round: event.round, hospitals: event.hospitals, adapter: event.adapterHash }];
    case 'begun-again':
      return [event.kind, { round: event.round, steps: event.steps }];
    case 'step-completed':
      return null;
  }
}
