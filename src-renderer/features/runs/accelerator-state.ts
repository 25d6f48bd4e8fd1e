// Infers the accelerators' state from the run or study that they serve. They start and stop with it, and a wrong result from an accelerator
// ends it.

import type { RunSummary, StudyView } from '../../../src-main/contract/index.ts';

/** An i18n key under `shielding.state`. */
type AcceleratorState = 'starting' | 'working' | 'waiting' | 'none';

export function acceleratorState(run: Pick<RunSummary, 'method' | 'state'> | null): AcceleratorState {
  if (run?.method !== 'shielded') return 'none';
  switch (run.state) {
    case 'preparing':
      return 'starting';
    case 'running':
    case 'pausing':
      return 'working';
    case 'paused':
      return 'waiting';
    default:
      return 'none';
  }
}

type UsingStudy = Pick<StudyView, 'isRunning' | 'leftAtMs' | 'agreement'>;

/** Returns the accelerator state across all runs and studies on this computer. */
export function anyAcceleratorState(
  run: Parameters<typeof acceleratorState>[0],
  studies: readonly UsingStudy[],
): AcceleratorState {
  const isUsed = studies.some(
    ({ isRunning, leftAtMs, agreement }) => isRunning && leftAtMs === null && (agreement?.accelerator ?? null) !== null,
  );
  return isUsed ? 'working' : acceleratorState(run);
}
