// Pure functions that decide what closing the window or quitting does, with or without a run in progress. cloister-app.ts carries out the
// decision.

import type { Settings } from '../contract/settings.ts';

export type CloseReason = 'close' | 'quit';

export type CloseAction =
  | 'ask'
  /** Hide the window and keep everything else running. */
  | 'hide'
  /** Journal the running work, stop the enclave and quit. */
  | 'leave'
  /** Do nothing, because the user cancelled. */
  | 'stay';

type CloseCircumstances = {
  readonly hasActiveRun: boolean;
  readonly preference: Settings['onCloseDuringRun'];
  readonly isMac: boolean;
  /** True if the window can show a confirmation dialog: the app's page is loaded, responsive and has not crashed. */
  readonly canAsk: boolean;
};

export function decideClose(reason: CloseReason, circumstances: CloseCircumstances): CloseAction {
  const { hasActiveRun, preference, isMac, canAsk } = circumstances;
  if (!hasActiveRun) return reason === 'close' && isMac ? 'hide' : 'leave';
  if (preference === 'pause') return 'leave';
  // The preference to keep training in the background applies only to closing the window, not to quitting.
  if (preference === 'background' && reason === 'close') return 'hide';
  return canAsk ? 'ask' : 'leave';
}

export function decideAnswer(answer: 'background' | 'pause' | 'cancel'): CloseAction {
  switch (answer) {
    case 'background':
      return 'hide';
    case 'pause':
      return 'leave';
    case 'cancel':
      return 'stay';
  }
}
