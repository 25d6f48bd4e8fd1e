// Translates changes of run state into activity kinds, which drive the activity log and notifications. It does no I/O and remembers only
// each run's last state.

import type { RunState, RunSummary } from '../../src-enclave/common/schemas/results/run-record.ts';
import type { ActivityEntry } from '../contract/app-contract.ts';

type Kind = ActivityEntry['kind'];

const underWay: ReadonlySet<RunState> = new Set(['preparing', 'running', 'pausing']);
const atRest: ReadonlySet<RunState> = new Set(['paused', 'stopped', 'interrupted', 'failed']);

/** The activity kind of each state that does not depend on the previous state. */
const endings: Partial<Record<RunState, Kind>> = {
  paused: 'run-paused',
  stopped: 'run-stopped',
  finished: 'run-finished',
  failed: 'run-failed',
};

export class RunActivity {
  readonly #states = new Map<string, RunState>();

  get hasActiveRun(): boolean {
    return [...this.#states.values()].some((state) => underWay.has(state));
  }

  /** Records a run's new state. Returns the activity kind to log, or null if the change needs no entry. */
  changed({ id, state, isResumed }: Pick<RunSummary, 'id' | 'state' | 'isResumed'>): Kind | null {
    const before = this.#states.get(id);
    this.#states.set(id, state);
    if (before === state) return null;
    if (!underWay.has(state)) return endings[state] ?? null;
    if (before === undefined) return isResumed ? 'run-resumed' : 'run-started';
    return atRest.has(before) ? 'run-resumed' : null;
  }

  removed(id: string): void {
    this.#states.delete(id);
  }

  /** Marks all active runs as interrupted, until the restarted enclave reports their state. */
  enclaveEnded(): void {
    for (const [id, state] of this.#states) if (underWay.has(state)) this.#states.set(id, 'interrupted');
  }
}
