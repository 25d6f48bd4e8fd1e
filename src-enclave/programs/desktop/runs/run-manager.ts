// Schedules the app's runs, one at a time, tracks the state that the user sees, and stores what the next process needs to resume them. The
// training function is injected. A run is idle (only on disk), queued or active; an active run can be paused in memory, and then gives way
// when another run starts.

import { isAbort } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunPatch, RunRecord, RunState, RunSummary } from '../../../common/schemas/results/run-record.ts';
import { isTestRunOver } from '../../../common/schemas/results/test-run.ts';
import { sanitiseFailure } from '../../support/sanitise-errors.ts';
import {
  managedRun,
  newRun,
  readFold,
  restoreFacts,
  restingState,
  summaryOf,
  type ManagedRun,
  type RunWork,
} from './managed-run.ts';
import type { ProgressNotices } from './progress-notices.ts';
import type { RunChoice, RunFiles, StoredRun } from './run-files.ts';
import type { RunFold } from './run-fold.ts';

type RunManagerOptions = {
  readonly files: RunFiles;
  readonly work: RunWork;
  /** True if an earlier start got far enough for the run in this folder to be resumed. */
  readonly canContinue: (folder: string) => boolean;
  readonly onChanged: (summary: RunSummary) => void;
  /** Called when the work on a run has ended for any reason, so that another can start. */
  readonly onEnded?: (summary: RunSummary) => void;
  readonly onRemoved: (removed: RunSummary) => void;
  readonly onPatch: (patch: RunPatch) => void;
  readonly notices: (notify: (id: string) => void) => ProgressNotices;
  readonly onStart: () => Promise<void>;
  readonly nowMs: () => number;
  readonly paths: readonly string[];
};

type Active = {
  readonly id: string;
  readonly abort: AbortController;
  readonly startedAtMs: number;
  /** Resolves when the run's work has ended. It is set once the work has started. */
  ended: Promise<void>;
  isPrepared: boolean;
  /** True once this start has made progress. */
  hasMoved: boolean;
  pausedMs: number;
  /** The function that resumes the run while it is paused, and null otherwise. */
  release: (() => void) | null;
};

/** After this many consecutive starts without progress, a run is no longer resumed automatically. */
const maxStartsWithoutProgress = 3;

const stopRequested = failureFor('cancelled', 'runStopped');

export class RunManager {
  readonly #options: RunManagerOptions;
  readonly #runs = new Map<string, ManagedRun>();
  readonly #notices: ProgressNotices;
  /** The ids of the runs that an earlier process left unfinished and that are waiting to be resumed, newest first. */
  #queue: string[] = [];
  #active: Active | null = null;
  /** Serialises the starting and ending of runs, so that pressing a button twice starts nothing twice. */
  readonly #inTurn = createSerialQueue();
  #isEnding = false;

  private constructor(options: RunManagerOptions) {
    this.#options = options;
    this.#notices = options.notices((id) => this.#sendPatch(id));
  }

  /** Loads the stored runs, and resumes those that an earlier process left unfinished. */
  static async open(options: RunManagerOptions): Promise<RunManager> {
    const manager = new RunManager(options);
    for (const [id, stored] of await options.files.list()) manager.#runs.set(id, managedRun(id, stored));
    for (const run of manager.#runs.values()) await restoreFacts(run, options.files, options.nowMs());
    manager.#queue = manager
      .list()
      .filter(({ state, trial }) => state === 'interrupted' && !isTestRunOver(trial, options.nowMs()))
      .map(({ id }) => id)
      .filter((id) => manager.#expect(id).stored.vainStarts < maxStartsWithoutProgress);
    manager.#startNext();
    return manager;
  }

  list(): RunSummary[] {
    return [...this.#runs.values()]
      .map((run) => this.#summaryOf(run))
      .toSorted((a, b) => b.createdAtMs - a.createdAtMs || (a.id < b.id ? 1 : -1));
  }

  /** @throws Failure run-missing. */
  summary(id: string): RunSummary {
    return this.#summaryOf(this.#expect(id));
  }

  /** @throws Failure run-missing. */
  choice(id: string): RunChoice {
    return this.#expect(id).stored.choice;
  }

  /** @throws Failure run-missing, run-invalid. */
  async record(id: string): Promise<RunRecord> {
    const run = this.#expect(id);
    const { files, nowMs } = this.#options;
    const fold = run.fold ?? (await readFold(run, files, nowMs()));
    return fold.record(this.#summaryOf(run), this.#active?.id === id ? fold.now : null);
  }

  get modelInUse(): string | null {
    return this.#active === null ? null : this.#expect(this.#active.id).stored.choice.model;
  }

  /** True if a run is active and not paused. */
  get isWorking(): boolean {
    return this.#active !== null && this.#active.release === null;
  }

  /** Returns the user's settings for a run, unless it is in progress and not paused. @throws Failure run-missing, run-busy. */
  expectIdle(id: string): RunChoice {
    const { stored } = this.#expect(id);
    if (this.#active?.id === id && this.isWorking) throw failureFor('run-busy', 'thisRunActive');
    return stored.choice;
  }

  /**
   * Starts a new run and returns its id. `source` is a file or folder that is moved into the run's folder and deleted with it.
   * @throws Failure run-busy, cancelled, disk-full, no-permission.
   */
  async start(choice: RunChoice, source: string | null = null): Promise<string> {
    return await this.#inTurn(async () => {
      await this.#makePlace();
      const { files, nowMs } = this.#options;
      const stored = newRun(choice, nowMs());
      const id = await files.create(stored);
      const run = managedRun(id, stored);
      this.#runs.set(id, run);
      try {
        if (source !== null) await files.takeSource(id, source);
        await this.#begin(run);
      } catch (error) {
        this.#runs.delete(id);
        await files.remove(id).catch(() => undefined);
        throw error;
      }
      return id;
    });
  }

  /** Renames a run. With null it is named after its data again. @throws Failure run-missing, disk-full. */
  async rename(id: string, name: string | null): Promise<void> {
    const run = this.#expect(id);
    await this.#store(run, { name });
    this.#changed(run);
  }

  /** Makes a test run an ordinary run of a study, which is not deleted automatically. @throws Failure run-missing, disk-full. */
  async keep(id: string, study: string): Promise<void> {
    const run = this.#expect(id);
    const { trial: _trial, ...choice } = run.stored.choice;
    await this.#store(run, { choice: { ...choice, study } });
    this.#changed(run);
  }

  /** Reloads a finished run after events were appended to it. @throws Failure run-missing, run-invalid, disk-full. */
  async reread(id: string): Promise<void> {
    const run = this.#expect(id);
    run.fold = await readFold(run, this.#options.files, this.#options.nowMs());
    await this.#store(run, { last: run.fold.facts });
    this.#changed(run);
    this.#sendPatch(id);
  }

  /** Pauses an active run when its round ends, or takes a queued one off the queue. Ignores an idle run. @throws Failure run-missing. */
  async pause(id: string): Promise<void> {
    const run = this.#expect(id);
    const isWaiting = this.#queue.includes(id);
    if (this.#active?.id !== id && !isWaiting) return;
    this.#queue = this.#queue.filter((one) => one !== id);
    const stored = this.#store(run, { wanted: 'pause' });
    // Notify before the write finishes, because the round may end meanwhile and the run would then already be paused.
    this.#changed(run);
    await stored;
  }

  /** Resumes a run. @throws Failure run-missing, run-busy, cancelled, disk-full. */
  async resume(id: string): Promise<void> {
    this.#expect(id);
    await this.#inTurn(async () => {
      const run = this.#expect(id);
      if (run.stored.finishedAtMs !== null) return;
      if (this.#active?.id === id) {
        await this.#store(run, { wanted: 'run' });
        this.#release();
        this.#changed(run);
        return;
      }
      await this.#makePlace();
      this.#queue = this.#queue.filter((one) => one !== id);
      await this.#store(run, { wanted: 'run', failure: null, vainStarts: 0 });
      await this.#begin(run);
    });
  }

  /** Stops a run, and resolves once its progress is journalled. @throws Failure run-missing. */
  async stop(id: string): Promise<void> {
    const run = this.#expect(id);
    this.#queue = this.#queue.filter((one) => one !== id);
    if (run.stored.finishedAtMs !== null || run.stored.failure !== null || run.stored.wanted === 'stop') return;
    await this.#store(run, { wanted: 'stop' });
    if (this.#active?.id === id) await this.#endActive();
    else this.#changed(run);
  }

  /** Deletes a run that is not working. @throws Failure run-missing, run-busy, no-permission. */
  async remove(id: string): Promise<void> {
    this.#expect(id);
    await this.#inTurn(async () => {
      this.expectIdle(id);
      this.#queue = this.#queue.filter((one) => one !== id);
      if (this.#active?.id === id) await this.#endActive();
      const removed = this.summary(id);
      await this.#options.files.remove(id);
      this.#runs.delete(id);
      this.#options.onRemoved(removed);
    });
  }

  /** Stops the active run with its progress journalled. No run can be started afterwards. */
  async prepareToEnd(): Promise<void> {
    this.#isEnding = true;
    this.#queue = [];
    await this.#inTurn(async () => await this.#endActive());
  }

  #expect(id: string): ManagedRun {
    const run = this.#runs.get(id);
    if (run === undefined) throw failureFor('run-missing', 'runGone');
    return run;
  }

  /** Makes room for another run by ending a paused one. @throws Failure run-busy, cancelled. */
  async #makePlace(): Promise<void> {
    if (this.#isEnding) throw failureFor('cancelled', 'appClosing');
    if (this.#active === null) return;
    if (this.isWorking) throw failureFor('run-busy', 'otherRunActive');
    await this.#endActive();
  }

  async #endActive(): Promise<void> {
    const active = this.#active;
    if (active === null) return;
    active.abort.abort(stopRequested);
    this.#release();
    await active.ended;
  }

  #startNext(): void {
    const next = this.#queue[0];
    if (next === undefined || this.#isEnding) return;
    void this.#inTurn(async () => {
      const run = this.#runs.get(next);
      // In the meantime the user may have taken the run off the queue, or started another.
      if (this.#queue[0] !== next || run === undefined || this.#active !== null || this.#isEnding) return;
      this.#queue.shift();
      await this.#begin(run);
    }).catch(() => undefined);
  }

  async #begin(run: ManagedRun): Promise<void> {
    const { nowMs } = this.#options;
    const { starts, vainStarts } = run.stored;
    await this.#store(run, { starts: starts + 1, vainStarts: vainStarts + 1, failure: null, last: null });
    const fold = await this.#foldToResume(run);
    run.fold = fold;
    const active: Active = {
      id: run.id,
      abort: new AbortController(),
      startedAtMs: nowMs(),
      ended: Promise.resolve(),
      isPrepared: false,
      hasMoved: false,
      pausedMs: 0,
      release: null,
    };
    this.#active = active;
    this.#changed(run);
    active.ended = this.#work(run, fold, active).then(() => this.#startNext());
  }

  async #foldToResume(run: ManagedRun): Promise<RunFold> {
    const { files, canContinue, nowMs } = this.#options;
    if (!canContinue(files.folder(run.id))) await files.clear(run.id);
    return await readFold(run, files, nowMs());
  }

  async #work(run: ManagedRun, fold: RunFold, active: Active): Promise<void> {
    const { work, files, nowMs, paths, onStart } = this.#options;
    const { signal } = active.abort;
    const folder = files.folder(run.id);
    let change: Partial<StoredRun> = {};
    try {
      await onStart();
      let hasResult = false;
      const hold = async (): Promise<void> => await this.#hold(run, fold, active);
      const onHeartbeat = (): void => {
        fold.sign(nowMs());
        this.#notices.moved(run.id);
      };
      for await (const event of work(run.stored.choice, folder, signal, hold, onHeartbeat)) {
        hasResult ||= event.kind === 'result';
        await this.#take(run, fold, active, event);
      }
      if (hasResult) change = { finishedAtMs: nowMs() };
      else if (!signal.aborted) throw new TypeError('the run ended without a result');
    } catch (error) {
      if (!isAbort(error, signal)) change = { failure: sanitiseFailure(error, [folder, ...paths]) };
    }
    const seconds = run.stored.seconds + (nowMs() - active.startedAtMs - active.pausedMs) / 1000;
    // Store the outcome before announcing it. If that fails, the next process recovers it from the run's journal.
    await this.#store(run, { ...change, seconds, vainStarts: 0, last: fold.facts }).catch(() => undefined);
    this.#active = null;
    this.#changed(run);
    this.#notices.moved(run.id);
    this.#notices.flush();
    this.#options.onEnded?.(this.#summaryOf(run));
  }

  async #take(run: ManagedRun, fold: RunFold, active: Active, event: RunEvent): Promise<void> {
    fold.apply(event, this.#options.nowMs());
    this.#notices.moved(run.id);
    if (!active.isPrepared) {
      active.isPrepared = true;
      this.#changed(run);
    }
    const isMove = event.kind === 'contribution' || event.kind === 'evaluation' || event.kind === 'round';
    if (active.hasMoved || !isMove) return;
    active.hasMoved = true;
    await this.#store(run, { vainStarts: 0 });
  }

  async #hold(run: ManagedRun, fold: RunFold, active: Active): Promise<void> {
    if (run.stored.wanted !== 'pause' || active.abort.signal.aborted) return;
    const { nowMs } = this.#options;
    const sinceMs = nowMs();
    await new Promise<void>((resolve) => {
      active.release = resolve;
      this.#changed(run);
      this.#notices.moved(run.id);
    });
    active.pausedMs += nowMs() - sinceMs;
    fold.wake(nowMs());
  }

  #release(): void {
    const release = this.#active?.release;
    if (this.#active === null || release == null) return;
    this.#active.release = null;
    release();
  }

  async #store(run: ManagedRun, change: Partial<StoredRun>): Promise<void> {
    run.stored = { ...run.stored, ...change };
    // Writes are chained, so that the newest state is written last.
    run.written = run.written
      .catch(() => undefined)
      .then(async () => await this.#options.files.write(run.id, run.stored));
    await run.written;
  }

  #changed(run: ManagedRun): void {
    this.#options.onChanged(this.#summaryOf(run));
  }

  #sendPatch(id: string): void {
    const run = this.#runs.get(id);
    if (run?.fold == null) return;
    const now = this.#active?.id === id ? run.fold.now : null;
    this.#options.onPatch(run.fold.takePatch(this.#summaryOf(run), now));
  }

  #stateOf({ id, stored }: ManagedRun): RunState {
    const active = this.#active;
    if (active?.id !== id) return restingState(stored);
    if (active.release !== null) return 'paused';
    if (stored.wanted === 'pause') return 'pausing';
    return active.isPrepared ? 'running' : 'preparing';
  }

  #summaryOf(run: ManagedRun): RunSummary {
    return summaryOf(run, this.#stateOf(run));
  }
}
