// Defines the run manager's state for one run, and builds the run's summary from its events and from what the user has asked for.

import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunState, RunSummary } from '../../../common/schemas/results/run-record.ts';
import { testRunEndOf } from '../../../common/schemas/results/test-run.ts';
import { areOutdated } from '../../../migrations/app-run.ts';
import type { RunChoice, RunFiles, StoredRun } from './run-files.ts';
import { RunFold, type ExpectedRun } from './run-fold.ts';

/** The function that trains in a run's folder. Its event stream ends with the result, or early if the signal is aborted. */
export type RunWork = (
  choice: RunChoice,
  folder: string,
  signal: AbortSignal,
  /** Awaited at the points where the run can be paused. */
  pausePoint: () => Promise<void>,
  /** A heartbeat, called during an evaluation that emits no events until it ends. */
  onHeartbeat: () => void,
) => AsyncIterable<RunEvent>;

export type ManagedRun = {
  readonly id: string;
  stored: StoredRun;
  /** The facts accumulated from the run's events. Null until this process has started the run, in which case only the files have them. */
  fold: RunFold | null;
  written: Promise<void>;
};

export function managedRun(id: string, stored: StoredRun): ManagedRun {
  return { id, stored, fold: null, written: Promise.resolve() };
}

/** Returns the stored state of a run that is about to start for the first time. */
export function newRun(choice: RunChoice, nowMs: number): StoredRun {
  return {
    schema: 1,
    createdAtMs: nowMs,
    name: null,
    choice,
    wanted: 'run',
    failure: null,
    finishedAtMs: null,
    seconds: 0,
    starts: 0,
    vainStarts: 0,
    last: null,
  };
}

export function expectedOf(choice: RunChoice): ExpectedRun {
  const { kind, model, adapter, rank, dataset, trial } = choice;
  return {
    kind,
    model,
    adapter,
    rank: adapter === 'lora' ? rank : null,
    dataset: trial !== undefined && 'fileName' in trial ? trial.fileName : dataset,
    usesProtocol: kind === 'simulate' && choice.usesProtocol === true,
    ...(kind === 'train'
      ? { method: 'federated', hospitals: 0, rounds: 0, isLocal: false }
      : { method: choice.method.kind, hospitals: choice.hospitals, rounds: choice.rounds, isLocal: choice.local }),
  };
}

export function restingState({ finishedAtMs, failure, wanted }: StoredRun): RunState {
  if (finishedAtMs !== null) return 'finished';
  if (failure !== null) return 'failed';
  return wanted === 'run' ? 'interrupted' : wanted === 'pause' ? 'paused' : 'stopped';
}

export function summaryOf({ id, stored, fold }: ManagedRun, state: RunState): RunSummary {
  const { choice } = stored;
  const { trial } = choice;
  const facts = fold?.facts ?? stored.last ?? new RunFold(expectedOf(stored.choice), stored.createdAtMs).facts;
  return {
    ...facts,
    id,
    name: stored.name,
    state,
    createdAtMs: stored.createdAtMs,
    seconds: facts.seconds ?? (stored.seconds > 0 ? stored.seconds : null),
    finishedAtMs: stored.finishedAtMs,
    isResumed: facts.isResumed || stored.starts > 1,
    failure: stored.failure,
    ...(choice.kind === 'simulate' && choice.comparison && { comparison: choice.comparison.id }),
    trial:
      trial === undefined ? null : { endsAtMs: testRunEndOf(stored.createdAtMs), ...('dataset' in trial && trial) },
  };
}

type EventFiles = Pick<RunFiles, 'events'>;

export async function readFold({ id, stored }: ManagedRun, files: EventFiles, nowMs: number): Promise<RunFold> {
  return new RunFold(expectedOf(stored.choice), nowMs, await files.events(id));
}

/** Rebuilds a run's stored facts from its events, if its last start ended abnormally or they are incomplete. */
export async function restoreFacts(run: ManagedRun, files: EventFiles, nowMs: number): Promise<void> {
  const { last, starts } = run.stored;
  if ((last !== null && !areOutdated(last)) || starts === 0) return;
  try {
    const { facts } = await readFold(run, files, nowMs);
    if (last === null || (facts.federated ?? facts.test) !== null) run.stored = { ...run.stored, last: facts };
  } catch {
    // The error is reported when the run's record is opened.
  }
}
