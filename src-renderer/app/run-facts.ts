// Helpers about runs that several screens share, such as which run is active and which actions its state allows.

import type { Dataset, RunState, RunSummary } from '../../src-main/contract/index.ts';

const liveStates: ReadonlySet<RunState> = new Set(['preparing', 'running', 'pausing', 'paused']);

/** Returns true if the run is in progress. A paused run counts too, because it remains the current run. */
export function isLive(state: RunState): boolean {
  return liveStates.has(state);
}

export function canPause(state: RunState): boolean {
  return state === 'running' || state === 'preparing';
}

export function canResume(state: RunState): boolean {
  return (
    state === 'paused' || state === 'stopped' || state === 'interrupted' || state === 'failed' || state === 'pausing'
  );
}

export function canStop(state: RunState): boolean {
  return isLive(state);
}

export function canDelete(state: RunState): boolean {
  return !isLive(state);
}

/** Returns true if the run has finished, or is no longer active and has completed at least one round. */
export function hasAdapter(run: Pick<RunSummary, 'state' | 'roundsDone'>): boolean {
  if (run.state === 'finished') return true;
  return run.roundsDone > 0 && !isLive(run.state);
}

/** Returns true if the run has an adapter and is not a test run. A test run's adapter stays on this computer. */
export function canExportAdapter(run: Pick<RunSummary, 'state' | 'roundsDone' | 'trial'>): boolean {
  return run.trial === null && hasAdapter(run);
}

export function liveRun(runs: readonly RunSummary[]): RunSummary | null {
  return (
    runs.find(({ state }) => state === 'running' || state === 'preparing' || state === 'pausing') ??
    runs.find(({ state }) => state === 'paused') ??
    null
  );
}

/** Returns a run's number of rows. Until the run has read them, the count is known only for a sample dataset and is otherwise null. */
export function rowsOfRun(
  { rows, dataset, trial }: Pick<RunSummary, 'rows' | 'dataset' | 'trial'>,
  datasets: readonly Dataset[] | null,
): number | null {
  const sample = trial === null ? datasets?.find(({ id }) => dataset === null || id === dataset) : undefined;
  return rows ?? sample?.rows ?? null;
}
