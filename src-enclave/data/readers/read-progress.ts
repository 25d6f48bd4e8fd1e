// Tracks the progress of reading a source, in bytes on disk summed over all its files.

import { throwIfCancelled } from '../../common/base/failure.ts';
import type { ReadControls } from './source-types.ts';

export class ReadProgress {
  readonly #controls: ReadControls;
  readonly #rows: () => number;
  #done = 0;
  #total = 0;
  #sampled = 0;

  constructor(controls: ReadControls, rows: () => number) {
    this.#controls = controls;
    this.#rows = rows;
  }

  /** Adds to the expected total. Call it before reading starts. */
  expect(bytes: number): void {
    this.#total += bytes;
  }

  /** Returns a tracker for a preliminary pass, which can be cancelled in the same way but reports no progress. */
  unseen(): ReadProgress {
    return new ReadProgress({ signal: this.#controls.signal }, this.#rows);
  }

  check(): void {
    throwIfCancelled(this.#controls.signal);
  }

  advance(bytes: number): void {
    this.check();
    this.#done += bytes;
    this.#controls.onProgress?.(this.#done, this.#total, this.#rows());
  }

  get sampledBytes(): number {
    return this.#sampled;
  }

  sample(bytes: number): void {
    this.#sampled += bytes;
  }
}
