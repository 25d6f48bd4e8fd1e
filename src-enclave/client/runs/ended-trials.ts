// Trials are deleted by themselves when their time is over: at the start of the program, and while it runs.

import { isTrialOver } from '../../protocol/results/trial.ts';
import type { RunManager } from './run-manager.ts';

/** One that is worked on, or cannot be deleted, goes the next time. */
export async function removeEndedTrials(runs: Pick<RunManager, 'list' | 'remove'>, nowMs: number): Promise<void> {
  const ended = runs.list().filter(({ trial }) => isTrialOver(trial, nowMs));
  for (const { id } of ended) await runs.remove(id).catch(() => undefined);
}
