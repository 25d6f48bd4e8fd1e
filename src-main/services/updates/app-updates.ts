// Manages software updates from the source that the hospital's IT department has configured. It checks once a day, downloads and installs
// only when the user asks, and does none of this during a run.

import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { ActivityEntry } from '../../contract/app-contract.ts';
import type { Updates } from '../../contract/updates.ts';
import { releaseSource, UpdateFailure } from './release-source.ts';
import { type Updater } from './updater.ts';

type AppUpdatesOptions = {
  readonly updater: Updater;
  /** Returns the current value of the update source setting. */
  readonly place: () => string;
  readonly fetch: typeof fetch;
  readonly hasActiveRun: () => boolean;
  readonly onChanged: (updates: Updates) => void;
  readonly onActivity: (kind: ActivityEntry['kind'], version: string, outcome: ActivityEntry['outcome']) => void;
  readonly now: () => number;
};

const dayMs = 86_400_000;
const minuteMs = 60_000;

const unknown = { problem: null, version: null, checkedAtMs: null, fraction: null } as const;

export class AppUpdates {
  readonly #options: AppUpdatesOptions;
  #updates: Omit<Updates, 'obstacle'>;
  /** The current update source. A result that arrives for a different source is discarded. */
  #source: string;
  #download: AbortController | null = null;
  readonly #timer: NodeJS.Timeout;

  constructor(options: AppUpdatesOptions) {
    this.#options = options;
    this.#source = options.place();
    this.#updates = { ...unknown, state: this.#source === '' ? 'off' : 'idle' };
    this.#timer = setInterval(() => void this.#checkIfDue(), minuteMs).unref();
  }

  get updates(): Updates {
    return { ...this.#updates, obstacle: this.#options.updater.obstacle() };
  }

  /** Call this when the settings change. If the update source is different, results from the old source are discarded. */
  placeChanged(): void {
    const place = this.#options.place();
    if (place === this.#source) return;
    this.#source = place;
    this.#download?.abort(new UpdateFailure('unreachable'));
    this.#set({ ...unknown, state: place === '' ? 'off' : 'idle' });
  }

  /**
   * Checks the update source and stores the result in `updates`.
   * @throws Failure run-busy.
   */
  async check(): Promise<void> {
    const { updater, fetch: fetchFile, now } = this.#options;
    const place = this.#source;
    if (place === '' || updater.obstacle() !== null || ['checking', 'downloading'].includes(this.#updates.state))
      return;
    this.#assertNoActiveRun();
    this.#set({ ...unknown, state: 'checking' });
    let found: Partial<Updates>;
    try {
      const version = await updater.check(releaseSource(place, fetchFile));
      found = version === null ? { state: 'newest' } : { state: 'available', version };
    } catch (error) {
      found = { state: 'idle', problem: this.#problemOf(error, place) };
    }
    if (place === this.#source) this.#set({ ...unknown, state: 'idle', ...found, checkedAtMs: now() });
  }

  /** @throws Failure run-busy. */
  async download(): Promise<void> {
    const { updater, hasActiveRun, onActivity } = this.#options;
    const { state, version } = this.#updates;
    if (state !== 'available' || version === null) return;
    this.#assertNoActiveRun();
    const download = new AbortController();
    this.#download = download;
    this.#set({ state: 'downloading', problem: null, fraction: 0 });
    const onFraction = (fraction: number): void => {
      if (hasActiveRun()) download.abort(busy());
      else if (fraction - (this.#updates.fraction ?? 0) >= 0.01) this.#set({ fraction });
    };
    try {
      await updater.download(onFraction, download.signal);
      onActivity('update-downloaded', version, 'done');
      this.#set({ state: 'ready', fraction: null });
    } catch (error) {
      // The state is left alone if the update source was changed during the download.
      if (this.#download === download && this.#updates.state === 'downloading') {
        const problem = download.signal.aborted ? null : this.#problemOf(error, version);
        this.#set({ state: 'available', fraction: null, problem });
      }
      if (error instanceof Failure) throw error;
    } finally {
      this.#download = null;
    }
  }

  /**
   * Quits the app and installs the downloaded update.
   * @throws Failure run-busy.
   */
  install(): void {
    const { state, version } = this.#updates;
    if (state !== 'ready' || version === null) return;
    this.#assertNoActiveRun();
    this.#options.onActivity('update-installed', version, 'done');
    this.#options.updater.install();
  }

  dispose(): void {
    clearInterval(this.#timer);
    this.#download?.abort(new UpdateFailure('unreachable'));
  }

  async #checkIfDue(): Promise<void> {
    const { checkedAtMs, state } = this.#updates;
    const isDue = checkedAtMs === null || this.#options.now() - checkedAtMs >= dayMs;
    if (isDue && state !== 'ready' && !this.#options.hasActiveRun()) await this.check();
  }

  #assertNoActiveRun(): void {
    if (this.#options.hasActiveRun()) throw busy();
  }

  /** Classifies an error. An unsigned or damaged release is recorded in the activity log; a problem reaching the source is not. */
  #problemOf(error: unknown, object: string): NonNullable<Updates['problem']> {
    const problem = error instanceof UpdateFailure ? error.problem : 'unreachable';
    if (problem === 'not-signed' || problem === 'damaged') this.#options.onActivity('update-refused', object, 'failed');
    return problem;
  }

  #set(change: Partial<Updates>): void {
    this.#updates = { ...this.#updates, ...change };
    this.#options.onChanged(this.updates);
  }
}

const busy = (): Failure => failureFor('run-busy', 'updateDuringRun');
