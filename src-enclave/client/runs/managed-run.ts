// One run as the manager has it, and its summary: what the events say, and how it stands with its person.

import type { RunEvent } from '../../protocol/results/run-events.ts';
import type { RunState, RunSummary } from '../../protocol/results/run-record.ts';
import { trialEndOf } from '../../protocol/results/trial.ts';
import type { RunChoice, RunFiles, StoredRun } from './run-files.ts';
import { RunFold, type ExpectedRun } from './run-fold.ts';

/** What trains in a run's folder: a stream of events that ends with the result, or early when the signal is aborted. */
export type RunWork = (
  choice: RunChoice,
  folder: string,
  signal: AbortSignal,
  /** Awaited where the run may stand still. */
  pausePoint: () => Promise<void>,
  /** Called while a measurement goes on, which tells nothing until its end. */
  onSign: () => void,
) => AsyncIterable<RunEvent>;

export type ManagedRun = {
  readonly id: string;
  stored: StoredRun;
  /** Of this process's starts; null while only the files know. */
  fold: RunFold | null;
  written: Promise<void>;
};

export function managedRun(id: string, stored: StoredRun): ManagedRun {
  return { id, stored, fold: null, written: Promise.resolve() };
}

/** What is kept of a run that is about to start for the first time. */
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
  const { trial } = stored.choice;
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
    trial: trial === undefined ? null : { endsAtMs: trialEndOf(stored.createdAtMs), ...('dataset' in trial && trial) },
  };
}

type EventFiles = Pick<RunFiles, 'events'>;

export async function readFold({ id, stored }: ManagedRun, files: EventFiles, nowMs: number): Promise<RunFold> {
  return new RunFold(expectedOf(stored.choice), nowMs, await files.events(id));
}

/** The facts of a run whose last start did not end in order, or of which an older version kept too little to judge it by. */
export async function recall(run: ManagedRun, files: EventFiles, nowMs: number): Promise<void> {
  const { last, starts } = run.stored;
  const result = last && (last.federated ?? last.test);
  const isOlder = result?.accuracy !== undefined && result.mostGiven === undefined;
  if ((last !== null && !isOlder) || starts === 0) return;
  try {
    const { facts } = await readFold(run, files, nowMs);
    if (last === null || (facts.federated ?? facts.test) !== null) run.stored = { ...run.stored, last: facts };
  } catch {
    // Its record says why when it is opened.
  }
}
