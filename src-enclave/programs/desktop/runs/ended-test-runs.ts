// Deletes test runs automatically when they expire. This is done when the program starts and while it runs.

import { isTestRunOver } from '../../../common/schemas/results/test-run.ts';
import type { RunManager } from './run-manager.ts';

/** Deletes the expired test runs. One that is in use or cannot be deleted is left for the next call. */
export async function removeEndedTestRuns(runs: Pick<RunManager, 'list' | 'remove'>, nowMs: number): Promise<void> {
  const ended = runs.list().filter(({ trial }) => isTestRunOver(trial, nowMs));
  for (const { id } of ended) await runs.remove(id).catch(() => undefined);
}
